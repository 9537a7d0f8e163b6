/** Statistics about the commands that a node has answered, for INFO, SLOWLOG and LATENCY. */

import type { Reply } from '../../../core/base/index.ts';
import { CommandStatistics } from './command-statistics.ts';
import { LatencyEvents } from './latency-events.ts';
import { SlowLog } from './slow-log.ts';

/** Counters since the node last started. */
export interface CommandCounters {
  connectionsReceived: number;
  connectionsRejected: number;
  commandsProcessed: number;
}

/** The shortest interval for measuring commands per second. More frequent queries get the previous result. */
const rateIntervalMsMin = 100;

class CommandRate {
  #count = 0;
  #atMs = 0;
  #perSecond = 0;

  /** Returns commands per second since the last measurement, given the total command count and the uptime. */
  read(count: number, nowMs: number): number {
    const passedMs = nowMs - this.#atMs;
    if (passedMs < rateIntervalMsMin) return this.#perSecond;
    this.#perSecond = Math.round(((count - this.#count) * 1000) / passedMs);
    this.#count = count;
    this.#atMs = nowMs;
    return this.#perSecond;
  }
}

export class Statistics {
  readonly commands = new CommandStatistics();
  readonly slowLog: SlowLog;
  readonly latency = new LatencyEvents();
  readonly rate = new CommandRate();
  /** The counter values at the last CONFIG RESETSTAT. The counters themselves are never reset. */
  #atReset: CommandCounters | null = null;

  constructor(hidesValues: boolean) {
    this.slowLog = new SlowLog(hidesValues);
  }

  reset(counters: Readonly<CommandCounters>): void {
    this.commands.reset();
    this.#atReset = { ...counters };
  }

  /** Returns how much a counter has grown since the last CONFIG RESETSTAT. */
  since(counters: Readonly<CommandCounters>, name: keyof CommandCounters): number {
    return counters[name] - (this.#atReset?.[name] ?? 0);
  }

  /** Records an answered command and its latency. Returns true if the caller should add it to `slowLog`. */
  answered(name: string, tookMs: number, reply: Reply): boolean {
    this.commands.ran(name, tookMs, reply);
    this.latency.happened('command', tookMs, Date.now);
    return this.slowLog.isSlow(tookMs);
  }
}
