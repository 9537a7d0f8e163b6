/**
 * Keeps short commands from exhausting memory. A leader refuses writes once memory is full, and estimates unapplied
 * entries by their encoded size. But COPY or a script may store millions of times that, and a pipeline can submit
 * thousands before the first is applied. So such entries carry the memory limit, and each node rechecks it on apply.
 */

import { errorReply } from '../../base/index.ts';
import { type Command, type CommandSpec, costOf, mayGrowMemory } from '../command-spec/command.ts';
import type { RuleSet } from '../rule-sets.ts';

export const outOfMemoryText = "OOM command not allowed when used memory > 'maxmemory'.";
export const outOfMemoryReply = errorReply(outOfMemoryText);

/** Returns whether a command can store far more than its arguments hold. */
export function mayMultiply(spec: CommandSpec): boolean {
  return costOf(spec).multiplies ?? false;
}

/**
 * Returns whether a write runs a script. As in Redis, scripts run even when memory is full, because they may release a
 * lock or delete jobs. A script then gets an OOM error only if its first write is one that needs memory.
 */
export function isScript({ spec, args }: Command): boolean {
  return spec.kind === 'write' && (spec.runsScript?.(args) ?? false);
}

/** Scripts, XREADGROUP and XCLAIM still run until memory use exceeds the limit by this much. */
export const excessBytesMax = 256 * 1024 * 1024;

/**
 * Returns whether to refuse a command when memory use is `excessBytes` over the limit. If the command is a transaction,
 * `parts` returns the commands inside it.
 */
export function isOutOfMemory(
  command: Command,
  rules: RuleSet,
  excessBytes: number,
  parts: (command: Command) => readonly CommandSpec[],
): boolean {
  if (excessBytes < 0) return false;
  if (excessBytes < excessBytesMax) return mayGrowMemory(command, rules) && !isScript(command);
  return mayGrowMemory(command, rules) || parts(command).some((spec) => costOf(spec).delivers);
}
