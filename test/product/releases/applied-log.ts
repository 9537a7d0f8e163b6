/**
 * An applied-log fixture: a log with the result of each entry in a release.
 * run-write-applied-log.ts writes these.
 */

import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import type { Reply } from '../../../src/core/base/index.js';
import { encodeReply } from '../../../src/node/resp/index.js';

/** A log that begins with an empty state. */
export interface AppliedLog {
  readonly name: string;
  /** `steps` is the entry's cost, which decides where a script or a transaction is aborted. */
  readonly entries: readonly (readonly [data: string, reply: string, steps: number])[];
  /** The state after the last entry. */
  readonly snapshot: string;
  /** The digest of that state, which nodes of different versions compare. Absent before rule set 2. */
  readonly digest?: number;
}

export const fixtures = fileURLToPath(
  new URL('../../../../test/product/releases/fixtures/', import.meta.url),
);
export const appliedLogsName = 'applied-logs.json.br';

const keptReplyBytesMax = 200;

/** Returns a reply in RESP3, or the hash of a long one. */
export function replyText(reply: Reply): string {
  const text = encodeReply(reply, 3);
  return text.length <= keptReplyBytesMax ? text : createHash('sha1').update(text).digest('hex');
}
