/**
 * Redis replicas serve EVAL and SCRIPT, but our state machine counts them as writes. So a follower that rejects writes
 * runs scripts locally as reads, and forwards commands such as SCRIPT, because the script cache is replicated.
 */

import { assertPresent } from '../../../core/base/index.js';
import {
  type Command,
  type CommandSpec,
  findCommand,
  mayChangeKeys,
} from '../../../core/kv/index.js';
import type { ClientState } from '../client/client-state.js';
import { knownLeader, type NodeContext } from '../node-context.js';
import { readonlyReply } from './redirection.js';

type FollowerService = 'asRead' | 'asReadUnlessItWrites' | 'atLeader';

/** Returns how a follower serves this command, or null for the normal path, where a follower rejects writes. */
export function followerServiceOf(
  node: NodeContext,
  { followerMode, isForwarder }: ClientState,
  command: Command,
): FollowerService | null {
  const { raftState, machine } = node.replica;
  const { spec, args } = command;
  if (raftState.leadership || spec.kind === 'read' || spec.internalTo) return null;
  if (followerMode === 'proxy' || isForwarder || !knownLeader(node)) return null;
  const mayChange = mayChangeKeys(command, machine.keyspace.scripts);
  if (!spec.runsScript?.(args)) {
    const isHelp = spec.help !== undefined && args[0]?.toLowerCase() === 'help';
    return mayChange && !isHelp ? null : 'atLeader';
  }
  if (!mayChange) return 'asRead';
  // A follower in `readonly` mode acts like Redis: it runs a script until it writes, but rejects FCALL without
  // `no-writes` up front. In other modes it redirects the client, which is best done before running anything.
  return followerMode === 'readonly' && spec.name !== 'fcall' ? 'asReadUnlessItWrites' : null;
}

/** Converts a script call to its `_ro` variant, including a call that is wrapped to run as an ACL user. */
export function scriptAsRead(command: Command, service: FollowerService): Command {
  const { name, internalTo } = command.spec;
  const twin = assertPresent(findCommand(`${name}_ro`), 'a script has no read-only form');
  const args = internalTo ? command.args.with(1, `${command.args[1]}_ro`) : command.args;
  return { ...command, spec: service === 'asRead' ? twin : refusingWrites(twin), args };
}

/** Wraps `spec` to reply READONLY if the script attempted a write, even if the script caught the error. */
function refusingWrites(spec: CommandSpec): CommandSpec {
  const run: CommandSpec['run'] = (store, args, nowMs) => {
    const before = store.scripts.refusedWriteCount;
    const reply = spec.run(store, args, nowMs);
    return store.scripts.refusedWriteCount === before ? reply : readonlyReply;
  };
  return { ...spec, run };
}
