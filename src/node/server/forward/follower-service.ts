/**
 * Lets followers serve EVAL and SCRIPT as Redis replicas do, although our state machine counts them as writes. A
 * follower runs scripts locally as reads, and forwards commands such as SCRIPT, because the script cache is replicated.
 */

import { assertPresent, type Reply } from '../../../core/base/index.ts';
import type { FollowerMode } from '../../../core/control/index.ts';
import {
  type Command,
  type CommandSpec,
  findCommand,
  mayChangeKeys,
  type ScriptRefusal,
  type Store,
} from '../../../core/kv/index.ts';
import { knownLeader, type MemberContext } from './known-leader.ts';
import { readonlyReply } from './redirection.ts';

type FollowerService = 'asRead' | 'asReadUnlessItWrites' | 'atLeader';

/** Decides if a follower runs a command such as EVAL locally or forwards it. Null means route it as usual. */
export function followerServiceOf(
  node: MemberContext,
  {
    followerMode,
    isForwarder,
  }: { readonly followerMode: FollowerMode; readonly isForwarder: boolean },
  command: Command,
): FollowerService | null {
  const { raftState, machine } = node.replica;
  const { spec, args } = command;
  if (raftState.leadership || spec.kind === 'read' || spec.internalTo) return null;
  if (followerMode === 'proxy' || isForwarder || !knownLeader(node)) return null;
  const mayChange = mayChangeKeys(command, machine.keyspace.scripts);
  if (!spec.runsScript?.(args)) return mayChange && !isHelp(command) ? null : 'atLeader';
  if (!mayChange) return 'asRead';
  // The script may write. In `readonly` mode, do as a Redis replica does: run an EVAL until it writes, but reject an
  // FCALL up front. In the other modes the client is redirected to the leader, which is best done before anything runs.
  return followerMode === 'readonly' && spec.name !== 'fcall' ? 'asReadUnlessItWrites' : null;
}

export function isHelp({ spec, args }: Command): boolean {
  return spec.help !== undefined && args[0]?.toLowerCase() === 'help';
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
    let hasTried = false;
    const refuse = () => {
      hasTried = true;
      return readonlyReply;
    };
    const reply = runWithRefusal(store, refuse, () => spec.run(store, args, nowMs));
    return hasTried ? readonlyReply : reply;
  };
  return { ...spec, run };
}

/** Calls `run`, whose read-only script gets its errors from `refusal`. */
export function runWithRefusal(store: Store, refusal: ScriptRefusal, run: () => Reply): Reply {
  store.scripts.refusal = refusal;
  try {
    return run();
  } finally {
    store.scripts.refusal = null;
  }
}
