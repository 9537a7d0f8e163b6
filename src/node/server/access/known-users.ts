/** Follows the ACL users that this node enforces, and knows how fresh they are. */

import { assertPresent, type ByteString } from '../../../core/base/index.ts';
import type { ClusterClock, NodeSettings } from '../../../core/control/index.ts';
import { findCommand, type StateMachine, type Users } from '../../../core/kv/index.ts';
import { type LogIndex, noTerm } from '../../../core/raft/index.ts';
import type { Replica } from '../../../core/replica/index.ts';
import { type NodeRequest, ownRequest, type RequestOrigin } from '../node-request.ts';
import { UnconfirmedUsers, type UserVersion } from './unconfirmed-users.ts';

/** A time on the log's clock, and on the node's own. */
export interface Moment {
  readonly logTimeMs: number;
  readonly ownMs: number;
}

/**
 * When a node admitted a login or a monitor. It is `provisional` until the node has confirmed its users, and `inTime` once
 * it is known to precede the ACL change that would have kept the client out.
 */
export type Admission = Moment | 'provisional' | 'inTime';

export interface UsersChange {
  readonly users: Users;
  readonly now: Moment;
  /**
   * Until when the previous users are known to have held: until `now` on the leader that made the change, until the log
   * time of its `entry` on other nodes, or at least until a given log time if the change came in a snapshot.
   */
  readonly heldUntil: 'now' | 'entry' | number;
}

export interface KnownUsersOptions {
  /** The password in these settings may change at run time. */
  readonly settings: NodeSettings;
  readonly replica: Replica;
  readonly clock: ClusterClock;
  submit(request: NodeRequest): void;
}

interface Handlers {
  onChanged(change: UsersChange): void;
  onConfirmed(now: Moment): void;
}

export class KnownUsers {
  readonly #options: KnownUsersOptions;
  readonly #handlers: Handlers;
  #unconfirmed: UnconfirmedUsers | null;
  #lacksUsers: boolean;
  #isCatchingUp = false;
  /** The latest term in which this node, as a new leader, has looked for ACL changes that it has yet to apply. */
  #checkedTerm = noTerm;
  #users: Users;
  #version: number;
  #appliedIndex: LogIndex;
  #machine: StateMachine;
  /** The log time of the latest message from a leader that found this node up to date. */
  #upToDateMs = 0;

  constructor(options: KnownUsersOptions, handlers: Handlers) {
    const { replica, settings } = options;
    this.#options = options;
    this.#handlers = handlers;
    this.#lacksUsers = settings.joinsClusterWithUsers ?? false;
    this.#machine = replica.machine;
    this.#unconfirmed = new UnconfirmedUsers(replica);
    this.#unconfirmed.follow();
    this.#users = this.#unconfirmed.latest;
    this.#version = this.#users.version;
    this.#appliedIndex = replica.raftState.lastApplied;
  }

  /** The latest users. Reading them may check the open connections again. */
  get users(): Users {
    this.update();
    return this.#users;
  }

  /**
   * The users are `unconfirmed` while the node cannot tell which ACL changes in its log are committed. They are `unknown`
   * to a new member of a cluster with users until it has caught up, because its own log does not show them yet.
   */
  get state(): 'confirmed' | 'unconfirmed' | 'unknown' {
    if (this.#unconfirmed === null) return 'confirmed';
    return this.#lacksUsers ? 'unknown' : 'unconfirmed';
  }

  /** True once any ACL user has been set. Until then, every authenticated client may run every command. */
  get hasUsers(): boolean {
    return this.users.births > 0 || this.#lacksUsers;
  }

  /** What to record for a login or a monitor that begins now. */
  get admission(): Admission {
    return this.state === 'confirmed' ? this.#now : 'provisional';
  }

  /** Returns the latest version of a user, and then the others that may be the true one. */
  versionsOf(name: ByteString): UserVersion[] {
    const latest = this.#users.get(name);
    return [
      latest,
      ...(this.#unconfirmed?.versionsOf(name).filter((user) => user !== latest) ?? []),
    ];
  }

  /** Takes in what the replica has done. It is cheap if nothing changed. */
  update(): void {
    const { replica } = this.#options;
    const { leadership, lastApplied, currentTerm } = replica.raftState;
    if (leadership && lastApplied < leadership.noopIndex && this.#checkedTerm !== currentTerm) {
      this.#checkedTerm = currentTerm;
      this.#unconfirmed ??= new UnconfirmedUsers(replica);
    }
    this.#unconfirmed?.follow();
    const isConfirmedNow = this.#unconfirmed?.isOver === true;
    if (isConfirmedNow) {
      this.#unconfirmed = null;
      this.#lacksUsers = false;
    }
    const users = this.#unconfirmed?.latest ?? replica.machine.keyspace.users;
    const hasChanged = users !== this.#users || users.version !== this.#version;
    const change = hasChanged && { users, now: this.#now, heldUntil: this.#heldUntil };
    this.#appliedIndex = lastApplied;
    this.#machine = replica.machine;
    this.#users = users;
    this.#version = users.version;
    if (change) this.#handlers.onChanged(change);
    if (isConfirmedNow) this.#handlers.onConfirmed(this.#now);
  }

  /** Call after each turn in which the replica may have applied entries. */
  turnEnded(): void {
    this.update();
    const { replica } = this.#options;
    const { catchUp, lastApplied, nowMs } = replica.raftState;
    if (catchUp.goalAtMs === nowMs && lastApplied >= catchUp.goal)
      this.#upToDateMs = replica.logTimeMs;
  }

  /** Calls `then` once this node has applied every ACL change committed before the call, or has failed to sync. */
  whenUpToDate(then: () => void, origin?: RequestOrigin): void {
    // Use a linearizable read as a barrier: it is answered only after all committed entries have been applied.
    const command = { spec: assertPresent(findCommand('dbsize'), 'no command reads'), args: [] };
    this.#options.submit(ownRequest(command, then, origin));
  }

  /** Asks the leader for its latest ACL changes, which would otherwise arrive with the next heartbeat. */
  catchUp(): void {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    this.whenUpToDate(() => {
      this.#isCatchingUp = false;
    });
  }

  get #heldUntil(): UsersChange['heldUntil'] {
    const { machine, raftState } = this.#options.replica;
    if (machine !== this.#machine) return Math.max(this.#upToDateMs, this.#machine.logTimeMs);
    const { leadership } = raftState;
    return leadership && this.#appliedIndex >= leadership.noopIndex ? 'now' : 'entry';
  }

  /** The replica's own reading dates from its latest turn, which may be long ago on a node that is cut off. */
  get #now(): Moment {
    const { replica, clock } = this.#options;
    const ownMs = clock.nowMs;
    return { logTimeMs: replica.logTimeMs + Math.floor(ownMs - replica.raftState.nowMs), ownMs };
  }
}
