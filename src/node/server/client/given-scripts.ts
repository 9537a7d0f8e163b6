/**
 * Gives kept connections the script cache of a Redis server, which holds only what that server's own clients have sent
 * since it started. Our cache is replicated and durable, so this hides the other scripts: it replaces their SHA-1 in a
 * command with one that no script has. The state machine then answers as for any unknown script, in the usual order, and
 * also inside a transaction or a session.
 */

import { hash } from 'node:crypto';
import type { ByteString, Reply } from '../../../core/base/index.ts';
import { type Command, scriptsMax } from '../../../core/kv/index.ts';
import type { MemberContext } from '../forward/known-leader.ts';
import type { ClientState } from './client-state.ts';
import type { PendingCommand } from './pending-command.ts';
import { unwrapped } from './script-calls.ts';

/** Beyond this, the scripts that the node can no longer find are dropped. It finds at most twice `scriptsMax`. */
export const givenScriptsMax = 4 * scriptsMax;

/** Replaces the start of a hidden SHA-1. It is not hexadecimal, and it explains the command to a reader of the log. */
const hiddenMark = 'not-loaded-';

type Change = { readonly type: 'add'; readonly sha: string } | { readonly type: 'flush' };

export class GivenScripts {
  readonly #node: MemberContext;
  /** For each SHA-1, the time from which new connections no longer see its script. */
  readonly #seenUntilMs = new Map<string, number>();
  #hasFollowed = false;

  constructor(node: MemberContext) {
    this.#node = node;
  }

  /**
   * Must be called whenever the leader may have changed. Every failover loses the scripts, even one back to a node that
   * has led before. Open connections keep theirs, because clients rely on Redis not to forget a script while they are
   * connected.
   */
  followLeader(): void {
    const { leaderId, id } = this.#node.replica.raftState;
    if (leaderId === null) return;
    if (leaderId === id && this.#hasFollowed) {
      const nowMs = performance.now();
      for (const [sha, untilMs] of this.#seenUntilMs)
        this.#seenUntilMs.set(sha, Math.min(untilMs, nowMs));
    }
    this.#hasFollowed = leaderId !== id;
  }

  /**
   * Hides the scripts that the client of a new command may not see, and arranges to note those that it gives. Returns
   * true if the client's next command has to wait for this one, whose outcome decides which scripts it sees.
   */
  admit(pending: PendingCommand): boolean {
    if (!this.#node.settings.connectionMarksMemory) return false;
    const { client, command, name } = pending;
    if (name !== 'exec' && command.spec.group !== 'scripting') return false;
    const parts = pending.calls;
    const changes = parts.map((part) => changeBy(client, part));
    const hasChanges = changes.some(Boolean);
    if (hasChanges) pending.onRun = (reply) => this.#note(name, changes, reply);
    if (!client.expectsRedis) return false;
    // The commands of a transaction see what the earlier ones have changed.
    let isSeen = (sha: string) => this.#isSeenBy(client, sha);
    const added = hasChanges ? new Set<string>() : null;
    let isNews = false;
    const shown = parts.map((part, at) => {
      const change = changes[at];
      if (!change) return hiding(part, (sha) => isSeen(sha) || added?.has(sha) === true);
      isNews ||= change.type === 'flush' || !isSeen(change.sha);
      if (change.type === 'add') added?.add(change.sha);
      else {
        added?.clear();
        isSeen = () => false;
      }
      return part;
    });
    if (shown.some((part, at) => part !== parts[at])) pending.replaceCalls(shown);
    return isNews;
  }

  /** Returns the command without the scripts that the client may not see. */
  asSeenBy(client: ClientState, command: Command): Command {
    return hiding(command, (sha) => this.#isSeenBy(client, sha));
  }

  #isSeenBy({ openedAtMs }: ClientState, sha: string): boolean {
    return openedAtMs < (this.#seenUntilMs.get(sha) ?? 0);
  }

  #note(name: string, changes: readonly (Change | null)[], reply: Reply): void {
    const replies = name !== 'exec' ? [reply] : reply.type === 'array' ? reply.items : [];
    for (const [at, { type }] of replies.entries()) {
      const change = changes[at];
      // A script that fails as it runs is cached too. One that does not compile is not, so noting it has no effect.
      if (change?.type === 'add') this.#seenUntilMs.set(change.sha, Number.POSITIVE_INFINITY);
      else if (change && type !== 'error') this.#seenUntilMs.clear();
    }
    if (this.#seenUntilMs.size <= givenScriptsMax) return;
    const { scripts } = this.#node.replica.machine.keyspace;
    for (const sha of this.#seenUntilMs.keys())
      if (scripts.find(sha, true) === undefined) this.#seenUntilMs.delete(sha);
  }
}

/** Returns what a command does to the script cache of the server that runs it. */
function changeBy({ isForwarder }: ClientState, command: Command): Change | null {
  const { spec, args } = unwrapped(command);
  const subcommand = spec.name === 'script' ? args[0]?.toLowerCase() : undefined;
  if (subcommand === 'flush') return spec.check?.(args) ? null : { type: 'flush' };
  const isEval = spec.name === 'eval' || spec.name === 'eval_ro';
  const body = isEval ? args[0] : subcommand === 'load' ? args[1] : undefined;
  // A forwarded script was given to another node.
  if (body === undefined || isForwarder) return null;
  // The SHA-1 of core/lua is much slower, and every EVAL comes here.
  return { type: 'add', sha: hash('sha1', Buffer.from(body, 'latin1')) };
}

/** Returns the same object if the command names no script that must be hidden. */
function hiding(command: Command, isSeen: (sha: string) => boolean): Command {
  const { spec, args } = unwrapped(command);
  const isShown = (sha: ByteString) => isSeen(sha.toLowerCase());
  const [first = ''] = args;
  if (spec.name === 'evalsha' || spec.name === 'evalsha_ro') {
    if (isShown(first)) return command;
    // Counted from the end, because a wrapper has more arguments in front.
    return { ...command, args: command.args.with(-args.length, hidden(first)) };
  }
  if (spec.name !== 'script' || first.toLowerCase() !== 'exists') return command;
  return {
    ...command,
    args: args.map((arg, at) => (at === 0 || isShown(arg) ? arg : hidden(arg))),
  };
}

/** Keeps the length, on which the error for a malformed call depends. */
function hidden(sha: ByteString): ByteString {
  return hiddenMark.slice(0, sha.length) + sha.slice(hiddenMark.length);
}
