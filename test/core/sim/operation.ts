/** Requests of clients in a simulation. For admin commands see admin-request.ts. */

import type { Command, SessionSerial } from '../../../src/core/kv/index.ts';
import { beforeLog, type LogIndex, type ReadMode } from '../../../src/core/raft/index.ts';
import type { Outcome, Request, RequestClient } from '../../../src/core/replica/index.ts';
import type { SimNode } from './node.ts';

/**
 * One request of a client, with what the client and the checkers know of it. A `failed` request
 * certainly did not take effect. The outcome is `unknown` after an `uncertain` answer or a crash.
 */
export interface Operation extends Request {
  readonly number: number;
  readonly connection: Connection;
  /** How many requests were sent on the same connection before this one. */
  readonly position: number;
  /** The highest log index whose effect any client had seen before this was sent. */
  readonly observedIndex: number;
  /**
   * When the request's timeout started, by the node's clock. The timeout restarts when the node
   * logs this request, or an earlier request that it was queued behind.
   */
  handledAtMs: number;
  /**
   * The final deadline, by the node's clock, of a request that is allowed to outlast the normal timeout, such as a
   * read. Null until the normal timeout has passed.
   */
  dueAtMs: number | null;
  /** The log index at which the node appended this request, or 0 if it has not. */
  index: number;
  term: number;
  status: 'open' | 'done' | 'failed' | 'unknown';
  outcome: Outcome | null;
  /** The highest committed index when it was answered. */
  answeredAtIndex: number;
  /** The node's log time when it got the request, and when it answered. Its leader may have set the clock in between. */
  readonly logTimesMs: number[];
}

/**
 * A client connection as the node sees it. It records each index at which the node logs one of its
 * writes.
 */
export class SimClient implements RequestClient {
  readonly readMode: ReadMode;
  /** The log indexes of this client's writes that no checker has seen yet. */
  newWriteIndexes: LogIndex[] = [];
  #lastWriteIndex = beforeLog;

  constructor(readMode: ReadMode) {
    this.readMode = readMode;
  }

  get lastWriteIndex(): LogIndex {
    return this.#lastWriteIndex;
  }

  set lastWriteIndex(index: LogIndex) {
    this.#lastWriteIndex = index;
    this.newWriteIndexes.push(index);
  }
}

/** A client's connection to a node, which lasts at most until that node crashes. Its requests are pipelined. */
export interface Connection {
  readonly node: SimNode;
  readonly incarnation: number;
  readonly client: SimClient;
  readonly operations: Operation[];
}

export function newOperation(
  number: number,
  connection: Connection,
  command: Command,
  observedIndex: number,
  session: SessionSerial | null = null,
): Operation {
  const operation: Operation = {
    number,
    connection,
    command,
    client: connection.client,
    session,
    position: connection.operations.length,
    observedIndex,
    handledAtMs: 0,
    dueAtMs: null,
    index: 0,
    term: 0,
    status: 'open',
    outcome: null,
    answeredAtIndex: 0,
    logTimesMs: [],
  };
  connection.operations.push(operation);
  return operation;
}
