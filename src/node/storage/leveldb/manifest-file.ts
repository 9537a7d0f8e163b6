/**
 * Reads LevelDB's MANIFEST by its documented format. It has the form of a write-ahead log, and each of its writes
 * changes the set of files that make up the database.
 */

import type { ByteString } from '../../../core/base/index.ts';
import { ByteReader, damaged } from '../../codec/index.ts';
import { WriteAheadLogScan } from './write-ahead-log.ts';

export interface Manifest {
  /** Write-ahead logs with this number or higher hold the writes that are not in a table yet. */
  readonly logNumber: number;
  /** The size in bytes of each LevelDB table file, by file number. */
  readonly tables: ReadonlyMap<number, number>;
  /** The offset at which the MANIFEST's last complete record ends. Anything after it was torn by a crash. */
  readonly wholeBytes: number;
}

/** Each MANIFEST write (a VersionEdit) is a sequence of fields, each preceded by one of these tags. */
const tags = {
  comparator: 1,
  logNumber: 2,
  nextFileNumber: 3,
  lastSequence: 4,
  compactPointer: 5,
  deletedTable: 6,
  newTable: 7,
  previousLogNumber: 9,
} as const;

interface Files {
  logNumber: number | null;
  readonly tables: Map<number, number>;
}

/** @throws {LetoError} LETO_DATA_DAMAGED */
export function readManifest(file: Buffer): Manifest {
  const files: Files = { logNumber: null, tables: new Map() };
  const wholeBytes = new WriteAheadLogScan((write) => takeWrite(files, write)).take(file);
  const { logNumber, tables } = files;
  if (logNumber === null) throw damaged('it has lost the list of the files of the database');
  return { logNumber, tables, wholeBytes };
}

function takeWrite(files: Files, write: ByteString): void {
  const reader = new ByteReader(write);
  while (!reader.isAtEnd) {
    const tag = reader.varint();
    if (tag === tags.comparator) {
      reader.bytes();
      continue;
    }
    // All fields but the comparator start with a varint. For an added or deleted table, it is the LevelDB level.
    const number = reader.varint();
    switch (tag) {
      case tags.logNumber:
        files.logNumber = number;
        break;
      case tags.compactPointer:
        reader.bytes();
        break;
      case tags.deletedTable:
        files.tables.delete(reader.varint());
        break;
      case tags.newTable:
        files.tables.set(reader.varint(), reader.varint());
        // Skip the table's smallest and largest key.
        reader.bytes();
        reader.bytes();
        break;
      case tags.nextFileNumber:
      case tags.lastSequence:
      case tags.previousLogNumber:
        break;
      default:
        throw damaged('it holds an unknown field');
    }
  }
}
