/** Reads the cluster's state for a lesson, and checks Raft's guarantees (guarantee-checker.ts) on every read. */

import { LetoError } from '../../core/base/index.ts';
import { type ClusterView, isSupported } from '../../core/control/index.ts';
import { noPast, pastAfter } from '../picture/index.ts';
import { DetourWatcher } from './detour-watcher.ts';
import { GuaranteeChecker } from './guarantee-checker.ts';
import type { LessonCluster } from './lesson-environment.ts';
import { type LessonScene, type NodeContents, runningIn } from './lesson-scene.ts';
import { StrayFaults } from './stray-faults.ts';

export class SceneReader {
  readonly cluster: LessonCluster;
  readonly checker = new GuaranteeChecker();
  readonly strays = new StrayFaults();
  readonly detour: DetourWatcher;
  /** The names that earlier steps gave to nodes, with `remember` in the lesson file. */
  memory: LessonScene['memory'] = {};
  /** The cluster's state at the start of the current lesson step. */
  before: ClusterView;
  past = noPast;
  readonly #signal: AbortSignal;

  constructor(cluster: LessonCluster, signal: AbortSignal, undoesDetours = false) {
    this.cluster = cluster;
    this.detour = new DetourWatcher(cluster, undoesDetours);
    this.before = cluster.view();
    this.#signal = signal;
  }

  /** Adds the view to `past`, without asking the nodes for their logs and keys. */
  glance(): void {
    this.past = pastAfter(this.past, this.cluster.view(), () => undefined);
  }

  /** @throws {LetoError} LETO_LESSON_FAILED when a guarantee of Raft is violated */
  async read(replies: readonly string[]): Promise<LessonScene> {
    this.#signal.throwIfAborted();
    const contents = new Map<string, NodeContents>();
    const { before, memory } = this;
    const scene = { view: this.cluster.view(), before, contents, replies, memory };
    for (const { id } of runningIn(scene)) {
      const own = await abortable(this.cluster.readContents(id), this.#signal);
      if (own) contents.set(id, own);
    }
    if (!isSupported(scene.view, 'guarantees')) return scene;
    this.past = pastAfter(this.past, scene.view, (id) => contents.get(id)?.values);
    const violation = this.checker.findViolation(scene);
    if (violation === null) return scene;
    throw new LetoError('LETO_LESSON_FAILED', `a guarantee of Raft is violated: ${violation}`);
  }
}

/** Rejects with the signal's reason as soon as the signal aborts, whatever `work` does. */
export function abortable<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = () => reject(signal.reason);
    signal.addEventListener('abort', stop, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', stop));
    if (signal.aborted) stop();
  });
}
