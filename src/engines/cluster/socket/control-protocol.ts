/**
 * The JSON-RPC methods of the control socket, and the encoding of errors. control-client.ts calls them and
 * control-socket.ts answers. A running cluster may outlive an upgrade, and a client works only with a cluster of its own
 * version. `versions` and `down` never change, so that any client can recognize and stop any cluster.
 */

import type { Socket } from 'node:net';
import type { MessageConnection, ResponseError } from 'vscode-jsonrpc/node';
import { type ErrorData, fromErrorData, LetoError, toErrorData } from '../../../core/base/index.ts';
import type {
  Answers,
  ClusterEvent,
  ClusterView,
  Intent,
  LinesAnswer,
  NodeId,
  Question,
  Status,
  Telemetry,
} from '../../../core/control/index.ts';
import { packageVersion } from '../../../node/platform/index.ts';
import { loadJsonRpc } from '../load-packages.ts';
import type { ClientSettings } from '../test-cluster.ts';

/**
 * The answer to `versions`: the number of the protocol, and the version of the package. Both must equal the client's, so
 * the protocol may change in any release without a new number.
 */
export const ownVersions = [3, packageVersion] as const;

/** The cluster's state, and when it was captured, on the monotonic clock of the cluster's process. */
export interface DatedView {
  readonly view: ClusterView;
  readonly nowMs: number;
}

/** A Redis command from `leto-cluster send`, such as `n2> set a 1`, and its latest reply, or null if none yet. */
export interface SentLine {
  readonly command: string;
  readonly reply: string | null;
}

/** Names the thread that joins. */
interface Joiner {
  readonly thread: string;
}

export interface JoinedCluster extends DatedView {
  readonly dataDir: string;
  readonly isTemporary: boolean;
  readonly isStartedByTest: boolean;
  readonly clientSettings: ClientSettings;
}

/** What a client of the library wants besides the changes of the view. */
export interface FeedSubscription {
  /** True if the changes should include the nodes' messages. */
  readonly isWatching: boolean;
  /** The nodes whose log lines are sent as `nodeLines` notifications. */
  readonly linesOf: readonly string[];
}

/** The methods of `connectCluster`. */
function defineLibraryMethods() {
  const { NotificationType, RequestType } = loadJsonRpc();
  type Dispatched = { readonly nodes: readonly string[]; readonly fault: number | null };
  type NodeToClear = { readonly id: NodeId; readonly isLeader: boolean };
  return {
    /** Returns the cluster's state. Later changes are sent as `changed` notifications, once `follow` was called. */
    join: new RequestType<Joiner, JoinedCluster, ErrorData>('join'),
    /** Asks whether the caller's thread may reset the cluster. */
    isAlone: new RequestType<{ readonly waitMsMax: number }, boolean, ErrorData>('isAlone'),
    follow: new RequestType<FeedSubscription, void, ErrorData>('follow'),
    /** Sends the changes that are still waiting. */
    refresh: new RequestType<null, void, ErrorData>('refresh'),
    /** Executes an action. If it is a fault, the result has a number for `undoFault`. */
    dispatchFault: new RequestType<Intent, Dispatched, ErrorData>('dispatchFault'),
    undoFault: new RequestType<number, void, ErrorData>('undoFault'),
    endFaults: new RequestType<null, void, ErrorData>('endFaults'),
    restoreDefaultUser: new RequestType<null, boolean, ErrorData>('restoreDefaultUser'),
    drainClients: new RequestType<null, void, ErrorData>('drainClients'),
    clearNode: new RequestType<NodeToClear, void, ErrorData>('clearNode'),
    untilReady: new RequestType<{ readonly timeoutMs?: number }, void, ErrorData>('untilReady'),
    nodeLines: new NotificationType<{ node: string; lines: readonly string[] }>('nodeLines'),
  };
}

function defineMethods() {
  const { NotificationType, RequestType, RequestType0 } = loadJsonRpc();
  return {
    /** Returns the cluster's `ownVersions`. */
    versions: new RequestType0<readonly unknown[], ErrorData>('versions'),
    status: new RequestType0<Status, ErrorData>('status'),
    /** Executes an action such as `kill`, and returns the ids of the affected nodes. */
    dispatch: new RequestType<Intent, readonly string[], ErrorData>('dispatch'),
    /** Waits until the cluster is ready, or fails after the given number of milliseconds. */
    waitForReady: new RequestType<number, Status, ErrorData>('waitForReady'),
    /** Returns the recent events. Later ones are sent as `event` notifications. */
    events: new RequestType0<readonly ClusterEvent[], ErrorData>('events'),
    /** Queries one node, for example for its keys or log entries. */
    ask: new RequestType<Question, Answers[Question['type']], ErrorData>('ask'),
    /** Returns the cluster's current state for display. Later changes are sent as `changed` notifications. */
    watch: new RequestType0<DatedView, ErrorData>('watch'),
    /** Returns a node's recent log lines. Later ones are sent as `lines` notifications. */
    lines: new RequestType<string, LinesAnswer, ErrorData>('lines'),
    /** Stops the cluster. Replies immediately; the socket is closed when the nodes have stopped. */
    down: new RequestType0<null, ErrorData>('down'),
    /** Reports a command that `leto-cluster send` sends to a node, so that a guided lesson can check it. */
    sent: new RequestType<SentLine, null, ErrorData>('sent'),
    event: new NotificationType<ClusterEvent>('event'),
    changed: new NotificationType<readonly Telemetry[]>('changed'),
    newLines: new NotificationType<readonly string[]>('lines'),
    ...defineLibraryMethods(),
  };
}

let defined: ReturnType<typeof defineMethods> | undefined;

export function methods(): ReturnType<typeof defineMethods> {
  defined ??= defineMethods();
  return defined;
}

/** Wraps a socket in a JSON-RPC connection. The caller must call `listen` on it. */
export function toMessageConnection(socket: Socket): MessageConnection {
  const { createMessageConnection, SocketMessageReader, SocketMessageWriter } = loadJsonRpc();
  const reader = new SocketMessageReader(socket);
  // Disable this timer: if the socket closes mid-message, it restarts forever and keeps the process alive.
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
