/**
 * The JSON messages between the page and its server, over one WebSocket. Each request has a sequence number, which its
 * response repeats. The changes to the cluster view are defined in core/control/view/view.ts.
 *
 * With server-sent events, each click would be a POST request that needs its own security checks, and browsers allow
 * only six such streams to one server.
 */

import type { ErrorData } from '../../core/base/index.ts';
import type {
  Answers,
  Arrival,
  ClusterView,
  Question,
  Telemetry,
} from '../../core/control/index.ts';
import type { ControllerRequest, ControllerState } from '../lesson/index.ts';
import type { LineReply } from '../picture/index.ts';

/** The only protocol version that the server accepts. Only a stale browser tab can have a different version. */
export const pageProtocolVersion = 2;

/** The first message that a page sends. The token comes from its URL fragment. */
export interface Greeting {
  readonly type: 'hello';
  readonly version: number;
  readonly token: string;
}

/** The maximum size of a message from a page: enough for a Redis command with its value. */
export const messageBytesMax = 64 * 1024;

export type PageRequest = RequestBody & { readonly number: number };

/** What the page's command line does with its connections to nodes, which it numbers. Only `ConnectionNews` answers. */
export type ConnectionOrder = { readonly connection: number } & (
  | { readonly type: 'connect'; readonly node: string }
  | { readonly type: 'typed'; readonly line: string }
  | { readonly type: 'disconnect' }
);

export type ConnectionNews = { readonly connection: number } & (
  | { readonly type: 'arrivals'; readonly arrivals: string }
  | { readonly type: 'lost'; readonly why: string; readonly wasOpen: boolean }
);

/** Integers beyond 2^53 travel as strings. */
export function writeArrivals(arrivals: readonly Arrival[]): string {
  return JSON.stringify(arrivals, (_, value) => (typeof value === 'bigint' ? `${value}` : value));
}

export function readArrivals(json: string): readonly Arrival[] {
  return JSON.parse(json, (key, value) =>
    key === 'value' && typeof value === 'string' ? BigInt(value) : value,
  );
}

export type RequestBody =
  /** Runs a `leto-cluster` subcommand, such as `kill n1`. */
  | { readonly type: 'act'; readonly line: string }
  | { readonly type: 'ask'; readonly question: Question }
  /** Sends Redis commands to a node on a connection of their own. */
  | { readonly type: 'command'; readonly node: string; readonly line: string }
  | { readonly type: 'lesson'; readonly action: ControllerRequest };

export type ServerMessage =
  /** A full cluster view. Sent on connecting, and again when a slow page has missed changes. */
  | {
      readonly type: 'view';
      readonly view: ClusterView;
      readonly nowMs: number;
      /** The server's wall-clock time, against which event timestamps are compared. */
      readonly dateMs: number;
    }
  /** Accepts the page's token. `mayAct` is false for a read-only viewer. */
  | { readonly type: 'welcome'; readonly mayAct: boolean }
  /** The lesson state, sent whenever it changes. */
  | { readonly type: 'lessons'; readonly lessons: ControllerState }
  | { readonly type: 'changes'; readonly changes: readonly Telemetry[]; readonly nowMs: number }
  | {
      readonly type: 'answer';
      readonly number: number;
      readonly answer: readonly string[] | Answers[Question['type']] | LineReply;
    }
  | { readonly type: 'failure'; readonly number: number; readonly error: ErrorData }
  | ConnectionNews;

/** The code with which the server closes the connection of a page without a valid token. */
export const badTokenCode = 4401;
/** The WebSocket close code for a page with a different protocol version. */
export const otherVersionCode = 4426;
/** The close code with which the server says that its cluster has ended. */
export const endedCode = 4410;
