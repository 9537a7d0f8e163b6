/** Planted bugs in what a node makes of time: of disturbed clocks, log time and deadlines. */

import type { Message, RaftState } from '../../../../src/core/raft/index.js';
import type { Input } from '../../../../src/core/replica/index.js';
import { type Mutant, OpenReplica, plant, under } from './mutant.js';

/** Keeps its lease when time was disturbed (6.4.1). */
class KeepsLeases extends OpenReplica {
  override handle(input: Input): void {
    if (input.type !== 'timeDisturbed') super.handle(input);
  }
}

/** Keeps its lease when it goes on after a pause, which it takes for a long turn. */
class KeepsLeasesInPauses extends OpenReplica {
  #isLate = false;

  override handle(input: Input): void {
    const { options, nowMs } = this.state;
    if (input.type === 'clock') this.#isLate = input.nowMs - nowMs > options.heartbeatIntervalMs;
    if (input.type !== 'timeDisturbed' || !this.#isLate) super.handle(input);
  }
}

/** Counts log time on its own while it leads, instead of going on from what it has heard. */
abstract class CountsOnItsOwn extends OpenReplica {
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

class BeginsAtAppliedTime extends CountsOnItsOwn {
  protected readonly speed = 1;

  protected logTimeAtBegin(): number {
    return this.machine.logTimeMs;
  }
}

class CountsFast extends CountsOnItsOwn {
  protected readonly speed: number = 2;
  /** What it showed last as a leader. Null once it has heard another one. */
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

/** Does not log the time while nobody writes, so that no key expires then. */
class LogsNoTime extends OpenReplica {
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

/** Sends heartbeats that say nothing about log time. */
class TellsNoTime extends OpenReplica {
  protected override sent(message: Message): Message[] {
    const isHeartbeat = message.type === 'AppendEntries' && message.entries.length === 0;
    return [isHeartbeat ? { ...message, logTimeMs: 0 } : message];
  }
}

/** Ignores the log time that its leader tells. */
class HearsNoTime extends OpenReplica {
  protected override handleMessage(message: Message): void {
    super.handleMessage(message.type === 'AppendEntries' ? { ...message, logTimeMs: 0 } : message);
  }
}

/** Does not turn its clock back for a leader that is less than half a second behind. */
class KeepsItsLead extends OpenReplica {
  protected override handleMessage(message: Message): void {
    const { logTimeMs } = this;
    const leadMs = message.type === 'AppendEntries' ? logTimeMs - message.logTimeMs : 0;
    const isKept = message.type === 'AppendEntries' && leadMs > 0 && leadMs < 500;
    super.handleMessage(isKept ? { ...message, logTimeMs } : message);
  }
}

/** Has a clock of its own beside the right one, until it hears a leader. */
abstract class HasSecondClock extends OpenReplica {
  /** How far that clock is ahead of the node's. Null while it is not used. */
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

/** Counts on from its snapshot after a start, and knows the times in its log only once it has applied them. */
class StartsAtItsSnapshot extends HasSecondClock {
  protected override offsetMs: number | null = this.machine.logTimeMs - this.state.nowMs;

  override get logTimeMs(): number {
    return Math.max(this.machine.logTimeMs, this.secondMs ?? super.logTimeMs);
  }
}

/** Goes by a date that is a little ahead of its machine's. */
class DatesAhead extends OpenReplica {
  override handle(input: Input): void {
    const isDated = input.type === 'clock' && input.dateMs !== undefined;
    super.handle(isDated ? { ...input, dateMs: (input.dateMs ?? 0) + 5 } : input);
  }
}

function isOfLeader({ type, term }: Message, { currentTerm }: RaftState): boolean {
  return type === 'AppendEntries' && term === currentTerm;
}

export const timeMutants: readonly Mutant[] = [
  under(
    ['changeSpeed', 'alignTimers', 'heal'],
    plant('keeps its lease when time was disturbed', KeepsLeases, 'lease-reads'),
  ),
  under(
    ['changeSpeed', 'pause', 'heal'],
    plant('keeps its lease when it goes on after a pause', KeepsLeasesInPauses, 'lease-reads'),
  ),
  plant(
    'begins to lead at the log time that it has applied',
    BeginsAtAppliedTime,
    'log-time',
    'dates',
  ),
  plant('keeps a lead over its leader', KeepsItsLead, 'log-time'),
  plant('skips 5 ms when it is elected', SkipsTime, 'lifetimes'),
  under(
    ['crashAll', 'heal'],
    plant('makes entries at the time of its snapshot after a start', StartsAtItsSnapshot, 'dates'),
  ),
  plant('writes dates that are 5 ms ahead', DatesAhead, 'dates'),
  plant('tells no log time in its heartbeats', TellsNoTime, 'log-time'),
  plant('ignores the log time that its leader tells', HearsNoTime, 'log-time'),
  plant('logs no time while nobody writes', LogsNoTime, 'log-time'),
  plant('counts log time too fast while it leads', CountsFast, 'lifetimes', 'convergence'),
  under(['heal'], plant('counts log time too slowly while it leads', CountsSlowly, 'lifetimes')),
];
