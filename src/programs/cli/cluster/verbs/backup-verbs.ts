/** The subcommands `backup` and `restore`. */

import type { Command } from 'commander';
import { nodesMax } from '../../../../core/control/index.js';
import { createClusterData } from '../../../../engines/cluster/index.js';
import { tools } from '../../../../node/client/index.js';
import { version } from '../../own-files.js';
import { backupMember } from '../../shell/backup-member.js';
import { backupText, restoredText } from '../../shell/backup-text.js';
import { print, printJson } from '../../shell/output.js';
import { exitAtSignals } from '../../shell/process-shutdown.js';
import { restoreFile } from '../../shell/restore-file.js';
import { readWhole } from '../option-values.js';
import { type AccessFlags, addAccessOptions, findNodeAccess } from './node-access.js';
import { type GlobalOptions, globalOptionsOf } from './verb.js';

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
  const { writeBackup } = await import('../../../../node/runtime/index.js');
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
