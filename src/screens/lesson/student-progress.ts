/** Tracks what the student has done in one lesson step, and whether that is enough to start the cluster's clock. */

import type { ClusterView } from '../../core/control/index.ts';
import { shellCommandOf } from './actions.ts';
import type { Action } from './lesson.ts';
import type { StudentAction } from './lesson-environment.ts';
import { typedHere } from './typed-command.ts';

const timeVerb = /^leto-cluster (?:--name \S+ )?(?:speed|step|run|delay)\b/;

export class StudentProgress {
  readonly replies: string[] = [];
  /** The commands that the student has run, excluding time controls such as `speed` and `step`. */
  readonly #commands = new Set<string>();
  #entries: number;
  #count = 0;
  #hasActed = false;

  constructor(view: ClusterView) {
    this.#entries = entriesIn(view);
  }

  get hasActed(): boolean {
    return this.#hasActed;
  }

  /**
   * Records the student's actions, and returns true if there was any activity since the last call. `isWaiting` means
   * that the lesson has stopped time, so any log growth must come from a client in another terminal.
   */
  follow(actions: readonly StudentAction[], view: ClusterView, isWaiting: boolean): boolean {
    const known = this.#commands.size;
    for (const { command, reply } of actions) {
      if (reply !== null) this.replies.push(reply);
      else if (!timeVerb.test(command)) this.#commands.add(typedHere(command, view));
    }
    const written = isWaiting ? entriesIn(view) - this.#entries : 0;
    this.#entries = entriesIn(view);
    this.#count += actions.length > 0 ? this.#commands.size - known : Math.max(0, written);
    // Do not count a Redis reply as student activity, because it may answer a command from an earlier lesson step.
    this.#hasActed ||= written > 0 || actions.some(({ reply }) => reply === null);
    return actions.length > 0 || written > 0;
  }

  /**
   * True once the student has run as many commands, of any kind, as the lesson step suggests in `actions`. Suggestions
   * after a Redis command that waits for its reply do not count: time is stopped, so the student cannot get to them.
   */
  isEnoughFor(actions: readonly Action[]): boolean {
    const waiting = actions.findIndex((action) => action.type === 'command' && !action.isDeferred);
    return this.#count > 0 && this.#count >= (waiting < 0 ? actions.length : waiting + 1);
  }

  /** Keeps the commands so far from starting the clock, when they were no attempt at the step. */
  discount(): void {
    this.#count = 0;
  }

  /** True if the student has run the first command that the lesson step suggests, or if it suggests none. */
  isOnPath([first]: readonly Action[], view: ClusterView): boolean {
    return !first || this.hasDone(first, view);
  }

  hasDone(action: Action, view: ClusterView): boolean {
    return this.#commands.has(typedHere(shellCommandOf(action, view), view));
  }

  /** Returns the suggested commands that the student has yet to run. Each command that was run is matched only once. */
  takeRest(actions: readonly Action[], view: ClusterView): readonly Action[] {
    return actions.filter(
      (action) => !this.#commands.delete(typedHere(shellCommandOf(action, view), view)),
    );
  }
}

function entriesIn({ nodes }: ClusterView): number {
  return nodes.reduce((sum, { report }) => sum + (report?.lastLogIndex ?? 0), 0);
}
