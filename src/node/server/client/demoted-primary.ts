/**
 * Answers as a demoted Redis does, on the connections that a primary port with `keepConnections` has left on a former
 * leader. Such a server refuses writes with READONLY, but still serves reads, runs scripts, and delivers what is
 * published to its own subscribers. The clients that were blocked get UNBLOCKED, and are disconnected.
 * test/product/redis/failover-comparison.ts compares this with real Redis.
 *
 * Commands go to the replica as usual. This file takes over those that come back with the outcome `notLeader`, because
 * leadership can end at any moment before that.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import {
  assertPresent,
  type ByteString,
  errorReply,
  okReply,
  type Reply,
} from '../../../core/base/index.ts';
import {
  behalfCommands,
  type Command,
  type CommandSpec,
  findCommand,
  mayChangeKeys,
  transactionSpecs,
} from '../../../core/kv/index.ts';
import type { NodeId } from '../../../core/raft/index.ts';
import type { Outcome } from '../../../core/replica/index.ts';
import { isDeclaredWrite, isHelp, runWithRefusal } from '../forward/follower-service.ts';
import { knownLeader, type MemberContext } from '../forward/known-leader.ts';
import { readonlyReply } from '../forward/redirection.ts';
import type { ClientState } from './client-state.ts';
import { GivenScripts } from './given-scripts.ts';
import type { CommandOrigin, PendingCommand } from './pending-command.ts';
import { discarded } from './refusals.ts';
import { unwrapped } from './script-calls.ts';

/**
 * Reads wait for an election this much longer than the longest election timeout. After that, the node is probably cut
 * off, and they fail without waiting.
 */
export const electionGraceMs = 1000;
const retryMs = 5;

export const demotedReply = errorReply(
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
);

export class DemotedPrimary {
  readonly scripts: GivenScripts;
  readonly #node: MemberContext;
  readonly #submit: (command: PendingCommand) => void;
  /** For each connection, the commands to submit again. The limit on its pipeline bounds them. */
  readonly #retries = new WeakMap<CommandOrigin, PendingCommand[]>();
  /** The commands that began to block while this node led, with the term. */
  readonly #blockedInTerm = new WeakMap<PendingCommand, number>();
  #leaderId: NodeId | null = null;
  /** The wait for the latest election. Null from each change of leader until a command has to wait. */
  #wait: { readonly term: number; readonly endMs: number } | null = null;

  constructor(node: MemberContext, submit: (command: PendingCommand) => void) {
    this.scripts = new GivenScripts(node);
    this.#node = node;
    this.#submit = submit;
  }

  /** Must be called whenever the node may have learned of another leader, or lost its own. */
  followLeader(): void {
    const { leaderId, leadership } = this.#node.replica.raftState;
    if (leaderId !== this.#leaderId || leadership?.transfer === null) this.#wait = null;
    this.#leaderId = leaderId;
    this.scripts.followLeader();
  }

  /** True if this node is a demoted primary to the client. */
  serves(client: ClientState): boolean {
    return client.expectsRedis && !this.#node.replica.raftState.leadership;
  }

  /** True if the client gets READONLY for the command even in a transaction, or while it is subscribed. */
  refuses(client: ClientState, command: Command): boolean {
    if (!this.serves(client)) return false;
    return isDeclaredWrite(this.#node, unwrapped(this.scripts.asSeenBy(client, command)));
  }

  /** Returns the outcome to report for a command, or null if this has taken it over and will submit it again. */
  takeOver(pending: PendingCommand, outcome: Outcome): Outcome | null {
    const { client, origin, session, name } = pending;
    if (!client.expectsRedis || origin.isClosed) return outcome;
    if (pending.mayWait && this.#isUnblocked(pending, outcome)) {
      origin.closeSoon();
      return demotedReply;
    }
    // A command with a session must go through the log.
    if (session) return outcome;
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

  /**
   * True if a demotion ends the wait of a blocking command. A node that steps down tries each blocked command again, so
   * each comes here. A write that has taken data, or may have, keeps its own outcome.
   */
  #isUnblocked(pending: PendingCommand, outcome: Outcome): boolean {
    const { leadership, currentTerm } = this.#node.replica.raftState;
    const isBlocked = outcome.type === 'null' && outcome.wait !== undefined;
    const term = this.#blockedInTerm.get(pending);
    if (term === undefined) {
      if (isBlocked && leadership) this.#blockedInTerm.set(pending, currentTerm);
      // Only a read may begin to block on a replica.
      return isBlocked && !leadership && !pending.isRepeatable;
    }
    if (outcome.type === 'notLeader') return true;
    return (!leadership || currentTerm !== term) && (isBlocked || pending.isRepeatable);
  }

  #mayRetry(pending: PendingCommand): boolean {
    if (pending.isRepeatable) return this.#mayWait();
    return !pending.calls.some((part) => isDeclaredWrite(this.#node, unwrapped(part)));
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

  /** Returns a spec that runs a command as a read. The leader first loads its scripts, because all nodes share one cache. */
  async #readingSpecOf(pending: PendingCommand): Promise<CommandSpec> {
    const replies = new Map<string, Reply>();
    for (const { spec, args } of pending.calls.map(unwrapped)) {
      const isLoad = spec.name === 'script' && args[0]?.toLowerCase() === 'load';
      if (isLoad && this.#mayForward(pending))
        replies.set(args.join(' '), await scriptAtLeader(pending, args));
    }
    return assertPresent(findAsRead(pending.command.spec.name, replies), 'an unknown command');
  }

  #mayForward({ origin }: PendingCommand): boolean {
    return !origin.isClosed && !this.#isBetweenLeaders();
  }
}

/** False for a write, and for whatever may run a script, which may publish. */
function hasNoEffect({ isRepeatable, name, command }: PendingCommand): boolean {
  return isRepeatable && name !== 'exec' && !command.spec.runsScript;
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

/** The leader's replies to SCRIPT LOAD, by their arguments. */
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
    if (spec.name !== 'script') return readonlyReply;
    // A flush concerns only this node's own clients, for which `GivenScripts` carries it out.
    return word === 'flush' ? okReply : (replies.get(args.join(' ')) ?? readonlyReply);
  };
  return { ...spec, kind: 'read', run };
}
