/** Writes to the leader five times a second, to show what commits and whether clients are served. */

import { type ClusterView, leaderOf, type NodeView } from '../../core/control/index.js';

const writeEveryMs = 200;
/** The maximum number of unanswered writes. It is reached while time is stopped. */
const waitingMax = 5;
const key = 'trickle';

interface WrittenCluster {
  /** Null while no view has arrived. */
  readonly view: () => ClusterView | null;
  /** Sends a command to a node. The words that this writer passes never need quoting. */
  readonly send: (
    node: NodeView['id'],
    words: readonly string[],
  ) => Promise<{ readonly isFailure: boolean }>;
  /** Not called for writes that end after the writer has stopped. */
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
