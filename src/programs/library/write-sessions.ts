/**
 * The Raft sessions of one client, in which a resent write is applied only once. A session remembers only its latest
 * write, so each write in flight needs its own.
 */

import { randomUUID } from 'node:crypto';
import { librarySessionPrefix } from '../../core/kv/index.ts';
import { type Command, isCall, nameOf } from './command-effects.ts';

/**
 * The most writes of one client that are in a session at once. Each costs a further command, which would slow a long
 * pipeline down, and one of the cluster's 10,000 sessions.
 */
export const clientSessionsMax = 16;

/** The arguments of RAFT SESSION for one write. */
export interface Tag {
  readonly args: Command['args'];
  readonly isUsers: boolean;
}

export class WriteSessions {
  readonly #hasRaft: boolean;
  /** The latest tag of each idle session. */
  #idle: Tag[] = [];
  readonly #busy = new Set<Tag>();
  /** From a RAFT SESSION of the client's user, until the write that it is meant for. */
  #usersTag: Tag | null = null;
  /** `sessionDenied` means that the ACL rules may allow RAFT FOLLOWER, but not RAFT SESSION. */
  #permission: 'allowed' | 'denied' | 'sessionDenied';
  /** True once the user has logged in by hand on this connection. A refused tag would end it, and so that login. */
  #hasOtherLogin = false;

  /** A user other than the default one is often restricted, so it gets sessions once a node has accepted its greeting. */
  constructor(hasRaft: boolean, isDefaultUser: boolean) {
    this.#hasRaft = hasRaft;
    this.#permission = hasRaft && isDefaultUser ? 'allowed' : 'denied';
  }

  get isAvailable(): boolean {
    return (
      this.#permission === 'allowed' && !this.#hasOtherLogin && this.#busy.size < clientSessionsMax
    );
  }

  get hasUsersTag(): boolean {
    return this.#usersTag !== null;
  }

  /** Returns the tag for the next write or transaction, or null if it must do without one. */
  take(): Tag | null {
    const usersTag = this.#usersTag;
    this.#usersTag = null;
    if (usersTag) return usersTag;
    if (!this.isAvailable) return null;
    const [id = `${librarySessionPrefix}${randomUUID()}`, serial = 0] =
      this.#idle.pop()?.args ?? [];
    const tag = { args: [id, Number(serial) + 1], isUsers: false };
    this.#busy.add(tag);
    return tag;
  }

  release(tag: Tag | null): void {
    if (tag && this.#busy.delete(tag)) this.#idle.push(tag);
  }

  /** Call this when the cluster has forgotten a session. It has probably forgotten the idle ones too. */
  abandon(tag: Tag): void {
    this.#busy.delete(tag);
    this.#idle = [];
  }

  /** Call this for each command of the user that is written to the connection. */
  noteWritten(command: Command): void {
    if (/^(auth|hello|reset)$/.test(nameOf(command))) {
      this.#hasOtherLogin = true;
      if (nameOf(command) === 'reset') this.#usersTag = null;
    } else if (this.#hasRaft && isCall(command, 'raft', /^session$/i)) {
      this.#usersTag = { args: command.args.slice(1), isUsers: true };
    }
  }

  /** Call this with the node's answer to the RAFT FOLLOWER that begins each connection. */
  noteGreeting(isAccepted: boolean): void {
    if (!isAccepted) this.#permission = 'denied';
    else if (this.#permission === 'denied') this.#permission = 'allowed';
  }

  noteRefusedTag({ message }: Error): void {
    const isOnlySession = message.startsWith('NOPERM') && this.#permission !== 'denied';
    this.#permission = isOnlySession ? 'sessionDenied' : 'denied';
  }

  noteClose(resent: readonly Command[]): void {
    this.#hasOtherLogin = false;
    // Otherwise an earlier write, which is resent too, would take the tag.
    if (resent.some((command) => isCall(command, 'raft', /^session$/i))) this.#usersTag = null;
  }
}
