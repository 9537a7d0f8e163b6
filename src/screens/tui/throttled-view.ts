/** Throttles updates of the cluster view for rendering: fast while the cluster is changing, slow while it is idle. */

import type { ClusterHandle, ClusterView, NodeView } from '../../core/control/index.ts';
import type { ExternalStore } from './external-store.ts';
import { timerShare } from './panels/node-summary.ts';

/** The minimum interval between frames. A cluster may change a thousand times a second. */
export const frameMs = 100;
/** The interval between frames while the cluster is idle, with only heartbeats and clocks changing. */
export const restFrameMs = 1000;

/** How long the fast frame rate continues after the last change to the cluster. */
const livelyMs = 2000;

export class ThrottledView implements ExternalStore<ClusterView> {
  readonly #cluster: ClusterHandle;
  readonly #restFrameMs: number;
  #view: ClusterView;
  #livelyUntilMs = 0;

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
      schedule(this.#restFrameMs);
      const view = this.#cluster.view();
      // Copy an unchanged view to force a re-render, because the timeline and the clocks still move.
      this.#view = view === this.#view ? { ...view } : view;
      listener();
    };
    const onChange = () => {
      if (!isSoon && this.#isLively()) schedule(frameMs);
    };
    const unsubscribe = this.#cluster.watch(onChange, onChange, 'changes');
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
}

/** The fields of the cluster view that stay unchanged while the cluster is idle. */
const eventfulFields = [
  'events',
  'dropped',
  'links',
  'faults',
  'lastAct',
  'held',
  'speed',
] as const;

const reportFields = ['role', 'term', 'votedFor', 'lastLogIndex', 'commitIndex'] as const;

/** True if the cluster was idle between two views: only heartbeats, clocks and message counts differ. */
function isAtRest(before: ClusterView, after: ClusterView): boolean {
  return (
    eventfulFields.every((field) => before[field] === after[field]) &&
    before.nodes.length === after.nodes.length &&
    after.nodes.every((node, at) => isNodeAtRest(after, before.nodes[at], node))
  );
}

/** True if a node is unchanged and the bar of its election timer has not moved. */
function isNodeAtRest(view: ClusterView, before: NodeView | undefined, node: NodeView): boolean {
  const { id, state, report, requests, store } = node;
  if (before?.id !== id || before.state !== state) return false;
  if (before.requests !== requests || before.store !== store) return false;
  const [was, is] = [before.report, report].map(
    (one) => one?.electionTimer && timerShare(view, one.electionTimer),
  );
  return was === is && reportFields.every((field) => before.report?.[field] === report?.[field]);
}
