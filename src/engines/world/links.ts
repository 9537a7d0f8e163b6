/** The simulated network: links between nodes, their injected faults, and the messages in flight. */

import type { Prng } from '../../core/base/index.ts';
import type { FaultyLink } from '../../core/control/index.ts';
import type { Message } from '../../core/raft/index.ts';
import { linkPrng } from './seeds.ts';
import type { VirtualNode } from './virtual-node.ts';

export interface LinkMessage {
  readonly number: number;
  readonly message: Message;
  readonly sentAtMs: number;
  dueAtMs: number;
  /** True when a link fault has dropped the message. It is still displayed until it would have arrived. */
  isLost: boolean;
}

interface Link {
  readonly prng: Prng;
  lastDueMs: number;
}

/** The limit on messages in flight. Further messages are dropped. */
const flightsMax = 10_000;

/** The network between simulated nodes. All times are simulated milliseconds. */
export class Links {
  readonly #seed: number;
  readonly #latencyMs: readonly [min: number, max: number];
  readonly #endsDelays: boolean;
  readonly #links = new Map<string, Link>();
  #faults: ReadonlyMap<string, FaultyLink> = new Map();
  readonly #flights = new Map<number, LinkMessage>();
  #lastNumber = 0;

  /** `latencyMs` is how long a message takes on a healthy link. For `endsDelays`, see `Behaviour`. */
  constructor(seed: number, latencyMs: readonly [min: number, max: number], endsDelays: boolean) {
    this.#endsDelays = endsDelays;
    this.#seed = seed;
    this.#latencyMs = latencyMs;
  }

  /** The messages in flight, in the order in which they were sent. */
  get flights(): Iterable<LinkMessage> {
    return this.#flights.values();
  }

  /**
   * Replaces all faults. Cutting a link also drops the messages in flight on it. As between real nodes, messages that
   * are delayed already stay delayed, but new ones do not wait for them once the delay is lowered.
   */
  setFaults(links: readonly FaultyLink[]): void {
    const before = this.#faults;
    this.#faults = new Map(links.map((link) => [nameOf(link), link]));
    for (const [name, link] of this.#links) {
      const isFaster = delayMsMaxOf(this.#faults.get(name)) < delayMsMaxOf(before.get(name));
      if (isFaster && this.#endsDelays) link.lastDueMs = 0;
    }
    for (const flight of this.#flights.values()) {
      if (this.#faults.get(nameOf(flight.message))?.cut) flight.isLost = true;
    }
  }

  send(message: Message, from: VirtualNode, to: VirtualNode, nowMs: number): LinkMessage {
    const link = this.#linkOf(message, from, to);
    const fault = this.#faults.get(nameOf(message));
    const [min, max] = this.#latencyMs;
    const luck = link.prng.next();
    let dueAtMs = nowMs + min + link.prng.next() * (max - min);
    if (fault) dueAtMs += fault.delayMs + link.prng.next() * fault.jitterMs;
    // Deliver in order, as TCP does, unless jitter was injected to reorder messages.
    if (!fault?.jitterMs) dueAtMs = Math.max(dueAtMs, link.lastDueMs);
    link.lastDueMs = dueAtMs;
    const isLost = fault !== undefined && (fault.cut || luck < fault.drop);
    this.#lastNumber += 1;
    const flight = { number: this.#lastNumber, message, sentAtMs: nowMs, dueAtMs, isLost };
    if (this.#flights.size < flightsMax) this.#flights.set(flight.number, flight);
    return flight;
  }

  /** Removes and returns a message that is due. Null if it was postponed or already removed. */
  arrive(number: number, nowMs: number): LinkMessage | null {
    const flight = this.#flights.get(number);
    if (!flight || flight.dueAtMs > nowMs) return null;
    this.#flights.delete(number);
    return flight;
  }

  find(number: number): LinkMessage | undefined {
    return this.#flights.get(number);
  }

  /** Postpones a message until all others in flight have arrived. */
  delay(flight: LinkMessage): void {
    for (const { dueAtMs } of this.#flights.values()) {
      flight.dueAtMs = Math.max(flight.dueAtMs, dueAtMs);
    }
  }

  #linkOf(ends: Ends, from: VirtualNode, to: VirtualNode): Link {
    const name = nameOf(ends);
    const known = this.#links.get(name);
    if (known) return known;
    const link = { prng: linkPrng(this.#seed, from.index, to.index), lastDueMs: 0 };
    this.#links.set(name, link);
    return link;
  }
}

function delayMsMaxOf(fault: FaultyLink | undefined): number {
  return fault ? fault.delayMs + fault.jitterMs : 0;
}

type Ends = Pick<Message, 'from' | 'to'>;

function nameOf({ from, to }: Ends): string {
  return `${from} ${to}`;
}
