/**
 * The messages between the page and its server, as JSON over one WebSocket. The page sends requests
 * with rising numbers, and each is answered. The view's changes are those of core/control/view/view.ts.
 */

import type { ErrorData } from '../../core/base/index.js';
import type { Answers, ClusterView, Question, Telemetry } from '../../core/control/index.js';
import type { DeskRequest, DeskState } from '../lesson/index.js';
import type { LineReply } from '../picture/index.js';

/** A server serves its own page, so it speaks one version. Only a tab that was left open has another. */
export const pageProtocolVersion = 1;

/** The first message of a page. The token is in the fragment of its address. */
export interface Greeting {
  readonly type: 'hello';
  /** Absent means 1. */
  readonly version?: number;
  readonly token: string;
}

export type PageRequest =
  /** Does what `leto-cluster` does with this line, such as `kill n1`. */
  | { readonly type: 'act'; readonly number: number; readonly line: string }
  | { readonly type: 'ask'; readonly number: number; readonly question: Question }
  /** Sends a Redis command, as typed, to a node. */
  | {
      readonly type: 'command';
      readonly number: number;
      readonly node: string;
      readonly line: string;
    }
  | { readonly type: 'lesson'; readonly number: number; readonly wish: DeskRequest };

export type ServerMessage =
  /** A full view: the first message, and again for a page that read too slowly. */
  | {
      readonly type: 'view';
      readonly view: ClusterView;
      readonly nowMs: number;
      /** The date at the cluster, which the dates of events are compared with. */
      readonly dateMs: number;
    }
  /** `mayAct` is false for a page that only looks. */
  | { readonly type: 'welcome'; readonly mayAct: boolean }
  /** What the lessons of the cluster show, whenever that changes. */
  | { readonly type: 'lessons'; readonly lessons: DeskState }
  | { readonly type: 'changes'; readonly changes: readonly Telemetry[]; readonly nowMs: number }
  | {
      readonly type: 'answer';
      readonly number: number;
      readonly answer: readonly string[] | Answers[Question['type']] | LineReply;
    }
  | { readonly type: 'failure'; readonly number: number; readonly error: ErrorData };

/** The code with which the server closes the connection of a page without a valid token. */
export const badTokenCode = 4401;
/** The code with which it closes that of a page which speaks another version. */
export const otherVersionCode = 4426;
