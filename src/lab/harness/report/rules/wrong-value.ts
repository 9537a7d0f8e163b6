/** Finds the value in which a node's state machine was seen to differ from its log during a failing run. */

import type { LabCommand } from '../../cluster/protocol.ts';
import { snapshotIndexOf } from '../../cluster/snapshots.ts';
import type { LabTurn } from '../../cluster/state.ts';
import { storeAt } from '../../judge/entries.ts';
import type { StepRecord } from '../../judge/harm.ts';
import { type WrongKey, wrongKeyIn } from '../../judge/snapshot-judge.ts';

export interface WrongValue extends WrongKey {
  /** The turn in which the node showed the value. */
  readonly turn: LabTurn;
  /** The value should be the one after the entries up to this index. */
  readonly index: number;
  /** The GET that returned the value, or null if it was in a snapshot. */
  readonly read: LabCommand | null;
}

/**
 * The wrong value need not be in the last step. A read that returns an uncommitted write breaks linearizability only
 * when that write is lost, and a later, correct read shows the loss.
 */
export function lastWrongValueIn(records: readonly StepRecord[]): WrongValue | null {
  for (const record of [...records].reverse()) {
    const wrong = wrongValueIn(record);
    if (wrong) return wrong;
  }
  return null;
}

function wrongValueIn({ turns, after }: StepRecord): WrongValue | null {
  const commands = new Map(after.calls.map(({ command }) => [command.client, command]));
  for (const turn of turns) {
    const wrong = inSnapshot(turn) ?? inReplies(turn, commands);
    if (wrong) return wrong;
  }
  return null;
}

function inSnapshot(turn: LabTurn): WrongValue | null {
  const { snapshot, log } = turn.after;
  const wrong = snapshot && snapshot !== turn.before.snapshot && wrongKeyIn(snapshot, log);
  return wrong ? { ...wrong, turn, index: snapshotIndexOf(turn.after), read: null } : null;
}

function inReplies(turn: LabTurn, commands: ReadonlyMap<string, LabCommand>): WrongValue | null {
  const { log, role, commitIndex } = turn.after;
  for (const { dest, body } of turn.sent) {
    const read = commands.get(dest);
    if (body.type !== 'ClientReply' || !body.ok || read?.op !== 'get') continue;
    const copies = log.flatMap(({ command }, at) => (command?.client === dest ? at : []));
    if (copies.length === 0 && role !== 'leader') continue;
    const [key, value] = [read.key, body.value ?? null];
    const valueAt = (index: number) => storeAt(log, index).get(key) ?? null;
    if (copies.some((at) => valueAt(at) === value)) continue;
    const index = copies.findLast((at) => at < commitIndex) ?? copies[0] ?? commitIndex;
    if (valueAt(index) !== value)
      return { turn, index, read, key, value, rightValue: valueAt(index) };
  }
  return null;
}
