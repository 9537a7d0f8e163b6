/** A demo client that writes to the leader five times a second, so that users see commits and outages. */

import { type ClusterView, leaderOf, type NodeView } from '../../core/control/index.js';

const writeEveryMs = 200;
/** The maximum number of unanswered writes, which would otherwise pile up while the cluster's time is stopped. */
const waitingMax = 5;
const key = 'trickle';

interface WrittenCluster {
  /** Returns the cluster's current state, or null until it is first known. */
  readonly view: () => ClusterView | null;
  /** Sends a Redis command to a node. `words` never need quoting, so they may simply be joined with spaces. */
  readonly send: (
    node: NodeView['id'],
    words: readonly string[],
  ) => Promise<{ readonly isFailure: boolean }>;
  /** Called with the outcome of each write, unless the writer has been stopped by then. */
  readonly onWritten?: (outcome: 'acknowledged' | 'failed') => void;
}

export class BackgroundWriter {
  readonly #cluster: WrittenCluster;
  #timer: ReturnType<typeof setInterval> | null = null;
  #waiting = 0;
  #count = 0;

  constructor(cluster: WrittenCluster) {
    this.#cluster = cluster;
  }

  /** Starts or stops the writes. Has no effect when they are already in that state. */
  setRunning(isOn: boolean): void {
    if (isOn) {
      this.#timer ??= setInterval(() => void this.#write(), writeEveryMs);
    } else if (this.#timer) {
      clearInterval(this.#timer);
      this.#timer = null;
    }
  }

  async #write(): Promise<void> {
    if (this.#waiting === waitingMax) return;
    this.#waiting += 1;
    const isAcknowledged = await this.#tryWrite();
    this.#waiting -= 1;
    if (this.#timer) this.#cluster.onWritten?.(isAcknowledged ? 'acknowledged' : 'failed');
  }

  async #tryWrite(): Promise<boolean> {
    const view = this.#cluster.view();
    const leader = view && leaderOf(view);
    if (!leader) return false;
    this.#count += 1;
    try {
      return !(await this.#cluster.send(leader.id, ['SET', key, String(this.#count)])).isFailure;
    } catch {
      return false;
    }
  }
}
