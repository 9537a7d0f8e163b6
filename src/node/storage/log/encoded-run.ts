/**
 * Encodes and decodes runs. A run is a group of consecutive log entries that are encoded together. Each log record
 * (log-record.ts) holds any number of runs.
 */

import type { ByteString } from '../../../core/base/index.ts';
import {
  defaultRaftOptions,
  type Entry,
  entryBytes,
  type LogIndex,
  type Term,
} from '../../../core/raft/index.ts';
import { ByteReader, type ByteWriter, readEntryRun, writeEntryRun } from '../../codec/index.ts';

/**
 * The size limit of a run, a group of log entries encoded together; a larger entry gets a run to itself. It equals the
 * AppendEntries limit, so that the disk write and the message can share one encoding.
 */
const runBytesMax = defaultRaftOptions.appendBytesMax;

/** Consecutive log entries, encoded and ready to be written. */
export interface EncodedRun {
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly bytes: ByteString;
}

/** Splits entries into as few groups (runs) as the size limit allows, and encodes each group. */
export function encodeRuns(writer: ByteWriter, entries: readonly Entry[]): EncodedRun[] {
  const runs: EncodedRun[] = [];
  for (let from = 0; from < entries.length;) {
    const to = endOfRun(entries, from);
    runs.push(encodeRun(writer, entries.slice(from, to)));
    from = to;
  }
  return runs;
}

function endOfRun(entries: readonly Entry[], from: number): number {
  let bytes = entryBytes(entries[from] as Entry);
  let to = from + 1;
  for (; to < entries.length; to += 1) {
    bytes += entryBytes(entries[to] as Entry);
    if (bytes > runBytesMax) break;
  }
  return to;
}

function encodeRun(writer: ByteWriter, entries: readonly Entry[]): EncodedRun {
  writeEntryRun(writer, entries);
  const first = entries[0] as Entry;
  const last = entries.at(-1) as Entry;
  return {
    firstIndex: first.index,
    lastIndex: last.index,
    lastTerm: last.term,
    bytes: writer.takeString(),
  };
}

/**
 * Decodes log entries from the concatenated output of `encodeRuns`.
 * @throws {LetoError} LETO_DATA_DAMAGED
 */
export function decodeRuns(runs: ByteString | Uint8Array): Entry[] {
  const entries: Entry[] = [];
  const reader = new ByteReader(runs);
  while (!reader.isAtEnd) for (const entry of readEntryRun(reader)) entries.push(entry);
  return entries;
}
