/** The fixture of a log with what a release made of each entry. run-write-applied-log.ts writes it. */

import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import type { Reply } from '../../../src/core/base/index.js';
import { encodeReply } from '../../../src/node/resp/index.js';

/** A log that begins with an empty state. */
export interface AppliedLog {
  readonly name: string;
  /** `steps` is what the entry was charged, which decides where a script or a transaction is ended. */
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
