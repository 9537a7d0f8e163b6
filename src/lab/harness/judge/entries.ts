/** Compares and formats the lab's log entries. */

import { shortened } from '../../../core/base/index.ts';
import type { LabCommand, LabDisk, LabEntry } from '../cluster/protocol.ts';

const valueShownMax = 40;

function writtenBy(command: LabCommand | null): string | null {
  return command?.op === 'set' ? command.value : null;
}

export function isSameCommand(a: LabCommand | null, b: LabCommand | null): boolean {
  return a?.client === b?.client && a?.key === b?.key && writtenBy(a) === writtenBy(b);
}

export function isSameLabEntry(a: LabEntry | undefined, b: LabEntry | undefined): boolean {
  return a === b || (!!a && !!b && a.term === b.term && isSameCommand(a.command, b.command));
}

/** Returns the length of the common prefix of two logs. */
export function sharedLength(log: readonly LabEntry[], other: readonly LabEntry[]): number {
  const at = log === other ? -1 : log.findIndex((entry, i) => !isSameLabEntry(entry, other[i]));
  return at < 0 ? log.length : at;
}

/** Returns the index of the first entry with this client's command, or 0. Only that copy of a command takes effect. */
export function firstCopyIndex(log: readonly LabEntry[], client: string): number {
  return 1 + log.findIndex(({ command }) => command?.client === client);
}

/** Returns the keys and values after the entries up to `index`. */
export function storeAt(log: readonly LabEntry[], index: number): Map<string, string> {
  const store = new Map<string, string>();
  const applied = new Set<string>();
  for (const { command } of log.slice(0, index)) {
    if (command?.op !== 'set' || applied.has(command.client)) continue;
    applied.add(command.client);
    store.set(command.key, command.value);
  }
  return store;
}

/** Whether the candidate's log is at least as up to date as the voter's (Raft paper 5.4.1). */
export function mayVoteFor(voter: Pick<LabDisk, 'log'>, candidate: Pick<LabDisk, 'log'>): boolean {
  const lead = (candidate.log.at(-1)?.term ?? 0) - (voter.log.at(-1)?.term ?? 0);
  return lead > 0 || (lead === 0 && candidate.log.length >= voter.log.length);
}

/** Formats a key or a value, in quotes if it is empty or has spaces. Null is the value of a key that is not set. */
export function labValueText(value: string | null): string {
  if (value === null) return 'nothing';
  const text = shortened(value, valueShownMax);
  return /^\S+$/.test(value) ? text : `"${text}"`;
}

/** Formats a command, such as `SET x 1`. */
export function labCommandText(command: LabCommand | null): string {
  if (!command) return 'no-op';
  const key = labValueText(command.key);
  return command.op === 'set' ? `SET ${key} ${labValueText(command.value)}` : `GET ${key}`;
}
