/** What the faults of links do to the lab's messages: when each arrives, or that it is lost. */

import { Prng } from '../../../core/base/index.js';
import type { FaultyLink } from '../../../core/control/index.js';
import { labLatencyMs, type WaitingMessage } from '../../harness/index.js';

export class LiveLinks {
  readonly #prng: Prng;
  /** Null for a message that is lost. */
  readonly #latencies = new WeakMap<WaitingMessage, number | null>();
  #faults: readonly FaultyLink[] = [];

  constructor(seed: number) {
    this.#prng = new Prng(seed);
  }

  /** Replaces all faults. Messages on their way keep their fate, unless their link is cut. */
  setFaults(faults: readonly FaultyLink[], messages: readonly WaitingMessage[]): void {
    for (const message of messages) this.latencyOf(message);
    this.#faults = faults;
    for (const message of messages) {
      if (this.#faultOf(message.src, message.dest)?.cut) this.#latencies.set(message, null);
    }
  }

  /** Returns null for a message that is lost. Chance decides once for each message. */
  latencyOf(message: WaitingMessage): number | null {
    const known = this.#latencies.get(message);
    if (known !== undefined) return known;
    const latencyMs = this.#draw(this.#faultOf(message.src, message.dest));
    this.#latencies.set(message, latencyMs);
    return latencyMs;
  }

  arrivalOf(message: WaitingMessage): number {
    return message.sentAtMs + (this.latencyOf(message) ?? 0);
  }

  /** Puts a message behind all others on their way. */
  delay(message: WaitingMessage, messages: readonly WaitingMessage[]): void {
    const lastMs = Math.max(...messages.map((other) => this.arrivalOf(other)));
    this.#latencies.set(message, lastMs + 1 - message.sentAtMs);
  }

  /** True when a request can get from one node to the other, and its reply back. */
  connects(one: string, other: string): boolean {
    const faults = [this.#faultOf(one, other), this.#faultOf(other, one)];
    return faults.every((fault) => !fault || (!fault.cut && fault.drop < 1));
  }

  #draw(fault: FaultyLink | undefined): number | null {
    if (!fault) return labLatencyMs;
    if (fault.cut || this.#prng.chance(fault.drop)) return null;
    return labLatencyMs + fault.delayMs + this.#prng.next() * fault.jitterMs;
  }

  #faultOf(src: string, dest: string): FaultyLink | undefined {
    return this.#faults.find(({ from, to }) => from === src && to === dest);
  }
}
