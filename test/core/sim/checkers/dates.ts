/**
 * Checks the timestamps that leaders write into their entries. Key expiry is checked in
 * lifetimes.ts.
 */

import {
  decodeCommand,
  decodeLogTime,
  decodePart,
  decodeTime,
} from '../../../../src/core/kv/index.ts';
import type { Entry, LogIndex, RaftState } from '../../../../src/core/raft/index.ts';
import type { Replica } from '../../../../src/core/replica/index.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';

/** How far an entry's wall-clock timestamp may be ahead of (early) or behind (late) its leader's wall clock. */
const earlyMsMax = 1;
const lateMsMax = 50;

/**
 * The index up to which a leader's log has been checked, and the highest log time (the cluster's replicated clock) in
 * those entries.
 */
interface Checked {
  index: number;
  logTimeMs: number;
}

/**
 * Each entry carries a log time (the cluster's clock) and a wall-clock date. Commands such as
 * EXPIREAT convert dates to log time by the difference between the two. That conversion is correct
 * if log time never decreases and the date matches the leader's wall clock, so this class checks
 * both.
 */
export class Dates {
  readonly #checked = new WeakMap<NonNullable<RaftState['leadership']>, Checked>();

  /** Checks the entries that a leader has appended since the last call. */
  afterInput(node: SimNode, { raftState, machine }: Replica): void {
    const { leadership, log, lastApplied, currentTerm } = raftState;
    if (!leadership) return;
    const checked = this.#checked.get(leadership) ?? {
      index: lastApplied,
      logTimeMs: machine.logTimeMs,
    };
    this.#checked.set(leadership, checked);
    while (checked.index < log.lastIndex) {
      checked.index += 1;
      const entry = log.entryAt(checked.index as LogIndex);
      if (entry?.kind !== 'command') continue;
      const logTimeMs = decodeLogTime(entry.data) ?? 0;
      if (entry.term === currentTerm) checkEntry(node, entry, logTimeMs, checked.logTimeMs);
      checked.logTimeMs = Math.max(checked.logTimeMs, logTimeMs);
    }
  }
}

function checkEntry(
  { id, clock }: SimNode,
  { index, data }: Entry,
  logTimeMs: number,
  beforeMs: number,
): void {
  if (logTimeMs < beforeMs)
    violate('dates', `${id} gives ${index} log time ${logTimeMs}, but its log has ${beforeMs}`);
  if (decodeTime(data) !== null || decodePart(data) !== null) return;
  const { dateMs } = decodeCommand(data);
  if (dateMs === undefined) return;
  const earlyMs = dateMs - clock.lastDateMs;
  if (earlyMs > earlyMsMax || earlyMs < -lateMsMax)
    violate('dates', `the date of ${index} is ${earlyMs} ms ahead of the calendar of ${id}`);
}
