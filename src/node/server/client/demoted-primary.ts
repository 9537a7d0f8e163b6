/**
 * Answers as a demoted Redis does, on the connections that a primary port with `keepConnections` has left on a former
 * leader. Such a server refuses writes with READONLY, but still serves reads, runs scripts, and delivers what is
 * published to its own subscribers. test/product/redis/failover-comparison.ts compares this with real Redis.
 *
 * Commands go to the replica as usual. This file takes over those that come back with the outcome `notLeader`, because
 * leadership can end at any moment before that.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { assertPresent, type ByteString, nullReply, type Reply } from '../../../core/base/index.ts';
import {
  behalfCommands,
  type Command,
  type CommandSpec,
  findCommand,
  joinCommands,
  mayChangeKeys,
  transactionSpecs,
} from '../../../core/kv/index.ts';
import type { NodeId } from '../../../core/raft/index.ts';
import type { Outcome } from '../../../core/replica/index.ts';
import { isDeclaredWrite, isHelp, runWithRefusal } from '../forward/follower-service.ts';
import { knownLeader, type MemberContext } from '../forward/known-leader.ts';
import { readonlyReply } from '../forward/redirection.ts';
import { type NodeRequest, ownRequest } from '../node-request.ts';
import type { ClientState } from './client-state.ts';
import type { CommandOrigin, PendingCommand } from './pending-command.ts';
import { PendingExec } from './pending-transaction.ts';
import { discarded } from './refusals.ts';

/**
 * Reads wait for an election this much longer than the longest election timeout. After that, the node is probably cut
 * off, and they fail without waiting.
 */
export const electionGraceMs = 1000;
const retryMs = 5;

interface DemotedNode extends MemberContext {
  submit(request: NodeRequest): void;
}

export class DemotedPrimary {
  readonly #node: DemotedNode;
  readonly #submit: (command: PendingCommand) => void;
  /** For each connection, the commands to submit again. The limit on its pipeline bounds them. */
  readonly #retries = new WeakMap<CommandOrigin, PendingCommand[]>();
  #leaderId: NodeId | null = null;
  /** The wait for the latest election. Null from each change of leader until a command has to wait. */
  #wait: { readonly term: number; readonly endMs: number } | null = null;

  constructor(node: DemotedNode, submit: (command: PendingCommand) => void) {
    this.#node = node;
    this.#submit = submit;
  }

  /** Must be called whenever the node may have learned of another leader, or lost its own. */
  followLeader(): void {
    const { leaderId, leadership } = this.#node.replica.raftState;
    if (leaderId !== this.#leaderId || leadership?.transfer === null) this.#wait = null;
    this.#leaderId = leaderId;
  }

  /** True if this node is a demoted primary to the client. */
  serves(client: ClientState): boolean {
    return expectsRedis(client) && !this.#node.replica.raftState.leadership;
  }

  /** True if the client gets READONLY for the command even in a transaction, or while it is subscribed. */
  refuses(client: ClientState, command: Command): boolean {
    return this.serves(client) && isDeclaredWrite(this.#node, unwrapped(command));
  }

  /** Returns the outcome to report for a command, or null if this has taken it over and will submit it again. */
  takeOver(pending: PendingCommand, outcome: Outcome): Outcome | null {
    const { client, origin, session, name } = pending;
    // A command with a session must go through the log.
    if (!expectsRedis(client) || session || origin.isClosed) return outcome;
    const waiting = this.#retries.get(origin);
    if (outcome.type !== 'notLeader') {
      // A read must not see older data than an earlier one that still waits, here or in the replica.
      const isAhead = waiting || origin.submittedCount > origin.commandCount - pending.number;
      if (!isAhead || !hasNoEffect(pending)) return outcome;
    } else if (!this.#mayRetry(pending)) {
      return name === 'exec' ? discarded(readonlyReply) : outcome;
    }
    if (waiting) waiting.push(pending);
    else void this.#retry(origin, [pending]);
    return null;
  }

  #mayRetry(pending: PendingCommand): boolean {
    if (pending.isRepeatable) return this.#mayWait();
    return !partsOf(pending).some((part) => isDeclaredWrite(this.#node, unwrapped(part)));
  }

  /** Submits the commands again, in the order in which they arrived. Each is a read by then, so no write is reordered. */
  async #retry(origin: CommandOrigin, commands: PendingCommand[]): Promise<void> {
    this.#retries.set(origin, commands);
    // A read may have been refused by a leader of whose end this node has not heard yet.
    if (commands[0]?.isRepeatable) await sleep(retryMs);
    while (!origin.isClosed) {
      const write = commands.find(({ isRepeatable }) => !isRepeatable);
      const mustWait = origin.submittedCount > 0 || (this.#isBetweenLeaders() && this.#mayWait());
      if (mustWait) await sleep(retryMs);
      else if (write) write.turnIntoRead(await this.#readingSpecOf(write));
      else break;
    }
    this.#retries.delete(origin);
    if (origin.isClosed) return;
    for (const pending of commands.sort((a, b) => a.number - b.number)) this.#submit(pending);
  }

  #isBetweenLeaders(): boolean {
    return !knownLeader(this.#node) || Boolean(this.#node.replica.raftState.leadership?.transfer);
  }

  #mayWait(): boolean {
    const { currentTerm: term, options } = this.#node.replica.raftState;
    const nowMs = performance.now();
    // With PreVote, a new term shows that a majority is in touch, and that only its vote was split.
    if (!this.#wait || (options.preVote && term !== this.#wait.term))
      this.#wait = { term, endMs: nowMs + options.electionTimeoutMsMax + electionGraceMs };
    return nowMs < this.#wait.endMs;
  }

  /** Returns a spec that runs a command as a read. The leader first loads or flushes scripts, because all nodes share one cache. */
  async #readingSpecOf(pending: PendingCommand): Promise<CommandSpec> {
    const replies = new Map<string, Reply>();
    const asRead = () =>
      assertPresent(findAsRead(pending.command.spec.name, replies), 'an unknown command');
    if (await this.#isAbortedByWatch(pending)) return { ...asRead(), run: () => nullReply };
    for (const { spec, args } of partsOf(pending).map(unwrapped)) {
      const [first = ''] = args;
      if (spec.name === 'script' && /^(load|flush)$/i.test(first) && this.#mayForward(pending))
        replies.set(args.join(' '), await scriptAtLeader(pending, args));
    }
    return asRead();
  }

  /** Checks a transaction's watched keys ahead of it, because the leader cannot undo what it does with the scripts. */
  async #isAbortedByWatch(pending: PendingCommand): Promise<boolean> {
    const watched = pending instanceof PendingExec ? pending.watched : [];
    if (watched.length === 0 || !this.#mayForward(pending)) return false;
    const check = joinCommands({ watched, commands: [] });
    return new Promise((resolve) =>
      this.#node.submit(ownRequest(check, ({ type }) => resolve(type === 'null'))),
    );
  }

  #mayForward({ origin }: PendingCommand): boolean {
    return !origin.isClosed && !this.#isBetweenLeaders();
  }
}

/** In any other follower mode, the client has asked for something that Redis does not do. */
function expectsRedis({ isKept, followerMode }: ClientState): boolean {
  return isKept && followerMode === 'readonly';
}

/** False for a write, and for whatever may run a script, which may publish. */
function hasNoEffect({ isRepeatable, name, command }: PendingCommand): boolean {
  return isRepeatable && name !== 'exec' && !command.spec.runsScript;
}

function partsOf({ name, parts, command }: PendingCommand): readonly Command[] {
  return name === 'exec' ? parts : [command];
}

/** Returns the script call inside the wrapper that runs it as an ACL user. Any other command stays as it is. */
function unwrapped(command: Command): Command {
  if (!command.spec.internalTo || !command.spec.runsScript?.(command.args)) return command;
  const [, name = '', ...args] = command.args;
  return { spec: assertPresent(findCommand(name), 'a wrapper runs an unknown command'), args };
}

function scriptAtLeader(pending: PendingCommand, args: readonly ByteString[]): Promise<Reply> {
  const { origin, protocol } = pending;
  const refusal = () => pending.refusal();
  return new Promise((settle) =>
    origin.routes.forwardAdmin(['script', ...args], { protocol, settle, refusal }),
  );
}

/** A replica refuses the call that writes, so `pcall` can catch the error. It lets a script publish. */
function refuseInScript(name: string, args: readonly ByteString[]): Reply | null {
  const spec = findCommand(name);
  return spec && !isHelp({ spec, args }) ? readonlyReply : null;
}

/** The leader's replies to SCRIPT LOAD and SCRIPT FLUSH, by their arguments. */
type LeaderReplies = ReadonlyMap<string, Reply>;

/** Like `findCommand`, but each spec is a read. */
function findAsRead(name: string, replies: LeaderReplies): CommandSpec | undefined {
  const spec = findCommand(name);
  if (spec?.kind !== 'write') return spec;
  const twinName = `${spec.name}_ro`;
  if (spec.internalTo) {
    const find = (inner: string) => findAsRead(inner, replies);
    const wrappers = [...transactionSpecs(find), ...behalfCommands(find)];
    return wrappers.find((wrapper) => wrapper.name === twinName);
  }
  if (!spec.runsScript) return subcommandsAsRead(spec, replies);
  const twin = assertPresent(findCommand(twinName), 'a script has no read-only form');
  const run: CommandSpec['run'] = (store, args, nowMs) => {
    const runTwin = () => twin.run(store, args, nowMs);
    const mayWrite = mayChangeKeys({ spec, args }, store.scripts);
    return mayWrite ? runWithRefusal(store, refuseInScript, runTwin) : runTwin();
  };
  return { ...twin, run };
}

/** The subcommands of writes such as SCRIPT and FUNCTION that change nothing, so that any node may run them. */
const readingSubcommand = /^(help|exists|list|stats|dump|kill)$/;

function subcommandsAsRead(spec: CommandSpec, replies: LeaderReplies): CommandSpec {
  const run: CommandSpec['run'] = (store, args, nowMs) => {
    const word = args[0]?.toLowerCase() ?? '';
    const refusal = spec.checkSubcommand?.(args) ?? spec.check?.(args);
    if (refusal) return refusal;
    if (spec.subcommands && readingSubcommand.test(word)) return spec.run(store, args, nowMs);
    const reply = spec.name === 'script' && replies.get(args.join(' '));
    // The leader has flushed before this transaction ran, and so has missed the scripts that came earlier in it.
    if (reply && reply.type !== 'error' && word === 'flush') store.scripts.unshared?.clear();
    return reply || readonlyReply;
  };
  return { ...spec, kind: 'read', run };
}
