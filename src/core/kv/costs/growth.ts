/**
 * Keeps short commands from filling the memory. A leader refuses writes once its memory is full, and counts the entries
 * that are not applied yet by their size. But a COPY or a script may store millions of times that, and a pipeline brings
 * thousands of them before the first is applied. So their entries carry the limit, and each node checks it again.
 */

import { errorReply } from '../../base/index.js';
import type { RuleSet } from '../rule-sets.js';
import { type Command, type CommandSpec, costOf, mayGrowMemory } from '../spec/command.js';

export const outOfMemoryText = "OOM command not allowed when used memory > 'maxmemory'.";
export const outOfMemoryReply = errorReply(outOfMemoryText);

/** Returns whether a command can store far more than its arguments hold. */
export function mayMultiply(spec: CommandSpec): boolean {
  return costOf(spec).multiplies ?? false;
}

/**
 * Returns whether a command is a script. As in Redis it runs when the memory is full, since it may release a lock or
 * delete jobs. Only its first write must not be one that needs memory: see scripts/script-library.ts.
 */
export function isScript({ spec, args }: Command): boolean {
  return spec.kind === 'write' && (spec.runsScript?.(args) ?? false);
}

/** How far beyond the limit scripts and deliveries still run. */
export const excessBytesMax = 256 * 1024 * 1024;

/** Returns whether a command is refused when the memory is `excessBytes` beyond its limit. `parts` are the commands that it runs. */
export function isOutOfMemory(
  command: Command,
  rules: RuleSet,
  excessBytes: number,
  parts: () => readonly CommandSpec[],
): boolean {
  if (excessBytes < 0) return false;
  if (excessBytes < excessBytesMax) return mayGrowMemory(command, rules) && !isScript(command);
  return mayGrowMemory(command, rules) || parts().some((spec) => costOf(spec).delivers);
}
