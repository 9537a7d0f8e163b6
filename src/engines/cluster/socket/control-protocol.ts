/**
 * The JSON-RPC methods of the control socket, and how errors travel over it. control-client.ts
 * calls them and control-server.ts answers.
 *
 * A cluster may outlive the build that started it, so the protocol has a version. Methods and fields may
 * be added within a version when both sides do without them. `versions` and `down` never change.
 */

import type { Socket } from 'node:net';
import type { MessageConnection, ResponseError } from 'vscode-jsonrpc/node';
import { type ErrorData, fromErrorData, LetoError, toErrorData } from '../../../core/base/index.js';
import type {
  Answers,
  ClusterEvent,
  ClusterView,
  Intent,
  LinesAnswer,
  Question,
  Status,
  Telemetry,
} from '../../../core/control/index.js';
import { loadJsonRpc } from '../load-packages.js';

/** The version that this build speaks. Version 1 had no faults in its status and no texts in its events. */
export const controlVersion = 2;

/** A view, and the time at which it was taken on the clock of its `startedAtMs`. */
export interface DatedView {
  readonly view: ClusterView;
  readonly nowMs: number;
}

/** A line of commands, as in `n2> set a 1`, and its last reply. That is null while it has only been sent. */
export interface SentLine {
  readonly command: string;
  readonly reply: string | null;
}

function defineMethods() {
  const { NotificationType, RequestType, RequestType0 } = loadJsonRpc();
  return {
    /** Returns the versions of this protocol that the cluster serves. */
    versions: new RequestType0<readonly number[], ErrorData>('versions'),
    status: new RequestType0<Status, ErrorData>('status'),
    /** Answered with the ids of the nodes that the intent concerned. */
    dispatch: new RequestType<Intent, readonly string[], ErrorData>('dispatch'),
    /** Waits until the cluster is ready, or fails after the given number of milliseconds. */
    waitForReady: new RequestType<number, Status, ErrorData>('waitForReady'),
    /** Returns the kept events. Later ones are sent as notifications `event`. */
    events: new RequestType0<readonly ClusterEvent[], ErrorData>('events'),
    /** Asks one node a question. */
    ask: new RequestType<Question, Answers[Question['type']], ErrorData>('ask'),
    /** Returns the current view. Later changes are sent as notifications `changed`. */
    watch: new RequestType0<DatedView, ErrorData>('watch'),
    /** Returns the kept log lines of a node. Later ones are sent as notifications `lines`. */
    lines: new RequestType<string, LinesAnswer, ErrorData>('lines'),
    /** Stops the cluster. Answers at once; the socket is closed when the nodes have stopped. */
    down: new RequestType0<null, ErrorData>('down'),
    /** Tells a lesson what `send` does. The commands themselves go to the node's RESP port. */
    sent: new RequestType<SentLine, null, ErrorData>('sent'),
    event: new NotificationType<ClusterEvent>('event'),
    changed: new NotificationType<readonly Telemetry[]>('changed'),
    newLines: new NotificationType<readonly string[]>('lines'),
  };
}

let defined: ReturnType<typeof defineMethods> | undefined;

export function methods(): ReturnType<typeof defineMethods> {
  defined ??= defineMethods();
  return defined;
}

/** Returns the connection that speaks JSON-RPC on a socket. The caller has it listen. */
export function toMessageConnection(socket: Socket): MessageConnection {
  const { createMessageConnection, SocketMessageReader, SocketMessageWriter } = loadJsonRpc();
  const reader = new SocketMessageReader(socket);
  // The timer for the rest of a message starts anew for ever when the socket closes before the rest comes,
  // and would keep this process alive.
  reader.partialMessageTimeout = 0;
  return createMessageConnection(reader, new SocketMessageWriter(socket));
}

/** JSON-RPC requires a numeric error code. The code of a LetoError travels in `data`. */
const failedCode = 1;

export function toResponseError(error: unknown): ResponseError<ErrorData> {
  const { ResponseError } = loadJsonRpc();
  const data = toErrorData(error);
  return new ResponseError(failedCode, data.message, data);
}

/** Returns the error that the cluster sent, or LETO_CLUSTER_GONE when the connection broke. */
export function fromResponseError(error: unknown): LetoError {
  const { ResponseError } = loadJsonRpc();
  if (error instanceof ResponseError && error.data) return fromErrorData(error.data as ErrorData);
  const { message } = toErrorData(error);
  return new LetoError('LETO_CLUSTER_GONE', `the connection to the cluster was closed: ${message}`);
}
