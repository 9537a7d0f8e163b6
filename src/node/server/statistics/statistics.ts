/** What a node knows of the commands that it has answered. INFO, SLOWLOG and LATENCY show it. */

import type { Reply } from '../../../core/base/index.js';
import { CommandRate } from './command-rate.js';
import { CommandStatistics } from './command-statistics.js';
import { LatencyEvents } from './latency-events.js';
import { SlowLog } from './slow-log.js';

/** Counts since this life of the node began. */
export interface CommandCounters {
  connectionsReceived: number;
  connectionsRejected: number;
  commandsProcessed: number;
}

export class Statistics {
  readonly commands = new CommandStatistics();
  readonly slowLog: SlowLog;
  readonly latency = new LatencyEvents();
  readonly rate = new CommandRate();
  /** What the counters of the node showed at the last reset. The counters themselves only rise. */
  #atReset: Readonly<CommandCounters> = {
    connectionsReceived: 0,
    connectionsRejected: 0,
    commandsProcessed: 0,
  };

  constructor(hidesValues: boolean) {
    this.slowLog = new SlowLog(hidesValues);
  }

  reset(counters: Readonly<CommandCounters>): void {
    this.commands.reset();
    this.#atReset = { ...counters };
  }

  /** Returns what the node has counted since the last reset. */
  since(counters: Readonly<CommandCounters>): CommandCounters {
    const { connectionsReceived, connectionsRejected, commandsProcessed } = this.#atReset;
    return {
      connectionsReceived: counters.connectionsReceived - connectionsReceived,
      connectionsRejected: counters.connectionsRejected - connectionsRejected,
      commandsProcessed: counters.commandsProcessed - commandsProcessed,
    };
  }

  /**
   * Must be called with each command that was answered, and how long its client waited for the cluster.
   * Returns true when it took so long that `slowLog` must be told of it.
   */
  answered(name: string, tookMs: number, reply: Reply): boolean {
    this.commands.ran(name, tookMs, reply);
    this.latency.happened('command', tookMs, Date.now);
    return this.slowLog.isSlow(tookMs);
  }
}
