/** Checks the times that leaders write into their entries. How long keys then live is checked in lifetimes.ts. */

import {
  decodeCommand,
  decodeLogTime,
  decodePart,
  decodeTime,
} from '../../../../src/core/kv/index.js';
import type { Entry, LogIndex, RaftState } from '../../../../src/core/raft/index.js';
import type { Replica } from '../../../../src/core/replica/index.js';
import type { SimNode } from '../node.js';
import { violate } from '../violation.js';

/** How far the date of an entry may be ahead of its leader's calendar, and behind it. */
const earlyMsMax = 1;
const lateMsMax = 50;

/** How far the log of a leader is checked, and the latest log time up to there. */
interface Checked {
  index: number;
  logTimeMs: number;
}

/**
 * An entry runs at the latest log time of the log up to it, and its dates are converted by the difference between its
 * own date and log time. So they are right if log time does not fall and the date is that of the leader's machine.
 */
export class Dates {
  readonly #checked = new WeakMap<NonNullable<RaftState['leadership']>, Checked>();

  /** Checks the entries that a leader has made since the last call. */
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
  const earlyMs = dateMs - clock.toldDateMs;
  if (earlyMs > earlyMsMax || earlyMs < -lateMsMax)
    violate('dates', `the date of ${index} is ${earlyMs} ms ahead of the calendar of ${id}`);
}
