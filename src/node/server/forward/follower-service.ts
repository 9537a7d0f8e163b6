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

interface FollowerClient {
  readonly followerMode: FollowerMode;
  readonly isForwarder: boolean;
}

/** Decides if a follower runs a command such as EVAL locally or forwards it. Null means route it as usual. */
export function followerServiceOf(
  node: MemberContext,
  { followerMode, isForwarder }: FollowerClient,
  command: Command,
): FollowerService | null {
  const { raftState, machine } = node.replica;
  const { spec, args } = command;
  if (raftState.leadership || spec.kind === 'read' || spec.internalTo) return null;
  if (followerMode === 'proxy' || isForwarder || !knownLeader(node)) return null;
  const mayChange = mayChangeKeys(command, machine.keyspace.scripts);
  if (!spec.runsScript?.(args)) return mayChange && !isHelp(command) ? null : 'atLeader';
  if (!mayChange) return 'asRead';
  // The script may write. A Redis replica runs it until it does. In mode `error`, the client is sent to the leader, which is
  // best done before anything runs.
  return followerMode === 'error' || isDeclaredWrite(node, command) ? null : 'asReadUnlessItWrites';
}

/** True if Redis counts the command as a write before it runs. */
export function isDeclaredWrite({ replica }: MemberContext, command: Command): boolean {
  const { scripts } = replica.machine.keyspace;
  const { spec, args } = command;
  const [first = ''] = args;
  if (isHelp(command) || !mayChangeKeys(command, scripts)) return false;
  if (spec.name === 'fcall') return scripts.libraries.find(first) !== undefined;
  if (spec.name === 'evalsha') return scripts.get(first.toLowerCase())?.startsWith('#!') ?? false;
  // A script without a shebang line does not declare whether it writes, so it runs until it tries to.
  return spec.name !== 'eval' || first.startsWith('#!');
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
