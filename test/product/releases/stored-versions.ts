/** The format versions found in stored data, and the latest ones that the current build reads. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { encodeNumber, LetoError } from '../../../src/core/base/index.ts';
import { StateMachineRestorer } from '../../../src/core/kv/index.ts';
import { beforeLog, noTerm } from '../../../src/core/raft/index.ts';
import { encodeHeader } from '../../../src/node/storage/backup/backup-format.ts';
import { visitState } from '../../../src/node/storage/index.ts';
import { formatVersion } from '../../../src/node/storage/leveldb/format-version.ts';
import { clockMarkName } from '../../../src/node/storage/log/clock-mark-file.ts';
import { markName } from '../../../src/node/storage/log/synced-mark.ts';
import { loginRecordName } from '../../../src/node/storage/login-record.ts';
import { newMachine } from '../../helpers/machines.ts';
import { backupName } from './data-fixture.ts';

/** Returns the data folders of all nodes below `folder`. */
export function nodeFolders(folder: string): string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return paths
    .filter((path) => path.endsWith('node.json'))
    .map((path) => join(folder, dirname(path)));
}

/**
 * Returns the storage formats and versions found in `folder`, as in `snapshot 4`. Of the log entries, only those that a
 * node applies at startup are inspected.
 */
export async function versionsIn(folder: string): Promise<Set<string>> {
  const found = new Set<string>();
  const backup = join(folder, backupName);
  if (existsSync(backup)) found.add(`backup ${versionInLine(readFileSync(backup, 'latin1'))}`);
  for (const node of nodeFolders(folder)) {
    found.add(`node data ${versionInLine(readFileSync(join(node, 'node.json'), 'latin1'))}`);
    if (readdirSync(join(node, 'raft-log')).some((name) => name.endsWith('.chunks'))) {
      found.add('chunk file 1');
    }
    if (existsSync(join(node, 'raft-log', markName))) found.add('synced mark 1');
    if (existsSync(join(node, 'raft-log', clockMarkName))) found.add('clock mark 1');
    const login = join(node, 'raft-log', loginRecordName);
    if (existsSync(login))
      found.add(`login record ${versionInLine(readFileSync(login, 'latin1'))}`);
    let isFirst = true;
    await visitState(node, {
      takeChunk: (data) => {
        if (isFirst) found.add(`snapshot ${data.slice(1, 1 + data.charCodeAt(0))}`);
        isFirst = false;
      },
      takeEntry: ({ kind, data }) => {
        if (kind === 'command') found.add(`entry ${data.charCodeAt(0)}`);
      },
    });
  }
  return found;
}

function versionInLine(text: string): number {
  return JSON.parse(text.slice(0, text.indexOf('\n'))).formatVersion;
}

const neverReleased = ['entry 8', 'snapshot 11'];

/**
 * Returns every storage format version that this build reads, as in `snapshot 4`. The latest versions of entries and
 * snapshots are found by trying each number, so that a new one cannot be forgotten here.
 */
export function knownVersions(): string[] {
  const header = encodeHeader({
    index: beforeLog,
    term: noTerm,
    takenAt: '',
    writtenBy: '',
    login: 'password',
  });
  const latest = {
    'node data': formatVersion,
    'chunk file': 1,
    'synced mark': 1,
    'clock mark': 1,
    'login record': 1,
    backup: versionInLine(header),
    entry: latestReadBy((version) => newMachine().apply(String.fromCharCode(version))),
    snapshot: latestReadBy((version) =>
      new StateMachineRestorer().take(`${encodeNumber(`${version}`.length)}${version}`),
    ),
  };
  return Object.entries(latest)
    .flatMap(([format, count]) => Array.from({ length: count }, (_, at) => `${format} ${at + 1}`))
    .filter((version) => !neverReleased.includes(version));
}

/**
 * Returns the latest format version that `read` accepts. `read` gets a version number with no data after it, so all
 * errors except the one for a newer version are expected and ignored.
 */
function latestReadBy(read: (version: number) => unknown): number {
  for (let version = 1; version <= 0xff; version += 1) {
    try {
      read(version);
    } catch (error) {
      if (error instanceof LetoError && error.code === 'LETO_DATA_FOREIGN') return version - 1;
    }
  }
  throw new Error('no version is reported as newer');
}
