/** Writes a database as version 0.1.0 did, which kept the log in LevelDB, for the tests of upgrades. */

import { cpSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { crc32c } from '../../../src/core/base/crc.ts';
import type { Entry } from '../../../src/core/raft/index.ts';
import { writeConfiguration } from '../../../src/node/codec/configuration.ts';
import { ByteWriter, writeText } from '../../../src/node/codec/index.ts';
import {
  type BatchOperation,
  metaKey,
  openDatabase,
} from '../../../src/node/storage/leveldb/database.ts';
import { encodeRuns } from '../../../src/node/storage/log/encoded-run.ts';

const folder = new URL('version-0.1.0', import.meta.url);

/** Copies a data folder that version 0.1.0 itself has written. */
export function copyVersion1Folder(target: string): void {
  cpSync(fileURLToPath(folder), target, { recursive: true });
}

/** Fields of the database's metadata record that a test may override so that they contradict the log. */
export interface Version1Claims {
  readonly currentTerm?: number;
  readonly lastIndex?: number;
}

/** Creates a database that holds these batches of entries, with a matching meta record. */
export async function writeVersion1Database(
  location: string,
  runs: readonly (readonly Entry[])[],
  { currentTerm = 9, lastIndex }: Version1Claims = {},
): Promise<void> {
  const writer = new ByteWriter();
  const operations: BatchOperation[] = [];
  let checksum = 0;
  let last = 0;
  for (const { firstIndex, lastIndex, bytes: encoded } of runs.flatMap((run) =>
    encodeRuns(writer, run),
  )) {
    const bytes = Buffer.from(encoded, 'latin1');
    checksum = crc32c(bytes, 0, bytes.length, checksum);
    const trailer = Buffer.alloc(4);
    trailer.writeUInt32LE(checksum);
    const key = Buffer.alloc(17, 1);
    key.writeBigUInt64BE(BigInt(firstIndex), 1);
    key.writeBigUInt64BE(BigInt(lastIndex), 9);
    operations.push({ type: 'put', key, value: Buffer.concat([bytes, trailer]) });
    last = lastIndex;
  }
  const value = encodeVersion1Meta(writer, currentTerm, lastIndex ?? last, checksum);
  operations.push({ type: 'put', key: metaKey, value });
  const database = await openDatabase(location, { createIfMissing: true });
  await database.batch(operations, { sync: true });
  await database.close();
}

function encodeVersion1Meta(
  writer: ByteWriter,
  currentTerm: number,
  lastIndex: number,
  logChecksum: number,
): Uint8Array {
  const writeEmptyBase = (): void => {
    writer.varint(0);
    writer.varint(0);
    writeConfiguration(writer, { voters: [], learners: [] });
  };
  writer.uint8(1);
  writeText(writer, 'store');
  writer.varint(7);
  writer.varint(currentTerm);
  writeText(writer, 'n2');
  writeEmptyBase();
  writer.uint8(0);
  writer.varint(0);
  writer.varint(0);
  writer.uint32(0);
  writeEmptyBase();
  writer.uint32(0);
  writer.varint(lastIndex);
  writer.uint32(logChecksum);
  writer.uint32(crc32c(writer.peek()));
  return writer.take();
}
