/**
 * The format of a fixture that holds a Raft log together with the result that an earlier release got when it applied
 * each entry. run-write-applied-log.ts writes these fixtures.
 */

import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import type { Reply } from '../../../src/core/base/index.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';

/** A log that begins with an empty state. */
export interface AppliedLog {
  readonly name: string;
  /**
   * Each entry with its reply and its cost in `steps`. The cost must not change, because it decides where a long script
   * or transaction is aborted.
   */
  readonly entries: readonly (readonly [data: string, reply: string, steps: number])[];
  /** The state after the last entry. */
  readonly snapshot: string;
  /**
   * A checksum of the final state, which nodes of different versions compare with each other. It is absent from logs
   * written before version 2 of the command rules.
   */
  readonly digest?: number;
}

export const fixtures = fileURLToPath(new URL('fixtures/', import.meta.url));
export const appliedLogsName = 'applied-logs.json.br';

const keptReplyBytesMax = 200;

/** Returns a reply in RESP3, or the hash of a long one. */
export function replyText(reply: Reply): string {
  const text = encodeReply(reply, 3);
  return text.length <= keptReplyBytesMax ? text : createHash('sha1').update(text).digest('hex');
}
