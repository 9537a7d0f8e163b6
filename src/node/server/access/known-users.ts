/** Follows the ACL users that this node enforces, and tells how recent each change to them is. */

import type { ByteString } from '../../../core/base/index.js';
import { type Users, userChangeTimeMs } from '../../../core/kv/index.js';
import { type LogIndex, noTerm, successor } from '../../../core/raft/index.js';
import type { Replica } from '../../../core/replica/index.js';
import { UnconfirmedUsers, type UserVersion } from './unconfirmed-users.js';

interface Handlers {
  /**
   * Called when the users have changed. A client that logged in after the log time `sinceMs` did so under rules that the
   * cluster had already replaced.
   */
  onChanged(sinceMs: number): void;
  /** Called when `isConfirmed` becomes true. */
  onConfirmed(): void;
}

export class KnownUsers {
  readonly #replica: Replica;
  readonly #handlers: Handlers;
  #unconfirmed: UnconfirmedUsers | null;
  /** The latest term in which this node, as a new leader, has looked for ACL changes that it has yet to apply. */
  #checkedTerm = noTerm;
  #users: Users;
  #version: number;
  #appliedIndex: LogIndex;
  #digest: number | null = null;

  constructor(replica: Replica, handlers: Handlers) {
    this.#replica = replica;
    this.#handlers = handlers;
    this.#unconfirmed = new UnconfirmedUsers(replica);
    this.#unconfirmed.follow();
    this.#users = this.#unconfirmed.latest;
    this.#version = this.#users.version;
    this.#appliedIndex = replica.raftState.lastApplied;
  }

  /** The users as of the last `update`. */
  get users(): Users {
    return this.#users;
  }

  get digest(): number {
    this.#digest ??= this.#users.digest;
    return this.#digest;
  }

  /** False while the node cannot tell which ACL changes in its log are committed. See `UnconfirmedUsers`. */
  get isConfirmed(): boolean {
    return this.#unconfirmed === null;
  }

  /** Returns the versions of a user, besides the current one, that may be the true one. */
  otherVersionsOf(name: ByteString): UserVersion[] {
    const current = this.#users.get(name);
    return this.#unconfirmed?.versionsOf(name).filter((user) => user !== current) ?? [];
  }

  /** Must be called before each decision, and after the replica has applied entries. It is cheap if nothing changed. */
  update(): void {
    const { machine, raftState } = this.#replica;
    const { leadership, lastApplied, currentTerm } = raftState;
    if (leadership && lastApplied < leadership.noopIndex && this.#checkedTerm !== currentTerm) {
      this.#checkedTerm = currentTerm;
      this.#unconfirmed ??= new UnconfirmedUsers(this.#replica);
    }
    this.#unconfirmed?.follow();
    const isConfirmedNow = this.#unconfirmed?.isOver === true;
    if (isConfirmedNow) this.#unconfirmed = null;
    const users = this.#unconfirmed?.latest ?? machine.keyspace.users;
    const appliedBefore = this.#appliedIndex;
    this.#appliedIndex = lastApplied;
    if (users !== this.#users || users.version !== this.#version) {
      const isApplied = users === this.#users && users === machine.keyspace.users;
      this.#users = users;
      this.#version = users.version;
      this.#digest = null;
      this.#handlers.onChanged(isApplied ? this.#changeTimeAfter(appliedBefore) : -Infinity);
    }
    if (isConfirmedNow) this.#handlers.onConfirmed();
  }

  /**
   * Returns the log time of the first ACL change that was applied after `index`. It is Infinity on the leader that made the
   * change, which cannot have been late, and -Infinity on a node that is catching up.
   */
  #changeTimeAfter(index: LogIndex): number {
    const { raftState, logTimeMs } = this.#replica;
    const { log, lastApplied, leadership, currentTerm, options } = raftState;
    for (let at = successor(index); at <= lastApplied; at = successor(at)) {
      const entry = log.entryAt(at);
      if (!entry) break;
      const timeMs = entry.kind === 'command' ? userChangeTimeMs(entry.data) : null;
      if (timeMs === null) continue;
      if (leadership && entry.term === currentTerm) return Infinity;
      return logTimeMs - timeMs > options.electionTimeoutMsMax ? -Infinity : timeMs;
    }
    return -Infinity;
  }
}
