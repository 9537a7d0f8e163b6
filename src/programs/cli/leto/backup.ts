/** Implements `leto -backup`, and the step of `leto -restore` that creates the node's data. */

import { randomUUID } from 'node:crypto';
import { checkLoginKept, loginChoiceOf } from '../../../core/control/index.ts';
import { tools } from '../../../node/client/index.ts';
import { backupFolder, toTlsDialOptions, writeBackup } from '../../../node/runtime/index.ts';
import { version } from '../own-files.ts';
import { backupMember } from '../shell/backup-member.ts';
import { backupText, restoredText } from '../shell/backup-text.ts';
import { print } from '../shell/output.ts';
import { restoreFile } from '../shell/restore-file.ts';
import { withRespPort } from './join.ts';
import { type BackupPlan, initialMembers, type LetoPlan } from './plan.ts';
import { restoredClusterId } from './static-members.ts';

/** @throws {LetoError} whatever `writeBackup`, `backupMember` and `backupFolder` throw */
export async function backUp(plan: BackupPlan): Promise<void> {
  const { file, folder, beforeIndex } = plan;
  const member = plan.member && (await withRespPort(plan.member));
  const source = { takenAt: new Date().toISOString(), writtenBy: version };
  const { header, bytes } = await writeBackup(file, { replaces: false }, (writer) =>
    member
      ? backupMember(
          { ...member, tls: member.tls && toTlsDialOptions(member.tls) },
          writer,
          version,
          tools.letoBackup,
        )
      : backupFolder(folder, writer, source, beforeIndex),
  );
  print(backupText(file, header, bytes));
}

/**
 * Creates a node's data from a backup, as a new cluster's only member or as one member of --cluster. The cluster id is
 * new, so that nodes of the old cluster do not mistake this node for a peer. Returns a summary to print.
 * @throws {LetoError} whatever `restoreBackup` throws; LETO_BAD_OPTION if the node `runsNext`, and would then be refused
 */
export async function restore(
  plan: LetoPlan,
  file: string,
  { runsNext = false } = {},
): Promise<string> {
  const { folder, id: nodeId, cluster } = plan;
  const content = await restoreFile(file, ({ takenAt, login = null }) => {
    if (runsNext) checkLoginKept(file, login, loginChoiceOf(plan.protection, '-'));
    const clusterId = cluster ? restoredClusterId(cluster, takenAt) : randomUUID();
    return [{ folder, nodeId, clusterId, ...initialMembers(plan) }];
  });
  return restoredText(file, folder, content);
}
