/**
 * Builds the error for a log entry that throws when applied, which is always a bug. The entry is in every node's log
 * and fails again on each restart, so the message explains how the operator can save the data.
 */

import { LetoError } from '../../base/index.ts';
import { findCommand } from '../commands/table.ts';

/** Wraps an error thrown while applying an entry. `commandName` is null if the entry has no readable command. */
export function entryFailure(index: number, commandName: string | null, error: unknown): LetoError {
  const code = error instanceof LetoError ? error.code : 'LETO_UNEXPECTED';
  // Not a bug: a newer version wrote the entry, and this error already asks for an upgrade.
  if (code === 'LETO_DATA_FOREIGN') return error as LetoError;
  const command =
    commandName === null
      ? 'no command'
      : (findCommand(commandName)?.internalTo ?? commandName.toUpperCase());
  return new LetoError(
    code,
    `cannot apply the log entry at index ${index} (${command}): ${causeOf(error)}. This is a bug; please report ` +
      'it. If the cluster still has a leader, replace this node. Otherwise stop all nodes, save the earlier state with ' +
      `"leto -backup <file> -raftdir <this node's folder> -before-index ${index}", and restore that file`,
  );
}

/** Summarizes an error. Omits runtime error messages and assertion details, because they may quote user data. */
function causeOf(error: unknown): string {
  if (error instanceof LetoError) return error.message.replace(/ \(.*/s, '');
  if (!(error instanceof Error)) return 'an unknown error';
  const heading = String(error);
  const frames = error.stack?.startsWith(heading) ? error.stack.slice(heading.length) : '';
  const [, name] = /^\s+at (?:new )?([\w$.#]+) \(/m.exec(frames) ?? [];
  return name === undefined ? error.name : `${error.name} in ${name}`;
}
