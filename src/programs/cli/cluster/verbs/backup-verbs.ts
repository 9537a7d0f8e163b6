/** The subcommands `backup` and `restore`. */

import type { Command } from 'commander';
import { nodesMax } from '../../../../core/control/index.ts';
import { createClusterData } from '../../../../engines/cluster/index.ts';
import { tools } from '../../../../node/client/index.ts';
import { version } from '../../own-files.ts';
import { backupMember } from '../../shell/backup-member.ts';
import { backupText, restoredText } from '../../shell/backup-text.ts';
import { print, printJson } from '../../shell/output.ts';
import { exitAtSignals } from '../../shell/process-shutdown.ts';
import { restoreFile } from '../../shell/restore-file.ts';
import { readWhole } from '../option-values.ts';
import { type AccessFlags, addAccessOptions, findNodeAccess } from './node-access.ts';
import { type GlobalOptions, globalOptionsOf } from './verb.ts';

interface BackupFlags extends AccessFlags {
  readonly node?: string;
  readonly force?: boolean;
}

interface RestoreFlags {
  readonly dataDir: string;
  readonly nodes: number;
}

export function defineBackup(verb: Command): void {
  verb
    .argument('<file>', 'the file to write')
    .option('--node <node>', 'the node to ask (default: the leader)');
  addAccessOptions(verb)
    .option('--force', 'replace the file if it exists')
    .action((file: string, flags: BackupFlags) => backup(file, flags, globalOptionsOf(verb)));
}

export function defineRestore(verb: Command): void {
  verb
    .argument('<file>', 'a backup')
    .requiredOption('--data-dir <dir>', 'a new or empty folder, for `up --data-dir`')
    .option('-n, --nodes <count>', 'number of nodes, 1 to 9', readWhole(1, nodesMax), 3)
    .action((file: string, flags: RestoreFlags) => restore(file, flags, globalOptionsOf(verb)));
}

/** @throws {LetoError} LETO_NO_SUCH_CLUSTER, LETO_NO_SUCH_NODE; the errors of `writeBackup` and `backupMember` */
async function backup(
  file: string,
  { node = 'leader', force: replaces = false, ...flags }: BackupFlags,
  { name, json }: GlobalOptions,
): Promise<void> {
  const { writeBackup } = await import('../../../../node/runtime/index.ts');
  const access = await findNodeAccess(name, node, flags, {
    verb: 'backup',
    capability: 'snapshot',
  });
  exitAtSignals();
  const { header, bytes } = await writeBackup(file, { replaces }, (writer) =>
    backupMember(access, writer, version, tools.backup),
  );
  if (json) printJson({ file, ...header, bytes });
  else print(backupText(file, header, bytes));
}

/** @throws {LetoError} whatever `createClusterData` and `restoreBackup` throw */
async function restore(
  file: string,
  { dataDir, nodes }: RestoreFlags,
  { json }: GlobalOptions,
): Promise<void> {
  const content = await createClusterData({ dataDir, nodes }, (clusterId, created) => {
    const voters = created.map(({ nodeId }) => nodeId);
    return restoreFile(file, () => created.map((node) => ({ ...node, clusterId, voters })));
  });
  if (json) printJson({ file, dataDir, nodes, ...content });
  else print(restoredText(file, dataDir, content));
}
