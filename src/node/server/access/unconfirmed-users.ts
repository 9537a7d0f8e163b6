/**
 * What a node knows about the ACL users while it cannot tell how much of its log is committed: from its start until it
 * has caught up, and as a new leader until it has applied the entries of earlier terms.
 *
 * Raft does not store the commit index. So before a restart, the node may have enforced the users of its snapshot, those
 * at the end of its log, or any in between. This class collects all these versions. The latest one decides what is
 * refused, and nothing is allowed unless every version allows it.
 *
 * Waiting for a leader would shut out operators just when a cluster has none.
 */

import type { ByteString } from '../../../core/base/index.ts';
import { type StateMachine, type User, type Users, UsersPreview } from '../../../core/kv/index.ts';
import { isCaughtUp, type LogIndex, type RaftState, successor } from '../../../core/raft/index.ts';
import type { Replica } from '../../../core/replica/index.ts';

/** A user at some point of the log. Undefined where it does not exist, or is the unchanged default user. */
export type UserVersion = User | undefined;

export class UnconfirmedUsers {
  readonly #replica: Replica;
  readonly #first: Users;
  /** The versions of each user that an entry has changed. There is at most one for each such entry. */
  readonly #versions = new Map<ByteString, Set<UserVersion>>();
  #machine: StateMachine;
  #preview: UsersPreview;
  /** The last entry that was read. */
  #read: { readonly index: LogIndex; readonly term: number | undefined };
  #lastChangeIndex = 0;

  constructor(replica: Replica) {
    const { machine, raftState } = replica;
    this.#replica = replica;
    this.#first = machine.keyspace.users.copy();
    this.#machine = machine;
    this.#preview = new UsersPreview(machine);
    this.#read = positionAt(raftState, raftState.lastApplied);
  }

  /** The users at the end of the log. */
  get latest(): Users {
    return this.#preview.users;
  }

  /** True once the node's applied users can be trusted again. */
  get isOver(): boolean {
    const { raftState } = this.#replica;
    return raftState.lastApplied >= this.#lastChangeIndex && isCaughtUp(raftState);
  }

  versionsOf(name: ByteString): UserVersion[] {
    const applied = this.#machine.keyspace.users.get(name);
    return [this.#first.get(name), applied, ...(this.#versions.get(name) ?? [])];
  }

  /** Reads the entries that have arrived since the last call. */
  follow(): void {
    const { machine, raftState } = this.#replica;
    const { log, lastApplied, leadership } = raftState;
    const { index, term } = this.#read;
    if (machine !== this.#machine || index < lastApplied || log.termAt(index) !== term) {
      this.#machine = machine;
      this.#preview = new UsersPreview(machine);
      this.#read = positionAt(raftState, lastApplied);
      this.#lastChangeIndex = 0;
    }
    // A leader knows that its own entries are uncommitted until it applies them.
    const end = leadership?.noopIndex ?? log.lastIndex;
    if (end <= this.#read.index) return;
    for (let at = successor(this.#read.index); at <= end; at = successor(at)) {
      const entry = log.entryAt(at);
      if (entry?.kind !== 'command') continue;
      for (const name of this.#preview.take(entry.data)) {
        this.#versions.getOrInsertComputed(name, () => new Set()).add(this.latest.get(name));
        this.#lastChangeIndex = at;
      }
    }
    this.#read = positionAt(raftState, end);
  }
}

function positionAt({ log }: Readonly<RaftState>, index: LogIndex) {
  return { index, term: log.termAt(index) };
}
