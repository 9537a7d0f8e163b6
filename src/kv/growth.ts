/**
 * Keeps short commands from filling the memory. A leader refuses writes once its memory is full, and counts the entries
 * that are not applied yet by their size. But a COPY or a script may store millions of times that, and a pipeline brings
 * thousands of them before the first is applied. So their entries carry the limit, and each node checks it again.
 */

import type { CommandSpec } from './command.js';
import { errorReply } from './reply.js';

export const outOfMemoryText = "OOM command not allowed when used memory > 'maxmemory'.";
export const outOfMemoryReply = errorReply(outOfMemoryText);

const multiplyingNames: ReadonlySet<string> = new Set(
  (
    'bitfield bitop copy eval evalsha fcall for_user georadius georadiusbymember geosearchstore pfmerge sdiffstore setbit ' +
    'setrange sinterstore sort sunionstore transaction zdiffstore zinterstore zrangestore zunionstore'
  ).split(' '),
);

/** Returns whether a command can store far more than its arguments hold. */
export function mayMultiply({ name }: CommandSpec): boolean {
  return multiplyingNames.has(name);
}
