/**
 * Keeps short commands from filling the memory. A leader refuses writes once its memory is full, and counts the entries
 * that are not applied yet by their size. But a COPY or a script may store millions of times that, and a pipeline brings
 * thousands of them before the first is applied. So their entries carry the limit, and each node checks it again.
 */

import { type Command, type CommandSpec, mayGrowMemory } from './command.js';
import { errorReply } from './reply.js';

export const outOfMemoryText = "OOM command not allowed when used memory > 'maxmemory'.";
export const outOfMemoryReply = errorReply(outOfMemoryText);

const multiplyingNames: ReadonlySet<string> = new Set(
  (
    'bitfield bitop copy eval evalsha fcall for_user georadius georadiusbymember geosearchstore pfmerge sdiffstore setbit ' +
    'setrange sinterstore sort sunionstore transaction xclaim xreadgroup zdiffstore zinterstore zrangestore zunionstore'
  ).split(' '),
);

/** Returns whether a command can store far more than its arguments hold. */
export function mayMultiply({ name }: CommandSpec): boolean {
  return multiplyingNames.has(name);
}

/**
 * These make entries of a stream pending, once for each group. As in Redis they run when the memory is full, since
 * consumers must go on to free it. But they cannot go further beyond the limit than this.
 */
const deliveringNames: ReadonlySet<string> = new Set(['xclaim', 'xreadgroup']);
const deliveredBytesMax = 256 * 1024 * 1024;

/** Returns whether a command is refused when the memory is `excessBytes` beyond its limit. `names` are those that it runs. */
export function isOutOfMemory(
  command: Command,
  excessBytes: number,
  names: () => readonly string[],
): boolean {
  if (excessBytes < 0) return false;
  if (mayGrowMemory(command)) return true;
  return (
    excessBytes >= deliveredBytesMax &&
    names().some((name) => deliveringNames.has(name.toLowerCase()))
  );
}
