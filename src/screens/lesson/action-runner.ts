/**
 * Performs the actions of a lesson step on the student's behalf, and checks the replies. Temporary failures are
 * reported and left to the caller (step-run.ts) to retry; an unexpected reply fails the lesson.
 */

import { LetoError, toErrorData } from '../../core/base/index.ts';
import { expandWord, isTransient } from '../../core/control/index.ts';
import { shellCommandOf } from './actions.ts';
import type { Action, CommandAction, IntentAction } from './lesson.ts';
import type { LessonCluster, LessonUi, SentCommands } from './lesson-environment.ts';
import { type StepPlayback, settle } from './playback.ts';
import { noReply } from './replies.ts';

const transientCodes: readonly string[] = [
  'LETO_NODE_STATE',
  'LETO_NO_SUCH_NODE',
  'LETO_TIMED_OUT',
];

/** Cluster operations that finish only after messages are exchanged, so time must advance for them. */
const slowIntents: readonly string[] = ['add', 'promote', 'remove', 'transfer', 'snapshot', 'stop'];

/** A lesson fails after more unexpected replies than this. A single one may just be due to a recent election. */
const unexpectedRepliesMax = 1;

export class ActionRunner {
  /** The reason for the most recent failed attempt. Null if no attempt has failed. */
  lastFailure: string | null = null;
  /** The most recent reply to a command that was left pending. A later step may check it. */
  lateReply: string | null = null;
  readonly #cluster: LessonCluster;
  #ui: Pick<LessonUi, 'emit'>;
  readonly #signal: AbortSignal;
  #unexpectedReplies = 0;
  /** True while failed actions are being retried. Their commands are not shown to the student again. */
  #isRetry = false;
  #deferred: Promise<void> = Promise.resolve();

  constructor(cluster: LessonCluster, ui: Pick<LessonUi, 'emit'>, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#ui = ui;
    this.#signal = signal;
  }

  /** Sends all further events to `ui`, including the replies to commands that are still pending. */
  reportTo(ui: Pick<LessonUi, 'emit'>): void {
    this.#ui = ui;
  }

  /**
   * Performs the actions in order. Resolves with the last reply of each non-deferred command action, or with null on
   * the first temporary failure. Once the signal aborts, rejects with its reason and performs no further action.
   * `playback` advances the cluster's clock in lessons that keep it stopped.
   * @throws {LetoError} LETO_LESSON_FAILED when a reply is not the one that the lesson expects
   */
  async perform(
    actions: readonly Action[],
    playback: StepPlayback | null,
  ): Promise<string[] | null> {
    const replies: string[] = [];
    for (const action of actions) {
      const failure = await this.#run(action, replies, playback);
      this.#signal.throwIfAborted();
      if (failure !== null) {
        this.#reportFailure(failure);
        this.#isRetry = true;
        return null;
      }
    }
    this.#isRetry = false;
    return replies;
  }

  /**
   * Resolves when all commands left pending so far have received their expected replies.
   * @throws {LetoError} LETO_LESSON_FAILED when a reply is not the expected one
   */
  deferredReplies(): Promise<void> {
    return this.#deferred;
  }

  /** Performs one lesson action. Resolves with null on success, or with the reason for a temporary failure. */
  async #run(
    action: Action,
    replies: string[],
    playback: StepPlayback | null,
  ): Promise<string | null> {
    const command = shellCommandOf(action, this.#cluster.view());
    if (!this.#isRetry) this.#ui.emit({ type: 'did', command, by: 'program' });
    if (action.type === 'intent') return this.#dispatch(action, playback);
    const round = action.commands.map((words) => words.map(expandWord));
    const rounds = Array.from({ length: action.times }, () => round).flat();
    const sent = this.#cluster.sendCommands(action.node, rounds, action.isDeferred || !!playback);
    if (!action.isDeferred) {
      return this.#judge(action, command, this.#repliesTo(sent, playback), replies);
    }
    if (playback) await this.#leaveWaiting(sent, command);
    else {
      const answered = this.#judge(action, command, sent.replies, []).then(throwIfFailed);
      this.#deferred = Promise.all([this.#deferred, answered]).then(() => {});
      this.#deferred.catch(() => {});
    }
    return null;
  }

  async #dispatch({ intent }: IntentAction, playback: StepPlayback | null): Promise<string | null> {
    try {
      const done = this.#cluster.dispatch(intent);
      await (playback && slowIntents.includes(intent.type) ? playback.during(done) : done);
      if (playback) await settle(this.#cluster);
      return null;
    } catch (error) {
      const { code, message } = toErrorData(error);
      if (transientCodes.includes(code)) return message;
      throw error;
    }
  }

  async #repliesTo(sent: SentCommands, playback: StepPlayback | null): SentCommands['replies'] {
    let isSettled = false;
    const end = () => {
      isSettled = true;
    };
    sent.replies.then(end, end);
    if (playback) {
      await sent.arrived;
      return playback.during(sent.replies);
    }
    while (!isSettled && !this.#signal.aborted) {
      await Promise.race([sent.replies, this.#cluster.untilChange(true)]);
    }
    return sent.replies;
  }

  /** Lets the lesson continue while a command is pending. The reply goes to `lateReply`, for a later step to check. */
  async #leaveWaiting({ arrived, replies }: SentCommands, command: string): Promise<void> {
    const report = (text: string) => {
      if (this.#signal.aborted) return;
      this.lateReply = text;
      this.#ui.emit({ type: 'reply', command, text });
    };
    replies.then(
      (all) => report(all.at(-1) ?? ''),
      () => report(noReply),
    );
    await arrived;
    await settle(this.#cluster);
  }

  async #judge(
    { expects }: CommandAction,
    command: string,
    pending: SentCommands['replies'],
    replies: string[],
  ): Promise<string | null> {
    let reply: string;
    try {
      reply = (await pending).at(-1) ?? '';
    } catch (error) {
      return toErrorData(error).message;
    }
    if (reply !== this.lastFailure) this.#ui.emit({ type: 'reply', command, text: reply });
    if (expects.test(reply)) {
      this.#unexpectedReplies = 0;
      replies.push(reply);
      return null;
    }
    if (isTransient(reply.replace('(error) ', ''))) return reply;
    this.#unexpectedReplies += 1;
    if (this.#unexpectedReplies <= unexpectedRepliesMax) return reply;
    throw new LetoError('LETO_LESSON_FAILED', `unexpected reply to \`${command}\`: ${reply}`);
  }

  #reportFailure(failure: string): void {
    if (failure !== this.lastFailure) this.#ui.emit({ type: 'trouble', message: failure });
    this.lastFailure = failure;
  }
}

/** Fails the lesson if a command that was left pending got any error, because such commands are never retried. */
function throwIfFailed(failure: string | null): void {
  if (failure === null) return;
  throw new LetoError('LETO_LESSON_FAILED', `a pending command failed: ${failure}`);
}
