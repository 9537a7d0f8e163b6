/**
 * What a follower that does not proxy serves although the state machine counts it as a write: all that a Redis replica
 * serves. Scripts run here as reads. The script cache is the cluster's, so SCRIPT and the like go to the leader.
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

/** Returns how a command is served. Null when it takes the usual way, on which a follower refuses a write. */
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
  // Redis refuses a function without `no-writes` beforehand. The other modes redirect, which is better done early.
  return followerMode === 'readonly' && spec.name !== 'fcall' ? 'asReadUnlessItWrites' : null;
}

/** Returns the read-only form of a call of a script, which may be on behalf of a user. */
export function scriptAsRead(command: Command, service: FollowerService): Command {
  const { name, internalTo } = command.spec;
  const twin = assertPresent(findCommand(`${name}_ro`), 'a script has no read-only form');
  const args = internalTo ? command.args.with(1, `${command.args[1]}_ro`) : command.args;
  return { ...command, spec: service === 'asRead' ? twin : refusingWrites(twin), args };
}

/** A script that catches the error of its write must not seem to have succeeded. */
function refusingWrites(spec: CommandSpec): CommandSpec {
  const run: CommandSpec['run'] = (store, args, nowMs) => {
    const before = store.scripts.refusedWriteCount;
    const reply = spec.run(store, args, nowMs);
    return store.scripts.refusedWriteCount === before ? reply : readonlyReply;
  };
  return { ...spec, run };
}
