/** Tells which commands of an ioredis client must not run twice. */

import type { Redis } from 'ioredis';
import { findCommand } from '../../core/kv/index.ts';

export type Command = Parameters<Redis['sendCommand']>[0];

/**
 * `none` may run again. `logged` is a write that goes through the Raft log, so that a session can protect it. Nothing
 * protects `unlogged`, which is PUBLISH, or a command that only a newer Redis has.
 */
export type Effect = 'none' | 'logged' | 'unlogged';

/** The commands that concern a connection or a server, and change no data. */
const harmless = new Set(
  `acl asking auth bgrewriteaof bgsave client cluster command config debug discard echo exec failover hello info join
  lastsave latency leave lolwut memory module monitor multi ping psubscribe pubsub punsubscribe quit raft readonly
  readwrite replicaof reset role save select sentinel shutdown slaveof slowlog snapshot ssubscribe subscribe
  sunsubscribe time unsubscribe unwatch wait waitaof watch`.split(/\s+/),
);

export function effectOf(command: Command): Effect {
  const name = nameOf(command);
  const spec = findCommand(name);
  if (spec) return spec.kind === 'read' ? 'none' : 'logged';
  if (isCall(command, 'acl', /^(set|del)user$/i)) return 'logged';
  return harmless.has(name) ? 'none' : 'unlogged';
}

export function nameOf(command: Command): string {
  return command.name.toLowerCase();
}

export function isCall(command: Command, name: string, subcommand: RegExp): boolean {
  return nameOf(command) === name && subcommand.test(String(command.args[0]));
}
