/** Applies link faults (cuts, loss, delay and jitter) to the lab's messages. */

import { Prng } from '../../../core/base/index.ts';
import type { FaultyLink } from '../../../core/control/index.ts';
import { labLatencyMs, type WaitingMessage } from '../../harness/index.ts';

export class LiveLinks {
  readonly #prng: Prng;
  /** The randomly chosen latency of each message, or null if the message is lost. */
  readonly #latencies = new WeakMap<WaitingMessage, number | null>();
  #faults: readonly FaultyLink[] = [];

  constructor(seed: number) {
    this.#prng = new Prng(seed);
  }

  /** Replaces all link faults. Messages in flight are unaffected, unless their link is cut. */
  setFaults(faults: readonly FaultyLink[], messages: readonly WaitingMessage[]): void {
    for (const message of messages) this.latencyOf(message);
    this.#faults = faults;
    for (const message of messages) {
      if (this.#faultOf(message.src, message.dest)?.cut) this.#latencies.set(message, null);
    }
  }

  /** Returns the message's latency, or null if it is lost. The result is drawn once and cached. */
  latencyOf(message: WaitingMessage): number | null {
    return this.#latencies.getOrInsertComputed(message, () =>
      this.#draw(this.#faultOf(message.src, message.dest)),
    );
  }

  /** Delays a message so that it arrives after all others in flight. */
  delay(message: WaitingMessage, messages: readonly WaitingMessage[]): void {
    const arrivals = messages.map((other) => other.sentAtMs + (this.latencyOf(other) ?? 0));
    this.#latencies.set(message, Math.max(...arrivals) + 1 - message.sentAtMs);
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
