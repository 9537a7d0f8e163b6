/** Follows the ACL users that this node enforces. */

import type { ByteString } from '../../../core/base/index.js';
import type { StateMachine, Users } from '../../../core/kv/index.js';
import { type LogIndex, noTerm } from '../../../core/raft/index.js';
import type { Replica } from '../../../core/replica/index.js';
import { UnconfirmedUsers, type UserVersion } from './unconfirmed-users.js';

interface Handlers {
  /** Called when the users have changed. Up to the log time `currentUntilMs`, the previous ones are known to have held. */
  onChanged(currentUntilMs: number): void;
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
  #machine: StateMachine;
  /** The log time of the latest message from a leader that found this node up to date. */
  #upToDateMs = -Infinity;

  constructor(replica: Replica, handlers: Handlers) {
    this.#replica = replica;
    this.#handlers = handlers;
    this.#machine = replica.machine;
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

  /** False while the node cannot tell which ACL changes in its log are committed. See `UnconfirmedUsers`. */
  get isConfirmed(): boolean {
    return this.#unconfirmed === null;
  }

  /** Returns the versions of a user, besides the current one, that may be the true one. */
  otherVersionsOf(name: ByteString): UserVersion[] {
    const current = this.#users.get(name);
    return this.#unconfirmed?.versionsOf(name).filter((user) => user !== current) ?? [];
  }

  /** Must be called before each decision. It is cheap if nothing changed. */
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
    const machineBefore = this.#machine;
    this.#appliedIndex = lastApplied;
    this.#machine = machine;
    if (users !== this.#users || users.version !== this.#version) {
      this.#users = users;
      this.#version = users.version;
      this.#handlers.onChanged(this.#currentUntilMs(machineBefore, appliedBefore));
    }
    if (isConfirmedNow) this.#handlers.onConfirmed();
  }

  /** Call after each turn in which the replica may have applied entries. */
  turnEnded(): void {
    this.update();
    const { catchUp, lastApplied, nowMs } = this.#replica.raftState;
    if (catchUp.goalAtMs === nowMs && lastApplied >= catchUp.goal)
      this.#upToDateMs = this.#replica.logTimeMs;
  }

  #currentUntilMs(machineBefore: StateMachine, appliedBefore: LogIndex): number {
    // Unlike an entry, a snapshot does not say when the users changed.
    if (machineBefore !== this.#machine) return Math.max(this.#upToDateMs, machineBefore.logTimeMs);
    // The leader that made a change cannot have learned of it late.
    const { leadership } = this.#replica.raftState;
    return leadership && appliedBefore >= leadership.noopIndex ? Infinity : -Infinity;
  }
}
