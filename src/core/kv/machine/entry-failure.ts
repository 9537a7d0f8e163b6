/**
 * The error of a node that cannot apply an entry. No entry should fail, so this is a bug. But the entry is in the log
 * of every node and fails again at each start, so the error tells the operator how to save the data.
 */

import { LetoError } from '../../base/index.js';
import { findCommand } from '../commands/table.js';

/**
 * Returns the error to throw for what applying an entry has thrown. `commandName` is null when the entry holds no
 * command that can be read.
 */
export function entryFailure(index: number, commandName: string | null, error: unknown): LetoError {
  const code = error instanceof LetoError ? error.code : 'LETO_UNEXPECTED';
  // A newer version can apply the entry, and the error says so.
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

/** Says what was thrown and where. The host's messages and the details of an assertion may quote users' values. */
function causeOf(error: unknown): string {
  if (error instanceof LetoError) return error.message.replace(/ \(.*/s, '');
  if (!(error instanceof Error)) return 'an unknown error';
  const heading = String(error);
  const frames = error.stack?.startsWith(heading) ? error.stack.slice(heading.length) : '';
  const [, name] = /^\s+at (?:new )?([\w$.#]+) \(/m.exec(frames) ?? [];
  return name === undefined ? error.name : `${error.name} in ${name}`;
}
