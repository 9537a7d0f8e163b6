/** A client's command to a simulated node, and its outcome. */

import { badOption, errorReply, isWithin, type Reply, unreachable } from '../../core/base/index.ts';
import { checkOptionNames, notLeaderText, readModes } from '../../core/control/index.ts';
import { type Command, type SessionSerial, sessionIdBytesMax } from '../../core/kv/index.ts';
import type { LogIndex, NodeId, ReadMode } from '../../core/raft/index.ts';
import {
  failureText,
  type Outcome,
  type Request,
  type RequestClient,
} from '../../core/replica/index.ts';

/**
 * `pending`: the node has not answered. `done`: it has replied, possibly with an error.
 * `refused`: the command did not and will not take effect. `uncertain`: a write may or may not take effect.
 */
type RequestState = 'pending' | 'done' | 'refused' | 'uncertain';

/** A client's command to a simulated node, updated in place as time advances. Times are simulated milliseconds. */
export interface WorldRequest {
  readonly node: NodeId;
  /** The name of the command and its arguments, one byte per character. */
  readonly words: readonly string[];
  readonly sentAtMs: number;
  /** When the client got its reply, in simulated milliseconds. Null while the command is pending. */
  readonly answeredAtMs: number | null;
  readonly state: RequestState;
  /** What a real node would reply. Null while the command is pending. */
  readonly reply: Reply | null;
}

/** Options for `world.request`. All are optional. */
export interface RequestOptions {
  /** The consistency of this read. Overrides the `reads` option of the world. */
  readonly reads?: ReadMode;
  /** Makes a write take effect once, however often it is sent with this client id and serial (dissertation 6.3). */
  readonly session?: SessionSerial;
}

/**
 * Validates options as a real node validates RAFT SESSION and RAFT READS. Bad values would crash a simulated node.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkRequestOptions(options: RequestOptions): void {
  checkOptionNames(options, ['reads', 'session']);
  const { reads, session } = options;
  if (reads !== undefined && !readModes.includes(reads)) {
    throw badOption(`reads is ${reads}; it must be one of ${readModes.join(', ')}`);
  }
  if (!session) return;
  const { id, serial } = session;
  const isId = typeof id === 'string' && isWithin(id.length, 1, sessionIdBytesMax);
  if (isId && Number.isSafeInteger(serial) && serial >= 0) return;
  const message = `a session needs an id of 1 to ${sessionIdBytesMax} bytes and a whole number as serial`;
  throw badOption(message);
}

/** The single connection that all clients of a simulated node share, until the node dies. */
export class WorldConnection {
  readonly port: number;
  lastWriteIndex = 0 as LogIndex;

  /** `port` is made up. It only serves to show which client wrote a log entry. */
  constructor(port: number) {
    this.port = port;
  }
}

/** Wraps a simulated node's shared client connection, so that each command can have its own read mode. */
export class WorldClient implements RequestClient {
  readonly readMode: ReadMode;
  readonly #connection: WorldConnection;

  constructor(connection: WorldConnection, readMode: ReadMode) {
    this.readMode = readMode;
    this.#connection = connection;
  }

  get port(): number {
    return this.#connection.port;
  }

  get lastWriteIndex(): LogIndex {
    return this.#connection.lastWriteIndex;
  }

  set lastWriteIndex(index: LogIndex) {
    this.#connection.lastWriteIndex = index;
  }
}

/** A request that was delivered to a live node. */
export class OpenRequest implements WorldRequest, Request {
  readonly node: NodeId;
  readonly words: readonly string[];
  readonly command: Command;
  readonly client: WorldClient;
  readonly session: SessionSerial | null;
  readonly sentAtMs: number;
  answeredAtMs: number | null = null;
  state: RequestState = 'pending';
  reply: Reply | null = null;

  constructor(
    node: NodeId,
    words: readonly string[],
    command: Command,
    client: WorldClient,
    session: SessionSerial | null,
    sentAtMs: number,
  ) {
    this.node = node;
    this.words = words;
    this.command = command;
    this.client = client;
    this.session = session;
    this.sentAtMs = sentAtMs;
  }

  answer(outcome: Outcome, atMs: number): void {
    [this.state, this.reply] = answerOf(outcome);
    this.answeredAtMs = atMs;
  }

  /** Fails the request because its node died. A write may still have taken effect. */
  lose(atMs: number): void {
    this.state = this.command.spec.kind === 'write' ? 'uncertain' : 'refused';
    this.reply = errorReply('ERR the connection to the node was lost');
    this.answeredAtMs = atMs;
  }
}

function answerOf(outcome: Outcome): [RequestState, Reply] {
  switch (outcome.type) {
    case 'notLeader': {
      const { leader } = outcome;
      return ['refused', errorReply(notLeaderText + (leader ? `, leader is ${leader}` : ''))];
    }
    case 'uncertain':
      return ['uncertain', errorReply(failureText(outcome))];
    case 'overloaded':
    case 'outOfMemory':
      return ['refused', errorReply(failureText(outcome))];
    case 'simple':
    case 'error':
    case 'integer':
    case 'bulk':
    case 'null':
    case 'array':
    case 'map':
      return ['done', outcome];
    default:
      return unreachable(outcome);
  }
}
