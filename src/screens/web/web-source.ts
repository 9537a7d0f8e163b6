/** What the page needs from the program that shows it: a cluster in this process or behind a socket. */

import type {
  AnswerTo,
  ClientLine,
  ClusterView,
  Intent,
  Question,
  Telemetry,
} from '../../core/control/index.js';
import type { LessonDesk } from '../lesson/index.js';
import type { CommandReply } from './protocol.js';

export interface WebSource {
  view(): ClusterView;
  /** The current time, on the clock of the views' `startedAtMs`. */
  nowMs(): number;
  /**
   * Calls the listener with each change of the view, possibly thousands of times a second, and `onRenewed`
   * when another cluster has taken the place of this one.
   * @returns a function that unsubscribes both
   */
  watch(listener: (telemetry: Telemetry) => void, onRenewed: () => void): () => void;
  /** Resolves with the nodes that the intent met. A rejection is shown to the user. */
  dispatch(intent: Intent): Promise<readonly string[]>;
  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>>;
  /** Sends a line to its node's RESP port. */
  sendCommand(line: ClientLine): Promise<CommandReply>;
  /** The lessons that are given on this cluster, if any. */
  readonly lessons?: Pick<LessonDesk, 'state' | 'viewerState' | 'subscribe' | 'take' | 'vote'>;
}
