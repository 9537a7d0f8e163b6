/** Records latency spikes by event type and second, for the LATENCY command. */

/** How many one-second samples are kept per event type, as in Redis. */
const samplesMax = 160;

interface LatencySample {
  /** Unix time in seconds. */
  readonly second: number;
  /** The duration of the longest latency spike during this sample's one-second interval. */
  readonly tookMs: number;
}

interface Kind {
  readonly samples: LatencySample[];
  maxMs: number;
}

/** Redis's event names for a slow command and a slow write to the log. */
type LatencyEvent = 'command' | 'aof-fsync-always';

export class LatencyEvents {
  /** The minimum duration that is recorded as a latency spike. 0 disables latency monitoring. */
  thresholdMs = 0;
  readonly #kinds = new Map<string, Kind>();

  /** Records an event if its duration reaches the threshold. `nowMs` returns the Unix time. */
  happened(event: LatencyEvent, tookMs: number, nowMs: () => number): void {
    if (this.thresholdMs === 0 || tookMs < this.thresholdMs) return;
    const kind = this.#kinds.getOrInsertComputed(event, () => ({ samples: [], maxMs: 0 }));
    const sample = { second: Math.floor(nowMs() / 1000), tookMs: Math.floor(tookMs) };
    kind.maxMs = Math.max(kind.maxMs, sample.tookMs);
    const latest = kind.samples.at(-1);
    if (latest?.second !== sample.second) kind.samples.push(sample);
    else if (latest.tookMs < sample.tookMs) kind.samples[kind.samples.length - 1] = sample;
    if (kind.samples.length > samplesMax) kind.samples.shift();
  }

  kinds(): IterableIterator<[string, Readonly<Kind>]> {
    return this.#kinds.entries();
  }

  /** Returns the samples of an event, the oldest first. */
  samplesOf(event: string): readonly LatencySample[] {
    return this.#kinds.get(event)?.samples ?? [];
  }

  /** LATENCY RESET: clears the named event types, or all if none is named. Returns how many were cleared. */
  reset(events: readonly string[]): number {
    const names = events.length > 0 ? events : [...this.#kinds.keys()];
    return names.filter((name) => this.#kinds.delete(name)).length;
  }
}
