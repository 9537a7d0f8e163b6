/** What stream entries add to the running totals of their stream. */

import type { ByteString } from '../../base/index.ts';
import { combine, digestOf, digestOfBigInt } from '../hashing/digest.ts';
import { bytesOfPart } from './collection.ts';
import type { StreamEntry } from './stream-node.ts';

export interface EntryTotals {
  readonly usedBytes: number;
  readonly digest: number;
  readonly wideFields: number;
}

export const noEntries: EntryTotals = { usedBytes: 0, digest: 0, wideFields: 0 };

const entryBytes = 80;

/** In running time estimates, a stream entry costs extra for each field name or value beyond this many. */
const narrowFieldsMax = 16;

export function wideFieldsOf({ fields }: StreamEntry): number {
  return Math.max(0, fields.length - narrowFieldsMax);
}

export function totalsOf(entry: StreamEntry, idDigest = digestOfBigInt(entry.id)): EntryTotals {
  const { fields } = entry;
  let usedBytes = entryBytes;
  let digest = idDigest;
  for (let at = 0; at < fields.length; at += 1) {
    usedBytes += bytesOfPart(fields[at] as ByteString);
    digest = combine(digest, digestOf(fields[at] as ByteString));
  }
  return { usedBytes, digest, wideFields: wideFieldsOf(entry) };
}

export function added(totals: EntryTotals, more: EntryTotals, sign: 1 | -1 = 1): EntryTotals {
  return {
    usedBytes: totals.usedBytes + sign * more.usedBytes,
    digest: (totals.digest + sign * more.digest) | 0,
    wideFields: totals.wideFields + sign * more.wideFields,
  };
}
