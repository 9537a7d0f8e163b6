/** Checks each new snapshot against the log. This also shows the lab the state machine of any follower. */

import type { LabEntry, LabSnapshot } from '../cluster/protocol.ts';
import { snapshotIndexOf } from '../cluster/snapshots.ts';
import type { LabTurn } from '../cluster/state.ts';
import { isSameLabEntry, labValueText, storeAt } from './entries.ts';
import type { HarmSeen } from './harm.ts';

/** A key whose value is not the one that the log gives. Null stands for a key that is not set. */
export interface WrongKey {
  readonly key: string;
  readonly value: string | null;
  readonly rightValue: string | null;
}

export function wrongKeyIn(snapshot: LabSnapshot, log: readonly LabEntry[]): WrongKey | null {
  const right = storeAt(log, snapshot.lastIncludedIndex);
  const store = new Map(Object.entries(snapshot.store ?? {}));
  const key = [...right.keys(), ...store.keys()].find((one) => store.get(one) !== right.get(one));
  if (key === undefined) return null;
  return { key, value: store.get(key) ?? null, rightValue: right.get(key) ?? null };
}

/** Returns a text such as `x = 1`, or `no x`. */
export function keyText(key: string, value: string | null): string {
  const name = labValueText(key);
  return value === null ? `no ${name}` : `${name} = ${labValueText(String(value))}`;
}

/** `committedTo` is the highest index that any node has committed. */
export function judgeSnapshot(turn: LabTurn, committedTo: number): HarmSeen[] {
  const { before, after, fault } = turn;
  if (fault || !after.snapshot || after.snapshot === before.snapshot) return [];
  const flaw = flawOf(turn, after.snapshot, committedTo);
  if (!flaw) return keptSuffix(turn);
  const text = `${after.id}'s snapshot up to index ${snapshotIndexOf(after)} ${flaw}.`;
  return [{ guarantee: 'snapshot', text, losesWrite: false }];
}

function flawOf(
  { before, after }: LabTurn,
  snapshot: LabSnapshot,
  committedTo: number,
): string | null {
  const { lastIncludedIndex: index, lastIncludedTerm } = snapshot;
  if (index < snapshotIndexOf(before))
    return `has replaced a later one, up to index ${snapshotIndexOf(before)}`;
  if (index > committedTo) return `covers index ${committedTo + 1}, which no node has committed`;
  const term = after.log[index - 1]?.term ?? 0;
  if (term !== lastIncludedTerm)
    return `has lastIncludedTerm ${lastIncludedTerm}, but the entry at that index has term ${term}`;
  const wrong = wrongKeyIn(snapshot, after.log);
  return (
    wrong &&
    `has ${keyText(wrong.key, wrong.value)}, but the entries that it covers give ${keyText(wrong.key, wrong.rightValue)}`
  );
}

/** Detects entries that stayed in the log, although the snapshot replaced the entry that they followed. */
function keptSuffix({ before, after }: LabTurn): HarmSeen[] {
  const index = snapshotIndexOf(after);
  const [last, next] = [before.log[index - 1], before.log[index]];
  if (
    !next ||
    isSameLabEntry(last, after.log[index - 1]) ||
    !isSameLabEntry(next, after.log[index])
  )
    return [];
  const text = `${after.id}'s entry at index ${index + 1} came after an entry of term ${last?.term}. Now it comes after a snapshot that ends in term ${after.snapshot?.lastIncludedTerm}.`;
  return [{ guarantee: 'log-matching', text, losesWrite: false }];
}
