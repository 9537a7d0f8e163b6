/**
 * Tests that a backup is verified, that it can stop before a given entry, and the error for an
 * entry that cannot be applied.
 */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { crc32cOfString, LetoError } from '../../../src/core/base/index.ts';
import {
  type CommandSpec,
  CommandSplitter,
  encodeCommand,
  encodePart,
  entryFailure,
  findCommand,
} from '../../../src/core/kv/index.ts';
import { encodeConfiguration } from '../../../src/core/raft/configuration.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import {
  backupFolder,
  clusterIdIn,
  describeData,
  holdsNodeData,
  nodeIdIn,
  restoreBackup,
  writeBackup,
} from '../../../src/node/runtime/index.ts';
import { parseFlags } from '../../../src/programs/cli/leto/flags.ts';
import { checkBeforeIndex, planBackup } from '../../../src/programs/cli/leto/plan.ts';
import { plain } from '../../core/kv/transcript.ts';
import { newMachine } from '../../helpers/machines.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  dataOptions,
  entries,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from '../storage/fixtures.ts';

const source = { takenAt: '2026-01-02T03:04:05.000Z', writtenBy: '9.0.0' };
const emptySnapshot = newMachine().beginSnapshot().take(1024).data;

const specOf = (name: string) => findCommand(name) as CommandSpec;
const entryOf = (name: string, ...args: string[]) =>
  encodeCommand({ spec: specOf(name), args }, plain);

/** Writes a snapshot at index 2, and these entries from index 3 on. */
async function writeData(t: TestContext, data: readonly string[], snapshot = emptySnapshot) {
  const folder = join(temporaryFolder(t), 'n1');
  const log = entries(1, data.length + 2, 1).map((entry, at) => ({
    ...entry,
    kind: 'command' as const,
    data: data[at - 2] ?? 'covered',
  }));
  const writes = [
    logWrite(hardState(1), log),
    ...snapshotWrites(point(2, 1), [snapshot], point(1, 1)),
  ];
  await withData(dataOptions(folder), async ({ store }) => {
    for (const write of writes) await store.persist(write);
  });
  return folder;
}

async function backUp(t: TestContext, folder: string, beforeIndex?: number) {
  const file = join(temporaryFolder(t), 'backup');
  await writeBackup(file, { replaces: false }, (writer) =>
    backupFolder(folder, writer, source, beforeIndex),
  );
  const { index, keys } = await restoreBackup(file, () => []);
  return { index, keys };
}

const badBackups = {
  'is not a valid snapshot': {
    data: '\x01x',
    checksum: crc32cOfString('\x01x', 0),
    reason: /a number is invalid/,
  },
  'has a wrong checksum': {
    data: emptySnapshot,
    checksum: 1,
    reason: /the file is damaged: the checksum/,
  },
  'has a newer format version': {
    data: '\x0299',
    checksum: crc32cOfString('\x0299', 0),
    reason: /own version of leto$/,
  },
};
for (const [title, { reason, ...chunk }] of Object.entries(badBackups))
  test(`if a new backup ${title}, it is rejected and the existing backup file is unchanged`, async (t) => {
    const folder = temporaryFolder(t);
    const file = join(folder, 'monday');
    writeFileSync(file, 'good');
    const written = writeBackup(file, { replaces: true }, async (writer) => {
      const header = { ...point(1, 1), ...source };
      await writer.begin(header);
      await writer.add({ ...chunk, isLast: true });
      return header;
    });
    await assert.rejects(written, /monday was not written, because the backup does not restore/);
    await assert.rejects(written, reason);
    assert.deepEqual([readdirSync(folder), readFileSync(file, 'utf8')], [['monday'], 'good']);
  });

test('verifying a data folder rejects a truncated snapshot even though its checksum is valid', async (t) => {
  const folder = await writeData(t, [], emptySnapshot.slice(0, -1));
  await assert.rejects(describeData('n1', folder), {
    code: 'LETO_DATA_DAMAGED',
    message: /n1.* is damaged: the snapshot of the keys is damaged: it ends too early/,
  });
});

test('if applying a log entry throws, a backup can still recover the data from before that entry', async (t) => {
  t.mock.method(specOf('append'), 'run', () => BigInt('secret'));
  const folder = await writeData(t, [
    entryOf('set', 'a', '1'),
    entryOf('append', 'b', 'secret'),
    entryOf('set', 'c', '1'),
  ]);
  const message =
    /^cannot apply the log entry at index 4 \(APPEND\): SyntaxError in BigInt\. .* -before-index 4"/;
  await assert.rejects(describeData('n1', folder), { code: 'LETO_UNEXPECTED', message });
  await assert.rejects(backUp(t, folder), { message });
  await assert.rejects(backUp(t, folder, 5), { message });
  assert.deepEqual(await backUp(t, folder, 4), { index: 3, keys: 1 });
  assert.deepEqual(await backUp(t, folder, 3), { index: 2, keys: 0 });
});

test('a backup can recover the data that precedes a crashing command, even if that command spans several log entries', async (t) => {
  t.mock.method(specOf('append'), 'run', () => BigInt('secret'));
  const splitter = new CommandSplitter([entryOf('append', 'b', 'x'.repeat(30))], 30);
  const folder = await writeData(
    t,
    [0, 1].map(() => encodePart(splitter.take(0))),
  );
  await assert.rejects(describeData('n1', folder), /at index 4 \(APPEND\)/);
  assert.deepEqual(await backUp(t, folder, 4), { index: 3, keys: 0 });
});

test('a backup is rejected if its requested cut-off index is inside the snapshot or beyond the end of the log', async (t) => {
  const folder = await writeData(t, [entryOf('set', 'a', '1')]);
  const refusal = (reason: string) => ({
    code: 'LETO_BAD_OPTION',
    message: new RegExp(`: ${reason}; choose an index from 3 to 4, or another node$`),
  });
  await assert.rejects(
    backUp(t, folder, 2),
    refusal('its snapshot covers all entries up to index 2'),
  );
  await assert.rejects(backUp(t, folder, 5), refusal('its log ends at index 3'));
  assert.deepEqual(await backUp(t, folder, 4), { index: 3, keys: 1 });
});

test('-before-index, which cuts a backup off at a log index, requires an offline backup and a positive integer', () => {
  const flagsOf = (line: string) => parseFlags(line.split(' ')) ?? assert.fail();
  for (const others of ['-verify', '-id a', '-backup b -join :1', '-restore b'])
    assert.throws(() => checkBeforeIndex(flagsOf(`-before-index 4 ${others}`)), /needs -backup/);
  for (const text of ['0', '-1', '1.5', '1e3', 'x', '9'.repeat(20)])
    assert.throws(() => planBackup(flagsOf(`-before-index ${text}`), 'b'), /give the index/);
});

test('when applying a log entry throws, the reported error names the index and command but leaks no stored values', () => {
  const thrown = [
    new RangeError('secret\n    at secret (secret)'),
    new LetoError('LETO_ASSERTION', 'a key is missing (secret)'),
    { reply: 'secret' },
    'secret',
  ];
  for (const error of thrown) {
    const { message } = entryFailure(7, 'transaction', error);
    assert.match(message, /at index 7 \(EXEC\): \w/);
    assert.doesNotMatch(message, /secret|object/);
  }
});

test('verifying a data folder describes its owner, vote, snapshot, log and latest members', async (t) => {
  const folder = await writeData(t, [entryOf('set', 'a', '1')]);
  const changes = entries(4, 3, 6).map((entry) => {
    const members = { voters: [nodeId('n1')], learners: [nodeId(`n${entry.index}`)] };
    return {
      ...entry,
      kind: 'configuration' as const,
      data: encodeConfiguration({
        ...members,
        addresses: { n1: 'a:1', [`n${entry.index}`]: 'b:2' },
      }),
    };
  });
  await withData(dataOptions(folder), async ({ store }) => {
    await store.persist(logWrite(hardState(6), changes));
    // A new leader overwrites the last change.
    await store.persist(
      logWrite(
        hardState(7, 'n3'),
        entries(6, 1, 7).map((entry) => ({ ...entry, kind: 'noop', data: '' })),
      ),
    );
  });
  assert.deepEqual(await describeData('n1', folder), [
    `n1 of cluster c1, in ${folder}`,
    'format version 2, 3 writes',
    'term 7, voted for n3',
    `snapshot at index 2 of term 1, ${emptySnapshot.length} bytes in 1 chunks`,
    'log from 2 to 6, in 3 runs',
    'voters: n1 at a:1',
    'learners: n5 at b:2',
    'ok',
  ]);
  await assert.rejects(describeData('n2', folder), {
    code: 'LETO_DATA_FOREIGN',
    message: /holds data of n1, not of n2/,
  });
});

test('the folder of a node that has written nothing has an owner, but nothing to back up', async (t) => {
  const folder = temporaryFolder(t);
  const owner = async () => [
    holdsNodeData(folder),
    await clusterIdIn(folder),
    await nodeIdIn(folder),
  ];
  assert.deepEqual(await owner(), [false, null, null]);
  await withData(dataOptions(folder), async () => {});
  assert.deepEqual(await owner(), [true, 'c1', 'n1']);
  assert.match(
    (await describeData('n1', folder)).join('\n'),
    /term 0, no vote\n.*\nlog is empty, in 0 runs\nvoters: n1, n2, n3\nok$/,
  );
  await assert.rejects(backUp(t, folder), { code: 'LETO_NODE_STATE' });
  await assert.rejects(backUp(t, folder, 1), /its log ends at index 0; choose another node$/);
});

test('a backup of many chunks restores a folder with the given members, which can be backed up again', async (t) => {
  const folder = await writeData(
    t,
    [...'abc'].map((key) => entryOf('setrange', key, '700000', 'x')),
  );
  const file = `${folder}.backup`;
  const { bytes } = await writeBackup(file, { replaces: false }, async (writer) => {
    // A backup starts over when the snapshot that it reads is replaced.
    await writer.begin({ ...point(1, 1), ...source });
    await writer.add({ data: 'x'.repeat(2_200_000), checksum: 0, isLast: false });
    return backupFolder(folder, writer, source);
  });
  assert.equal(bytes, readFileSync(file).length);
  const restored = dataOptions(`${folder}-restored`, { voters: ['n1'], addresses: { n1: 'a:1' } });
  await restoreBackup(file, () => [restored]);
  assert.ok((await describeData('n1', restored.folder)).includes('voters: n1 at a:1'));
  assert.deepEqual(await backUp(t, restored.folder), { index: 5, keys: 3 });
});
