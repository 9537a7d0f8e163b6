/**
 * The cluster's view, updated only when something has changed, and not more often than people can see
 * or care for.
 */

import type { ClusterHandle, ClusterView } from '../../core/control/index.js';
import type { ExternalStore } from './external-store.js';
import { isAtRest } from './is-at-rest.js';
import { isActShown } from './panels/title-line.js';

/** The minimum interval between frames. A cluster may change a thousand times a second. */
export const frameMs = 100;
/** The interval while only heartbeats and clocks go on. */
export const restFrameMs = 1000;

/** For how long frames follow each other fast after something has happened. */
const livelyMs = 2000;

export class ThrottledView implements ExternalStore<ClusterView> {
  readonly #cluster: ClusterHandle;
  readonly #restFrameMs: number;
  #view: ClusterView;
  #livelyUntilMs = 0;

  /** `restMs` is the interval between frames while the cluster is at rest. */
  constructor(cluster: ClusterHandle, restMs = restFrameMs) {
    this.#cluster = cluster;
    this.#restFrameMs = restMs;
    this.#view = cluster.view();
  }

  current(): ClusterView {
    return this.#view;
  }

  subscribe(listener: () => void): () => void {
    let timer: NodeJS.Timeout | null = null;
    let isSoon = false;
    const schedule = (ms: number) => {
      if (timer) clearTimeout(timer);
      isSoon = ms <= frameMs;
      timer = setTimeout(show, ms);
    };
    const show = () => {
      timer = null;
      isSoon = false;
      const view = this.#cluster.view();
      // A copy has the screen drawn again where only a clock has moved.
      this.#view = view === this.#view ? { ...view } : view;
      listener();
      if (this.#hasClock()) schedule(this.#restFrameMs);
    };
    const onChange = () => {
      if (isSoon) return;
      if (this.#isLively()) schedule(frameMs);
      else if (!timer) schedule(this.#restFrameMs);
    };
    const unsubscribe = this.#cluster.watch(onChange, onChange);
    schedule(frameMs);
    return () => {
      unsubscribe();
      if (timer) clearTimeout(timer);
    };
  }

  #isLively(): boolean {
    const nowMs = performance.now();
    if (!isAtRest(this.#view, this.#cluster.view())) this.#livelyUntilMs = nowMs + livelyMs;
    return nowMs < this.#livelyUntilMs;
  }

  /** True while the title shows a time, or something that fades, though the cluster may be still. */
  #hasClock(): boolean {
    const { lastAct, faults } = this.#view;
    return faults.recording !== null || isActShown(lastAct, this.#cluster.nowMs());
  }
}
