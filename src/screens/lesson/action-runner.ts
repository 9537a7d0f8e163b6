/**
 * Performs the actions of a step for the student, and judges the replies. Temporary failures are
 * reported and left to the caller (run-lesson.ts) to retry; an unexpected reply fails the lesson.
 */

import { LetoError, toErrorData } from '../../core/base/index.js';
import { expandWord } from '../../core/control/index.js';
import { shellCommandOf } from './actions.js';
import type { Action, CommandAction, IntentAction } from './lesson.js';
import type { LessonCluster, LessonUi, SentCommands } from './lesson-environment.js';
import { type StepPlayback, settle } from './playback.js';

/** Replies to conditions that pass by themselves: the step is performed again. */
const transientReply = /^\(error\) (not leader|READONLY|MOVED|CLUSTERDOWN|BUSY|UNCERTAIN)/;
const transientCodes: readonly string[] = [
  'LETO_NODE_STATE',
  'LETO_NO_SUCH_NODE',
  'LETO_TIMED_OUT',
];

/** The intents that are done only after messages have travelled. */
const slowIntents: readonly string[] = ['add', 'promote', 'remove', 'transfer', 'snapshot', 'stop'];

/** One unexpected reply is tolerated: the cluster may just have changed, as by an election. */
const unexpectedRepliesMax = 1;

export class ActionRunner {
  /** Why the latest failed attempt failed; null while none has. */
  lastFailure: string | null = null;
  /** The latest reply that a client had to wait for, which a later step may expect. */
  lateReply: string | null = null;
  readonly #cluster: LessonCluster;
  #ui: Pick<LessonUi, 'emit'>;
  readonly #signal: AbortSignal;
  #unexpectedReplies = 0;
  /** True while the actions of the last attempt are tried again, which is shown only once. */
  #isRetry = false;
  #deferred: Promise<void> = Promise.resolve();

  constructor(cluster: LessonCluster, ui: Pick<LessonUi, 'emit'>, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#ui = ui;
    this.#signal = signal;
  }

  /** Commands that still wait for their replies report to `ui` too. */
  reportTo(ui: Pick<LessonUi, 'emit'>): void {
    this.#ui = ui;
  }

  /**
   * Performs the actions in order. Resolves with the last reply to each command action that is not
   * deferred, or with null as soon as an action cannot be performed at present. Rejects with the
   * signal's reason, and performs no further action, once the signal has aborted. `playback` lets time pass
   * for them in a lesson that controls it.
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
   * Resolves when every reply that is deferred at present has arrived as expected.
   * @throws {LetoError} LETO_LESSON_FAILED when one of them is not the expected reply
   */
  deferredReplies(): Promise<void> {
    return this.#deferred;
  }

  /** Resolves with null on success, and otherwise with the reason for the temporary failure. */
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

  /** The step that causes the reply judges it. */
  async #leaveWaiting({ arrived, replies }: SentCommands, command: string): Promise<void> {
    const report = (text: string) => {
      if (this.#signal.aborted) return;
      this.lateReply = text;
      this.#ui.emit({ type: 'reply', command, text });
    };
    replies.then(
      (all) => report(all.at(-1) ?? ''),
      () => report('(error) UNCERTAIN the connection was lost before the reply'),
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
    if (transientReply.test(reply)) return reply;
    this.#unexpectedReplies += 1;
    if (this.#unexpectedReplies <= unexpectedRepliesMax) return reply;
    throw new LetoError('LETO_LESSON_FAILED', `unexpected reply to \`${command}\`: ${reply}`);
  }

  #reportFailure(failure: string): void {
    if (failure !== this.lastFailure) this.#ui.emit({ type: 'trouble', message: failure });
    this.lastFailure = failure;
  }
}

/** A deferred command is never retried, so even a temporary failure fails the lesson. */
function throwIfFailed(failure: string | null): void {
  if (failure === null) return;
  throw new LetoError('LETO_LESSON_FAILED', `a pending command failed: ${failure}`);
}
