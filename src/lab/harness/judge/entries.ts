/** Compares and formats the lab's log entries. */

import { shortened } from '../../../core/base/index.js';
import type { LabCommand, LabEntry } from '../cluster/protocol.js';

const commandShownMax = 60;

function writtenBy(command: LabCommand | null): string | null {
  return command?.op === 'set' ? command.value : null;
}

export function isSameCommand(a: LabCommand | null, b: LabCommand | null): boolean {
  return a?.client === b?.client && a?.key === b?.key && writtenBy(a) === writtenBy(b);
}

export function isSameLabEntry(a: LabEntry | undefined, b: LabEntry | undefined): boolean {
  if (a === b) return true;
  return (
    a !== undefined && b !== undefined && a.term === b.term && isSameCommand(a.command, b.command)
  );
}

/** Formats a command, such as `SET x 1`. */
export function labCommandText(command: LabCommand | null): string {
  if (!command) return 'no-op';
  const text = command.op === 'set' ? `SET ${command.key} ${command.value}` : `GET ${command.key}`;
  return shortened(text, commandShownMax);
}
