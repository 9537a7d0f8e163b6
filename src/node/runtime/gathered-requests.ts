/**
 * The requests that wait for a turn of the driver, and when they get it. Each batch of writes costs every node
 * messages and a sync, whatever its size. So a few writes wait while many are under way (dissertation 10.2.2).
 * A read never waits, and neither does a write that has at most one other before it.
 */

import type { Request } from '../../core/replica/index.js';

/** How long writes wait at most, in real ms, since those before them may never be committed. */
export const gatherMsMax = 4;
/** So many writes are worth a batch in any case. */
export const gatheredWritesMax = 256;

export interface DriverRequest extends Request {
  /** `isForwarder` is true for another node, which must not have a write accepted behind a refused one. */
  readonly client: Request['client'] & { readonly isForwarder?: boolean };
}

export class GatheredRequests {
  readonly #countUncommitted: () => number;
  readonly #onDue: () => void;
  #requests: DriverRequest[] = [];
  #isUrgent = false;
  #timer: NodeJS.Timeout | null = null;

  /** `countUncommitted` returns the number of entries under way. `onDue` asks for a turn. */
  constructor(countUncommitted: () => number, onDue: () => void) {
    this.#countUncommitted = countUncommitted;
    this.#onDue = onDue;
  }

  /** In the order of their arrival. */
  get all(): readonly DriverRequest[] {
    return this.#requests;
  }

  /** True when there are requests that the next turn must take. A commit may make it so. */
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

  /** Removes the first requests. Those that a turn had no time for are due at once. */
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
