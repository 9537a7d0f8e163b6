/** The links between the nodes of a simulation. Messages themselves are events in the queue. */

import type { Prng } from '../../../src/core/base/prng.ts';
import type { Message } from '../../../src/core/raft/index.ts';
import type { NetworkSettings } from './settings.ts';

/** The most messages in flight in the whole cluster. Further messages are dropped. */
const inFlightMax = 600;

/** A lasting fault of one link, in addition to the network's settings. */
interface LinkFault {
  readonly dropChance: number;
  readonly delayMs: number;
}

/** Decides for each message whether and when it arrives. */
export class Network {
  readonly #nodeCount: number;
  readonly #prng: Prng;
  #settings: NetworkSettings;
  readonly #isCut: boolean[];
  readonly #cloggedUntilMs: number[];
  readonly #lastArrivalMs: number[];
  readonly #faults = new Map<number, LinkFault>();
  #inFlight = 0;
  readonly #inFlightTo: number[];
  /** How long each snapshot chunk occupies its link. Later messages wait behind it. */
  chunkMs = 0;
  /** The number of snapshot chunks that have been sent. */
  chunkCount = 0;

  constructor(nodeCount: number, settings: NetworkSettings, prng: Prng) {
    this.#nodeCount = nodeCount;
    this.#settings = settings;
    this.#prng = prng;
    this.#isCut = new Array(nodeCount * nodeCount).fill(false);
    this.#cloggedUntilMs = new Array(nodeCount * nodeCount).fill(0);
    this.#lastArrivalMs = new Array(nodeCount * nodeCount).fill(0);
    this.#inFlightTo = new Array(nodeCount).fill(0);
  }

  /** Returns when a message that is sent now arrives. Null when it is lost. */
  arrivalMs(from: number, to: number, nowMs: number, { type }: Message): number | null {
    const { delayMsMin, delayMsMean, dropChance, keepsOrder } = this.#settings;
    const { lateChance, lateMsMax } = this.#settings;
    const link = from * this.#nodeCount + to;
    if (this.#isCut[link] || this.#inFlight >= inFlightMax) return null;
    if (dropChance > 0 && this.#prng.chance(dropChance)) return null;
    const fault = this.#faults.get(link);
    if (fault && this.#prng.chance(fault.dropChance)) return null;
    let atMs = nowMs + delayMsMin + exponential(this.#prng, delayMsMean) + (fault?.delayMs ?? 0);
    const isLate = lateChance > 0 && this.#prng.chance(lateChance);
    if (isLate) atMs += this.#prng.next() * lateMsMax;
    atMs = Math.max(atMs, this.#cloggedUntilMs[link] as number);
    if (keepsOrder && !isLate) {
      atMs = Math.max(atMs, this.#lastArrivalMs[link] as number);
      if (type === 'InstallSnapshot') atMs += this.chunkMs;
      this.#lastArrivalMs[link] = atMs;
    }
    if (type === 'InstallSnapshot') this.chunkCount += 1;
    this.#inFlight += 1;
    (this.#inFlightTo[to] as number) += 1;
    return atMs;
  }

  isDuplicated(): boolean {
    const { duplicateChance } = this.#settings;
    return duplicateChance > 0 && this.#prng.chance(duplicateChance);
  }

  /** Called when a message arrives. Returns false when its link was cut meanwhile. */
  arrive(from: number, to: number): boolean {
    this.#inFlight -= 1;
    (this.#inFlightTo[to] as number) -= 1;
    return !this.#isCut[from * this.#nodeCount + to];
  }

  hasMessagesFor(to: number): boolean {
    return this.#inFlightTo[to] !== 0;
  }

  cut(from: number, to: number): void {
    if (from !== to) this.#isCut[from * this.#nodeCount + to] = true;
  }

  /** Cuts every link for which `isSplit` returns true. */
  cutWhere(isSplit: (from: number, to: number) => boolean): void {
    for (let from = 0; from < this.#nodeCount; from += 1) {
      for (let to = 0; to < this.#nodeCount; to += 1) {
        if (isSplit(from, to)) this.cut(from, to);
      }
    }
  }

  clog(from: number, to: number, untilMs: number): void {
    this.#cloggedUntilMs[from * this.#nodeCount + to] = untilMs;
  }

  impair(from: number, to: number, fault: LinkFault): void {
    this.#faults.set(from * this.#nodeCount + to, fault);
  }

  heal(): void {
    this.#faults.clear();
    this.#isCut.fill(false);
    this.#cloggedUntilMs.fill(0);
  }

  /** Heals all links; from now on no message is lost or late. */
  calm(): void {
    this.heal();
    const { delayMsMin } = this.#settings;
    const delayMsMean = Math.min(this.#settings.delayMsMean, delayMsMin * 5);
    const calm = { dropChance: 0, duplicateChance: 0, lateChance: 0, lateMsMax: 0 };
    this.#settings = { ...calm, keepsOrder: true, delayMsMin, delayMsMean };
  }
}

/** Draws from an exponential distribution with the given mean, limited to ten times the mean. */
export function exponential(prng: Prng, mean: number): number {
  return Math.min(-Math.log(1 - prng.next()), 10) * mean;
}
