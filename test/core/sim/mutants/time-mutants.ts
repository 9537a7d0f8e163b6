/**
 * Planted bugs in how a node handles time: clock changes and pauses, log time (the cluster's replicated clock) and key
 * expiry.
 */

import type { Message, RaftState } from '../../../../src/core/raft/index.ts';
import type { ClockMark, Input } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, under } from './mutant.ts';

/** Keeps its read lease after it is told that its clock was unreliable, for example because of a pause (6.4.1). */
class KeepsLeases extends HookedReplica {
  override handle(input: Input): void {
    if (input.type !== 'timeDisturbed') super.handle(input);
  }
}

/** Keeps its read lease when it resumes after a pause, because it mistakes the pause for a slow command of its own. */
class KeepsLeasesInPauses extends HookedReplica {
  #isLate = false;

  override handle(input: Input): void {
    const { options, nowMs } = this.state;
    if (input.type === 'clock') this.#isLate = input.nowMs - nowMs > options.heartbeatIntervalMs;
    if (input.type !== 'timeDisturbed' || !this.#isLate) super.handle(input);
  }
}

/**
 * A base class for mutants that, as leader, run log time from their own starting point and at their own speed, instead
 * of continuing from the previous leader's time.
 */
abstract class KeepsSeparateLogTime extends HookedReplica {
  #leadership: RaftState['leadership'] = null;
  #begunAtMs = 0;
  #beginMs = 0;

  protected abstract logTimeAtBegin(): number;
  protected abstract readonly speed: number;

  override get logTimeMs(): number {
    const { leadership, nowMs } = this.state;
    if (leadership !== this.#leadership) {
      this.#leadership = leadership;
      this.#begunAtMs = nowMs;
      this.#beginMs = this.logTimeAtBegin();
    }
    if (!leadership) return this.heardMs;
    const passedMs = Math.floor((nowMs - this.#begunAtMs) * this.speed);
    return Math.max(this.machine.logTimeMs, this.#beginMs + passedMs);
  }

  protected get heardMs(): number {
    return super.logTimeMs;
  }
}

class BeginsAtAppliedTime extends KeepsSeparateLogTime {
  protected readonly speed = 1;

  protected logTimeAtBegin(): number {
    return this.machine.logTimeMs;
  }
}

class CountsFast extends KeepsSeparateLogTime {
  protected readonly speed: number = 2;
  /**
   * The last log time that this node reported as leader. Null once it has heard from another
   * leader.
   */
  #ledMs: number | null = null;

  override get logTimeMs(): number {
    const logTimeMs = super.logTimeMs;
    if (this.state.leadership) this.#ledMs = logTimeMs;
    return logTimeMs;
  }

  protected override get heardMs(): number {
    return this.#ledMs === null ? super.heardMs : Math.max(this.#ledMs, this.machine.logTimeMs);
  }

  protected override handleMessage(message: Message): void {
    super.handleMessage(message);
    if (isOfLeader(message, this.state)) this.#ledMs = null;
  }

  protected logTimeAtBegin(): number {
    return this.heardMs;
  }
}

class CountsSlowly extends CountsFast {
  protected override readonly speed = 0.3;
}

/** Appends no timestamp-only entries while no client writes, so keys do not expire in an idle cluster. */
class LogsNoTime extends HookedReplica {
  #isTick = false;

  override handle(input: Input): void {
    this.#isTick = input.type === 'tick';
    super.handle(input);
    this.#isTick = false;
  }

  override get logTimeMs(): number {
    return this.#isTick ? this.machine.logTimeMs : super.logTimeMs;
  }
}

/** Sends heartbeats without the log time. */
class SendsNoLogTime extends HookedReplica {
  protected override sent(message: Message): Message[] {
    const isHeartbeat = message.type === 'AppendEntries' && message.entries.length === 0;
    return [isHeartbeat ? { ...message, logTimeMs: 0 } : message];
  }
}

/** Ignores the log time that its leader sends. */
class IgnoresLeaderLogTime extends HookedReplica {
  protected override handleMessage(message: Message): void {
    super.handleMessage(message.type === 'AppendEntries' ? { ...message, logTimeMs: 0 } : message);
  }
}

/** Keeps its own log time when the leader's is less than half a second behind it, instead of adopting the leader's. */
class StaysAheadOfLeader extends HookedReplica {
  protected override handleMessage(message: Message): void {
    const { logTimeMs } = this;
    const leadMs = message.type === 'AppendEntries' ? logTimeMs - message.logTimeMs : 0;
    const isKept = message.type === 'AppendEntries' && leadMs > 0 && leadMs < 500;
    super.handleMessage(isKept ? { ...message, logTimeMs } : message);
  }
}

/** A base class for mutants that use a second, wrong clock until they hear from a leader. */
abstract class HasSecondClock extends HookedReplica {
  /** How far the second clock is ahead of the node's clock. Null while it is not used. */
  protected offsetMs: number | null = null;

  protected get secondMs(): number | null {
    return this.offsetMs === null ? null : Math.floor(this.state.nowMs + this.offsetMs);
  }

  protected override handleMessage(message: Message): void {
    super.handleMessage(message);
    if (isOfLeader(message, this.state)) this.offsetMs = null;
  }
}

/** Skips a few ms of log time when it is elected. */
class SkipsTime extends HasSecondClock {
  override handle(input: Input): void {
    const hasLed = this.state.leadership !== null;
    super.handle(input);
    if (!hasLed && this.state.leadership) this.offsetMs = this.logTimeMs + 5 - this.state.nowMs;
  }

  override get logTimeMs(): number {
    return Math.max(super.logTimeMs, this.secondMs ?? 0);
  }
}

/**
 * After a restart, resumes log time (the cluster's replicated clock) from its snapshot, and ignores the later
 * timestamps in its log until it has applied those entries.
 */
class StartsAtItsSnapshot extends HasSecondClock {
  protected override offsetMs: number | null = this.machine.logTimeMs - this.state.nowMs;

  override get logTimeMs(): number {
    return Math.max(this.machine.logTimeMs, this.secondMs ?? super.logTimeMs);
  }
}

/** Uses a date that is 5 ms ahead of its wall clock. */
class DatesAhead extends HookedReplica {
  override handle(input: Input): void {
    const isDated = input.type === 'clock' && input.dateMs !== undefined;
    super.handle(isDated ? { ...input, dateMs: (input.dateMs ?? 0) + 5 } : input);
  }
}

/** Counts more downtime than there was, as a node would that compared the dates of two hosts. */
class OvercountsDowntime extends HookedReplica {
  override resumeClock(mark: ClockMark, passedMs: number): void {
    super.resumeClock(mark, passedMs + 500);
  }
}

function isOfLeader({ type, term }: Message, { currentTerm }: RaftState): boolean {
  return type === 'AppendEntries' && term === currentTerm;
}

export const timeMutants: readonly Mutant[] = [
  under(
    ['changeSpeed', 'alignTimers', 'heal'],
    plant(
      "keeps its lease after a user has changed the cluster's clock",
      KeepsLeases,
      'lease-reads',
    ),
  ),
  under(
    ['changeSpeed', 'pause', 'heal'],
    plant('keeps its lease when it resumes after a pause', KeepsLeasesInPauses, 'lease-reads'),
  ),
  plant(
    "sets the cluster's clock back to the timestamp of its last applied entry when it is elected",
    BeginsAtAppliedTime,
    'log-time',
    'dates',
  ),
  plant(
    "lets its copy of the cluster's clock stay ahead of its leader's",
    StaysAheadOfLeader,
    'log-time',
  ),
  plant("moves the cluster's clock 5 ms forward when it is elected", SkipsTime, 'lifetimes'),
  under(
    ['crashAll', 'heal'],
    plant(
      'stamps new entries with the time of its snapshot after a restart',
      StartsAtItsSnapshot,
      'dates',
    ),
  ),
  under(
    ['crashAll', 'heal'],
    plant('counts more downtime than there was', OvercountsDowntime, 'lifetimes'),
  ),
  plant('stamps entries with a date 5 ms ahead of its wall clock', DatesAhead, 'dates'),
  plant("leaves the cluster's clock out of its heartbeats", SendsNoLogTime, 'log-time'),
  plant('ignores the clock value that its leader sends', IgnoresLeaderLogTime, 'log-time'),
  plant('never expires keys while no client writes', LogsNoTime, 'log-time'),
  plant("runs the cluster's clock too fast while it leads", CountsFast, 'lifetimes', 'convergence'),
  under(
    ['heal'],
    plant("runs the cluster's clock too slowly while it leads", CountsSlowly, 'lifetimes'),
  ),
];
