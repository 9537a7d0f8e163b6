/** Tests our own reader of LevelDB's files, which decides whether LevelDB may open them. */

import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { openDatabase } from '../../../src/node/storage/leveldb/database.ts';
import { readDatabase } from '../../../src/node/storage/leveldb/database-files.ts';
import { maskedChecksum } from '../../../src/node/storage/leveldb/masked-checksum.ts';
import { readTable } from '../../../src/node/storage/leveldb/table-file.ts';
import { WriteAheadLogScan } from '../../../src/node/storage/leveldb/write-ahead-log.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

const damaged = { code: 'LETO_DATA_DAMAGED' };

/** A record of a write-ahead log is a whole write (W), or the first (F), a middle (M) or the last (L) part of one. */
const types = 'WFML';

/** The type X stands for a record with a wrong checksum. */
function record(type: string, text: string): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(7), Buffer.from(text, 'latin1')]);
  bytes.writeUInt16LE(text.length, 4);
  bytes[6] = type === 'X' ? 1 : types.indexOf(type) + 1;
  if (type !== 'X') bytes.writeUInt32LE(maskedChecksum(bytes, 6, bytes.length));
  return bytes;
}

function sequencesOf(length: number): string[] {
  if (length === 0) return [''];
  return sequencesOf(length - 1).flatMap((start) => [...types, 'X'].map((type) => start + type));
}

test('a write-ahead log yields its complete writes, and only its last write may be broken', () => {
  for (const sequence of sequencesOf(4)) {
    const writes: string[] = [];
    const file = Buffer.concat([...sequence].map((type) => record(type, type)));
    const scan = () => new WriteAheadLogScan((write) => writes.push(write)).take(file);
    const [, complete] = /^((?:W|FM*L)*)F?[MLX]*$/.exec(sequence) ?? [];
    if (complete === undefined) assert.throws(scan, damaged, sequence);
    else {
      assert.equal(scan(), 8 * complete.length, sequence);
      assert.deepEqual(writes, complete.match(/W|FM*L/g) ?? [], sequence);
    }
  }
});

/** Returns a log with one write, whose key and value are single characters. */
function logWithPut(sequence: number, key: string, value: string): Buffer {
  const head = Buffer.alloc(12);
  head.writeBigUInt64LE(BigInt(sequence));
  head.writeUInt32LE(1, 8);
  return record('W', `${head.toString('latin1')}\x01\x01${key}\x01${value}`);
}

test('the logs that the MANIFEST still needs are read in the order of their numbers, and the latest value wins', async (t) => {
  const folder = temporaryFolder(t);
  const files = {
    CURRENT: 'MANIFEST-000002\n',
    // The tag 2 precedes the number of the first log.
    'MANIFEST-000002': record('W', '\x02\x05'),
    '000004.log': logWithPut(1, 'c', '1'),
    '000005.log': logWithPut(2, 'b', '2'),
    '999999.log': logWithPut(2 ** 32 - 1, 'a', '3'),
    '1000000.log': Buffer.concat([logWithPut(2 ** 32, 'a', '4'), record('F', 'torn')]),
  };
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
  const { records } = await readDatabase(folder);
  assert.deepEqual(
    records.map((pair) => String(Buffer.concat(pair))),
    ['a4', 'b2'],
  );
});

test('an error about CURRENT or the MANIFEST says what has happened to the file', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'MANIFEST-000002'), '');
  for (const [text, message] of [
    ['MANIFEST-000002\n', /MANIFEST-000002 is damaged: it has lost the list of the files/],
    ['MANIFEST-000003\n', /MANIFEST-000003 is missing, or CURRENT, which names it, is wrong/],
    ['MANIFEST-000002\r\n', /CURRENT is damaged: .*an editor converted it/],
    ['something else\r\n', /CURRENT is damaged: it names no MANIFEST/],
  ] as const) {
    writeFileSync(join(folder, 'CURRENT'), text);
    await assert.rejects(readDatabase(folder), { ...damaged, message });
  }
});

test('a store opens although a power loss has torn the last write to its MANIFEST', async (t) => {
  const folder = temporaryFolder(t);
  await DiskStore.create(folder, 'ours');
  appendFileSync((await readDatabase(folder)).manifestPath, record('X', 'torn'));
  assert.equal((await endWithTest(t, DiskStore.open(folder))).storeId, 'ours');
});

test('a wrong bit in any byte of a table is damage, except in the padding of its footer', async (t) => {
  const folder = temporaryFolder(t);
  const database = await endWithTest(t, openDatabase(folder, { createIfMissing: true }));
  await database.put(Buffer.from('key'), Buffer.from('value'));
  await database.close();
  // LevelDB turns its log into a table when it is opened.
  await database.open();
  const [number] = (await readDatabase(folder)).manifest.tables.keys();
  const table = readFileSync(join(folder, `${String(number).padStart(6, '0')}.ldb`));
  for (const [at, byte] of table.entries()) {
    const read = () =>
      readTable(Buffer.from(table).fill(byte ^ 64, at, at + 1), table.length, () => {});
    if (byte === 0 && at >= table.length - 48) read();
    else assert.throws(read, damaged, `byte ${at}`);
  }
});
