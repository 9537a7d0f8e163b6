/** The messages that `leto` and `leto-cluster` print after taking or restoring a backup. */

import type { BackupContent, BackupHeader } from '../../../node/runtime/index.ts';

export function backupText(file: string, { index, term }: BackupHeader, bytes: number): string {
  return `wrote ${file}: the state at index ${index} of term ${term}, ${bytes} bytes`;
}

export function restoredText(file: string, folder: string, content: BackupContent): string {
  const { keys, index, term, takenAt } = content;
  const count = `${keys} ${keys === 1 ? 'key' : 'keys'}`;
  return `restored ${count} from ${file} to ${folder}: the state at index ${index} of term ${term}, taken at ${takenAt}`;
}
