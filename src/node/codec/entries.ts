/** The binary form of log entries, the same on the disk and on the wire. */

import { type ByteString, encodeNumber } from '../../core/base/index.ts';
import type { Entry, EntryKind, LogIndex, Term } from '../../core/raft/index.ts';
import { type ByteReader, damaged } from './byte-reader.ts';
import type { ByteWriter } from './byte-writer.ts';
import { RecentRuns } from './recent-runs.ts';

/** An entry's kind is encoded as its index in this array, so never reorder it; add new kinds at the end. */
const kinds: readonly EntryKind[] = ['noop', 'command', 'configuration'];

/** A cache of encoded entries, shared by the storage and all peer connections of this thread's node. */
const recentRuns = new RecentRuns();

/** Writes entries with consecutive indexes: their count, the first index, and each entry. */
export function writeEntryRun(writer: ByteWriter, entries: readonly Entry[]): void {
  writer.varint(entries.length);
  const first = entries[0];
  if (!first) return;
  writer.varint(first.index);
  for (let at = 0; at < entries.length;) {
    const run =
      recentRuns.find(entries, at) ?? recentRuns.add(entries, at, encodeFrom(entries, at));
    writer.encoded(run.bytes);
    at += run.count;
  }
}

/** Encodes the term, the kind, the length and the data of each entry. */
function encodeFrom(entries: readonly Entry[], from: number): ByteString {
  const pieces: ByteString[] = [];
  let previous: Entry | null = null;
  let termAndKind = '';
  for (let at = from; at < entries.length; at += 1) {
    const entry = entries[at] as Entry;
    if (entry.term !== previous?.term || entry.kind !== previous.kind)
      termAndKind = encodeNumber(entry.term) + encodeNumber(kinds.indexOf(entry.kind));
    pieces.push(termAndKind, encodeNumber(entry.data.length), entry.data);
    previous = entry;
  }
  return pieces.join('');
}

/**
 * Reads what `writeEntryRun` wrote. Each entry's data is a slice that keeps the reader's whole input in memory, so copy
 * any part that must outlive the log entry.
 * @throws {LetoError} LETO_DATA_DAMAGED
 */
export function readEntryRun(reader: ByteReader): Entry[] {
  const count = reader.varint();
  if (count === 0) return [];
  const firstIndex = reader.varint();
  const from = reader.at;
  const entries: Entry[] = [];
  for (let at = 0; at < count; at += 1) {
    const term = reader.varint() as Term;
    const kind = kinds[reader.uint8()];
    if (kind === undefined) throw damaged('an entry has an unknown kind');
    entries.push({ index: (firstIndex + at) as LogIndex, term, kind, data: reader.bytes() });
  }
  recentRuns.add(entries, 0, reader.since(from));
  return entries;
}
