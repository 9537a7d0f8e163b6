/** Compares the state machines of nodes with that of the committed log. */

import type { StateMachine } from '../../../../src/core/kv/index.ts';
import type { Session } from '../../../../src/core/kv/machine/sessions.ts';
import type { Keyspace } from '../../../../src/core/kv/store/keyspace.ts';
import type { ScriptCache } from '../../../../src/core/kv/store/script-cache.ts';
import type { Store } from '../../../../src/core/kv/store/store.ts';
import type { Users } from '../../../../src/core/kv/store/users.ts';
import type { RaftState } from '../../../../src/core/raft/index.ts';
import type { Replica } from '../../../../src/core/replica/index.ts';
import { entriesOf, isSameContent } from '../../kv/content.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';
import type { Committed } from './committed.ts';
import { isSameReply } from './replies.ts';

/** Checks that a node's state equals the committed state at the index it has applied (3.6.3). */
export class StateMachines {
  readonly #committed: Committed;
  readonly #lastApplied: number[];

  constructor(nodeCount: number, committed: Committed) {
    this.#committed = committed;
    this.#lastApplied = new Array(nodeCount).fill(0);
  }

  afterStart(node: SimNode, { lastApplied }: Readonly<RaftState>): void {
    this.#lastApplied[node.index] = lastApplied;
  }

  afterEffects(node: SimNode, replica: Replica): void {
    const { lastApplied } = replica.raftState;
    const before = this.#lastApplied[node.index] as number;
    if (lastApplied === before) return;
    if (lastApplied < before) {
      violate('monotonic', `lastApplied of ${node.id} falls from ${before} to ${lastApplied}`);
    }
    this.#lastApplied[node.index] = lastApplied;
    this.check(node, replica);
  }

  check(node: SimNode, { raftState: raft, machine }: Replica): void {
    const expected = this.#committed.machineAt(raft.lastApplied);
    if (!expected)
      violate('state-machine-safety', `${node.id} applies an entry that is not committed`);
    if (!isSameState(machine, expected)) {
      violate('state-machine-safety', `${node.id} differs at index ${raft.lastApplied}`);
    }
    // The state digests must match too, because a real node is stopped when its digest differs from its peers', even if
    // its state is correct.
    if (machine.digest() !== expected.digest()) {
      violate('state-digest', `${node.id} has another digest at index ${raft.lastApplied}`);
    }
  }
}

/** Compares keys, deadlines, sessions and log time, which determine all replies. */
export function isSameState(a: StateMachine, b: StateMachine): boolean {
  if (a.logTimeMs !== b.logTimeMs || a.sessions.size !== b.sessions.size) return false;
  if (a.sessions.forgotten.size !== b.sessions.forgotten.size) return false;
  if (!isSameKeyspace(a.keyspace, b.keyspace)) return false;
  if (a.parts.unfinished.join('') !== b.parts.unfinished.join('')) return false;
  return b.sessions.size === 0 || hasSameSessions(a, b);
}

/** Compares all databases, scripts, functions and users. */
export function isSameKeyspace(a: Keyspace, b: Keyspace): boolean {
  if (!isSameScripts(a.scripts, b.scripts) || !isSameUsers(a.users, b.users)) return false;
  if (a.usedBytes !== b.usedBytes || a.nextDeadlineMs !== b.nextDeadlineMs) return false;
  if (a.ownership.changeCount !== b.ownership.changeCount) return false;
  if (a.recentWrites.save() !== b.recentWrites.save()) return false;
  const [ours, theirs] = [a.filled(), b.filled()];
  return (
    ours.length === theirs.length &&
    theirs.every((store) => isSameStore(a.database(store.number), store))
  );
}

function isSameScripts(a: ScriptCache, b: ScriptCache): boolean {
  if (a.runCount !== b.runCount || a.size !== b.size) return false;
  if (!isSameTexts([...a.values()], [...b.values()])) return false;
  return isSameTexts(codesOf(a), codesOf(b));
}

function codesOf({ libraries }: ScriptCache): string[] {
  return libraries.values().map(({ code }) => code);
}

function isSameUsers(a: Users, b: Users): boolean {
  return a.births === b.births && isSameTexts(a.toTexts(), b.toTexts());
}

function isSameTexts(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((text, at) => text === b[at]);
}

function isSameStore(a: Store, b: Store): boolean {
  if (a.size !== b.size || a.usedBytes !== b.usedBytes) return false;
  for (const [key, value] of entriesOf(b)) {
    if (!isSameContent(a.value(key), value) || a.deadlineMs(key) !== b.deadlineMs(key))
      return false;
  }
  return true;
}

/** Compares the sessions, including the order in which they expire. */
function hasSameSessions({ sessions: a }: StateMachine, { sessions: b }: StateMachine): boolean {
  const others = a.values();
  for (const session of b.values()) {
    const other: Session | undefined = others.next().value;
    if (other === undefined || !isSameSession(session, other)) return false;
  }
  return true;
}

function isSameSession(a: Session, b: Session): boolean {
  const isSameUse = a.id === b.id && a.serial === b.serial && a.lastUsedMs === b.lastUsedMs;
  return isSameUse && isSameReply(a.reply, b.reply);
}
