/** Tests the offline check of a data folder, and that it changes nothing. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { isWindows } from '../../../src/node/platform/system.js';
import { DataFolder } from '../../../src/node/storage/data-folder.js';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.js';
import { temporaryFolder } from '../../helpers/resources.js';
import {
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  point,
  replaceFields,
  segmentIn,
  snapshotWrites,
} from './fixtures.js';
import { writtenOnce } from './written-once.js';

/**
 * Writes a snapshot at index 4 and log entries 3 to 12. The store is reopened midway, so LevelDB has both table files
 * and a write-ahead log.
 */
async function writeData(t: TestContext): Promise<string> {
  const folder = join(temporaryFolder(t), 'n1');
  const pad = 'x'.repeat(1000);
  const first = await DataFolder.open(dataOptions(folder));
  await first.store.persist(logWrite(hardState(2, 'n3'), entries(1, 9, 1, pad)));
  for (const write of snapshotWrites(point(4, 1), ['a', 'b'], point(2, 1))) {
    await first.store.persist(write);
  }
  await first.close();
  const second = await DataFolder.open(dataOptions(folder));
  await second.store.persist(logWrite(null, entries(10, 3, 2, pad)));
  await second.close();
  return folder;
}

const copyOfData = writtenOnce(writeData);

test('verifyFolder describes valid data without changing any file', async (t) => {
  const folder = await copyOfData(t);
  const before = fileListing(folder);
  const { identity, configuration, ...data } = await verifyFolder(folder);
  assert.deepEqual(fileListing(folder), before);
  assert.equal(identity.nodeId, dataOptions(folder).nodeId);
  assert.deepEqual(data.hardState, hardState(2, 'n3'));
  assert.equal(data.snapshot.lastIncluded.index, 4);
  assert.deepEqual([data.base.index, data.lastIndex, data.runCount], [2, 12, 2]);
  assert.deepEqual(configuration, data.snapshot.lastIncluded.configuration);
});

const damages: readonly [what: string, damage: (folder: string) => void, message: RegExp][] = [
  ['without node.json', (folder) => rmSync(join(folder, 'node.json')), /node\.json is damaged/],
  [
    'without its database',
    (folder) => rmSync(join(folder, 'raft-log'), { recursive: true }),
    /n1 is damaged: its database raft-log is missing/,
  ],
  [
    'with a wrong byte in a LevelDB table',
    (folder) => flip(folder, '.ldb'),
    /\.ldb is damaged: .*checksum/,
  ],
  [
    'with a truncated LevelDB table',
    (folder) => truncateSync(fileOf(folder, '.ldb'), 100),
    /\.ldb is damaged: it is cut short to 100 of/,
  ],
  [
    'whose database holds fewer writes than node.json records',
    (folder) => replaceFields(join(folder, 'node.json'), { writes: 1000 }),
    /^\S+raft-log is damaged: it holds only \d+ of its 1000 writes: .*; this node stays down/,
  ],
  [
    'with a missing LevelDB table',
    (folder) => rmSync(fileOf(folder, '.ldb')),
    /raft-log is damaged: /,
  ],
  [
    'with a missing segment',
    (folder) => rmSync(segmentIn(folder, 1)),
    /raft-log is damaged: segments.00000001\.segment is missing/,
  ],
];

for (const [what, damage, message] of damages) {
  test(`a data folder ${what} fails verification and is left unchanged`, async (t) => {
    const folder = await copyOfData(t);
    damage(folder);
    const before = fileListing(folder);
    await assert.rejects(verifyFolder(folder), { code: 'LETO_DATA_DAMAGED', message });
    assert.deepEqual(fileListing(folder), before);
  });
}

test('verifyFolder rejects a folder that holds no node data, and leaves no temporary files', async (t) => {
  const message = /^there is no data in .*; pass the -raftdir of a node$/;
  const variable = isWindows ? 'TEMP' : 'TMPDIR';
  const before = process.env[variable] ?? tmpdir();
  t.after(() => {
    process.env[variable] = before;
  });
  const folder = temporaryFolder(t);
  process.env[variable] = temporaryFolder(t);
  await assert.rejects(verifyFolder(folder), { code: 'LETO_NODE_STATE', message });
  assert.deepEqual(readdirSync(tmpdir()), []);
});

function fileOf(folder: string, ending: string): string {
  const name = readdirSync(join(folder, 'raft-log')).find((each) => each.endsWith(ending));
  assert.ok(name, `no ${ending}`);
  return join(folder, 'raft-log', name);
}

function flip(folder: string, ending: string): void {
  const path = fileOf(folder, ending);
  const bytes = readFileSync(path);
  bytes[10] = (bytes[10] as number) ^ 1;
  writeFileSync(path, bytes);
}
