/**
 * Broadcasts changes of the cluster view to all connected pages, encoding each batch only once. Nothing is queued for a
 * slow page: it skips batches, and gets a full view once it has caught up.
 */

import type { WebSocket } from 'ws';
import type { ClusterHandle, Telemetry } from '../../core/control/index.ts';
import type { ServerMessage } from './protocol.ts';

/** The interval at which batched changes of the cluster view are sent to the browsers. */
const batchIntervalMs = 50;
/** Once this many changes are queued, browsers are sent the full cluster state instead, which is smaller. */
const batchMax = 2000;
/** A browser whose WebSocket has more bytes than this buffered gets no updates until it has caught up. */
export const unreadBytesMax = 1024 ** 2;

export class Broadcast {
  readonly #cluster: ClusterHandle;
  /** Maps each connected page to whether it has received all changes so far. */
  readonly #pages = new Map<WebSocket, boolean>();
  #batch: Telemetry[] = [];
  #timer: NodeJS.Timeout | null = null;
  #stopWatching = () => {};

  constructor(cluster: ClusterHandle) {
    this.#cluster = cluster;
  }

  /** Subscribes a browser: sends it the full cluster state, and then every change until it disconnects. */
  add(page: WebSocket): void {
    if (this.#pages.size === 0) {
      this.#stopWatching = this.#cluster.watch(
        (telemetry) => this.#take(telemetry),
        () => this.#beginAgain(),
      );
    }
    this.#pages.set(page, false);
    page.once('close', () => this.#remove(page));
    this.#flushSoon();
  }

  #remove(page: WebSocket): void {
    this.#pages.delete(page);
    if (this.#pages.size > 0) return;
    this.#stopWatching();
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    this.#batch = [];
  }

  #take(telemetry: Telemetry): void {
    if (this.#batch.length < batchMax) this.#batch.push(telemetry);
    this.#flushSoon();
  }

  /** Resends the full cluster state to every browser. Called when a new cluster replaces the one being shown. */
  #beginAgain(): void {
    this.#batch = [];
    for (const page of this.#pages.keys()) this.#pages.set(page, false);
    this.#flushSoon();
  }

  #flushSoon(): void {
    this.#timer ??= setTimeout(() => this.flush(), batchIntervalMs);
  }

  /** Sends what has changed without waiting for more. */
  flush(): void {
    if (!this.#timer) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    const changes = this.#batch;
    this.#batch = [];
    const isWhole = changes.length < batchMax;
    const nowMs = this.#cluster.nowMs();
    const batch = once(() => encode({ type: 'changes', changes, nowMs }));
    const view = once(() =>
      encode({ type: 'view', view: this.#cluster.view(), nowMs, dateMs: Date.now() }),
    );
    for (const [page, isCurrent] of this.#pages) {
      const isSlow = page.bufferedAmount > unreadBytesMax;
      if (!isSlow && (!isCurrent || !isWhole)) page.send(view(), { binary: false });
      else if (!isSlow && changes.length > 0) page.send(batch(), { binary: false });
      this.#pages.set(page, !isSlow);
    }
  }
}

export function encode(message: ServerMessage): Buffer {
  return Buffer.from(JSON.stringify(message));
}

function once<T extends object>(make: () => T): () => T {
  let made: T | null = null;
  return () => {
    made ??= make();
    return made;
  };
}
