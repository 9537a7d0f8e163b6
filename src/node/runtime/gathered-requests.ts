/**
 * Batches client requests before Raft handles them. Each batch of writes costs every node messages and an fsync,
 * whatever its size, so a small batch is delayed while many entries are uncommitted (dissertation 10.2.2). Reads are
 * never delayed, nor is a write with at most one uncommitted entry ahead of it.
 */

import type { Request } from '../../core/replica/index.ts';

/** The longest real time that a write waits to be batched, in case the log entries ahead of it never commit. */
export const gatherMsMax = 4;
/** Once this many client writes are waiting, they go to Raft without waiting for a larger batch. */
export const gatheredWritesMax = 256;

export interface DriverRequest extends Request {
  /**
   * The sender. `isForwarder` is set for a peer that forwards its own clients' writes. Once one of those writes is
   * rejected, the later ones are rejected too, so that they cannot overtake it.
   */
  readonly client: Request['client'] & { readonly isForwarder?: boolean };
}

export class GatheredRequests {
  readonly #countUncommitted: () => number;
  readonly #onDue: () => void;
  #requests: DriverRequest[] = [];
  #isUrgent = false;
  #timer: NodeJS.Timeout | null = null;

  constructor(countUncommitted: () => number, onDue: () => void) {
    this.#countUncommitted = countUncommitted;
    this.#onDue = onDue;
  }

  /** The waiting requests, in order of arrival. */
  get all(): readonly DriverRequest[] {
    return this.#requests;
  }

  /** True if the waiting requests are urgent, fill a batch, or are at least as many as the uncommitted entries. */
  get isDue(): boolean {
    const { length } = this.#requests;
    if (length === 0) return false;
    return this.#isUrgent || length >= Math.min(this.#countUncommitted(), gatheredWritesMax);
  }

  add(request: DriverRequest): void {
    this.#requests.push(request);
    if (request.command.spec.kind === 'read' || this.isDue) this.#hurry();
    else this.#timer ??= setTimeout(() => this.#hurry(), gatherMsMax);
  }

  /** Removes the first `count` requests. Any that remain are due immediately. */
  remove(count: number): void {
    this.#requests = this.#requests.slice(count);
    this.#isUrgent = this.#requests.length > 0;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
  }

  #hurry(): void {
    this.#isUrgent = true;
    this.#onDue();
  }
}
