/**
 * Explains a wrong value. The lab cannot look into a state machine, so each rule tests whether one usual mistake would
 * give the value that was seen, and marks the turn in which the node would have made it.
 */

import {
  bringsSnapshot,
  installsSnapshot,
  snapshotIn,
  snapshotIndexOf,
} from '../../cluster/snapshots.ts';
import type { LabTurn } from '../../cluster/state.ts';
import { firstCopyIndex, labCommandText, labValueText, storeAt } from '../../judge/entries.ts';
import { keyText } from '../../judge/snapshot-judge.ts';
import type { PaperRule, Slip } from './rule.ts';
import type { RunMemory } from './run-memory.ts';
import { lateSnapshotRule } from './snapshot-rules.ts';
import type { WrongValue } from './wrong-value.ts';

function restores(turn: LabTurn): boolean {
  return turn.input.body.type === 'Init' || installsSnapshot(turn);
}

/** Makes a rule for the turns of the node with the wrong value, since it last started or installed a snapshot. */
function suspicion(
  rule: PaperRule['rule'],
  check: (turn: LabTurn, wrong: WrongValue, memory: RunMemory) => string | null | false,
): PaperRule {
  return {
    rule,
    leadsTo: ['wrongState'],
    needsHarm: true,
    check: (turn, memory) => {
      const { wrongValue, turns } = memory;
      if (wrongValue?.turn.after.id !== turn.after.id || turn.number > wrongValue.turn.number)
        return null;
      const later = turns.slice(turn.number, wrongValue.turn.number);
      if (later.some((one) => one.after.id === turn.after.id && restores(one))) return null;
      return check(turn, wrongValue, memory);
    },
  };
}

/** Finds the write that gives the wrong value if repeats are applied too, and the indexes of its two copies. */
function repeatedWrite({ turn: { after }, index, key, value }: WrongValue) {
  const at = after.log.findLastIndex(
    ({ command }, i) =>
      i < index && command?.op === 'set' && command.key === key && command.value === value,
  );
  const command = after.log[at]?.command;
  const first = command ? firstCopyIndex(after.log, command.client) : 0;
  return command && first <= at ? { text: labCommandText(command), first, second: at + 1 } : null;
}

/**
 * Finds the write that gives the wrong value if it is skipped, provided that it could pass for a repeat: an earlier
 * entry has the same key and value, or is from a newer client.
 */
function skippedWrite(wrong: WrongValue) {
  // Applying a repeat is the more common mistake, if that gives the same value.
  if (repeatedWrite(wrong)) return null;
  const {
    turn: { after },
    index,
    key,
    value,
  } = wrong;
  const writes = after.log
    .slice(0, index)
    .flatMap(({ command }, at) =>
      command?.op === 'set' && firstCopyIndex(after.log, command.client) === at + 1
        ? { ...command, index: at + 1, age: -Number(command.client.slice(1)) }
        : [],
    );
  const last = writes.findLast((write) => write.key === key);
  if (!last || (storeAt(after.log, last.index - 1).get(key) ?? null) !== value) return null;
  const earlier = writes.slice(0, writes.indexOf(last));
  const resembles = earlier.some(
    (write) => (write.key === key && write.value === last.value) || write.age < last.age,
  );
  return resembles ? last : null;
}

function restoreText(turn: LabTurn): string {
  const verb = installsSnapshot(turn) ? 'installed' : 'restarted from';
  return `${verb} a snapshot up to index ${snapshotIndexOf(turn.after)}`;
}

/** Blames the turn that took the restored snapshot, if that has nothing but its keys, and so no record of commands. */
function takenWithoutRecord(turn: LabTurn, { turns }: RunMemory): Slip | undefined | false {
  const { snapshot } = turn.after;
  if (!snapshot) return false;
  const { lastIncludedIndex: index, lastIncludedTerm: _term, store: _store, ...own } = snapshot;
  const isEmpty = (value: unknown) => ['null', '[]', '{}'].includes(JSON.stringify(value));
  if (!Object.values(own).every(isEmpty)) return false;
  const taken = turns.find((one) => snapshotIndexOf(one.after) === index && !restores(one));
  const violation = `took a snapshot up to index ${index} that has no record of the commands that it had applied`;
  return taken && { turn: taken, violation };
}

export const stateMachineRules: readonly PaperRule[] = [
  {
    tracesTo: takenWithoutRecord,
    ...suspicion(
      'A snapshot includes the record of the commands that were applied, and a node restores that record together with its keys. §8',
      (turn, wrong) => {
        const [repeat, covered] = [repeatedWrite(wrong), snapshotIndexOf(turn.after)];
        if (!restores(turn) || !repeat || repeat.first > covered || repeat.second <= covered)
          return null;
        return `${restoreText(turn)}, which covers ${repeat.text}, and later applied that command again`;
      },
    ),
  },
  suspicion(
    "A client's command may be in the log twice. Every node remembers the clients whose commands it has applied, and skips a repeat when it applies it. §8",
    ({ before, after }, wrong) => {
      const repeat = repeatedWrite(wrong);
      if (!repeat || before.lastApplied >= repeat.second || after.lastApplied < repeat.second)
        return null;
      if (repeat.second <= snapshotIndexOf(before)) return null;
      return `applied ${repeat.text} at index ${repeat.second}, although it had taken effect at index ${repeat.first}`;
    },
  ),
  suspicion(
    'A command is a repeat only if a command of the same client has been applied. Different clients may send equal commands, and their commands may reach the log in any order. §8',
    (turn, wrong) => {
      const { before, after } = turn;
      const write = skippedWrite(wrong);
      if (!write || before.lastApplied >= write.index || after.lastApplied < write.index)
        return null;
      if (restores(turn) || write.index <= snapshotIndexOf(before)) return null;
      return `skipped ${labCommandText(write)} at index ${write.index}, although it is the first command of the client ${write.client} in its log`;
    },
  ),
  suspicion(
    'A node that starts from a snapshot, or installs one, replaces its whole state machine with the state in it. §7',
    (turn, wrong) => {
      const { key, value, rightValue } = wrong;
      const covered = storeAt(turn.after.log, snapshotIndexOf(turn.after)).get(key) ?? null;
      const old = storeAt(turn.before.log, turn.before.lastApplied).get(key) ?? null;
      if (!restores(turn) || turn === wrong.turn || covered !== rightValue || value !== old)
        return null;
      return `${restoreText(turn)}, which has ${keyText(key, covered)}, but afterwards it has ${keyText(key, value)}`;
    },
  ),
  suspicion(lateSnapshotRule, ({ input: { body }, before }, { key, value }) => {
    const index = bringsSnapshot(body) && snapshotIn(body)?.lastIncludedIndex;
    if (!index || index >= before.lastApplied) return null;
    if ((storeAt(before.log, index).get(key) ?? null) !== value) return null;
    return `got a snapshot up to index ${index} when it had applied index ${before.lastApplied}, and went back to ${keyText(key, value)}`;
  }),
  suspicion(
    'After a restart, a node rebuilds its whole state machine from its snapshot and its log. That includes the record of the commands that it has applied. §5.3',
    ({ input, number, after }, { turn, index, key, value }, { turns }) => {
      const covered = snapshotIndexOf(after);
      if (input.body.type !== 'Init' || (storeAt(after.log, covered).get(key) ?? null) !== value)
        return null;
      const last = turns
        .slice(0, number - 1)
        .findLast((one) => one.after.id === after.id && one.input.body.type !== 'Init');
      const applied = turn.after.log.slice(covered, Math.min(index, last?.after.lastApplied ?? 0));
      const write = applied.findLast(({ command }) => command?.op === 'set' && command.key === key);
      return (
        !!write &&
        `had applied ${labCommandText(write.command)} before this restart, and did not apply it again`
      );
    },
  ),
  suspicion(
    'A GET returns the value that was written last, even if that is the empty string. The answer is null only for a key that was never set. §8',
    (turn, wrong) => {
      const { value, rightValue, read } = wrong;
      if (turn !== wrong.turn || !read || value !== null || rightValue !== '') return null;
      return `answered ${labCommandText(read)} with null, but by its log the value is the empty string`;
    },
  ),
  suspicion(
    'The state machine applies every entry once, in the order of the log, on followers too. A GET in the log reads its key when its entry is applied, not when the request arrives. §5.3',
    (turn, wrong) => {
      const { key, value, rightValue, read } = wrong;
      if (turn !== wrong.turn) return null;
      if (read)
        return `answered ${labCommandText(read)} with ${labValueText(value)}, but by its log the answer is ${labValueText(rightValue)}`;
      return (
        !installsSnapshot(turn) &&
        `put ${keyText(key, value)} into its snapshot, but by its log it has ${keyText(key, rightValue)}`
      );
    },
  ),
];
