/**
 * How a node logs in to the leader to forward its clients' commands, and how the leader recognizes it.
 *
 * Each node draws a token at its start, and sends the hash to its peers along with Raft's messages. Whoever is admitted
 * there can act as a member anyway. Without ACL users, the clients' password is the last resort; two nodes differ in it
 * while it is being changed.
 */

import { randomBytes } from 'node:crypto';
import { type ByteString, toUtf8 } from '../../../core/base/index.ts';
import { type Configuration, isMember, type NodeId } from '../../../core/raft/index.ts';
import type { Replica } from '../../../core/replica/index.ts';
import { type Passwords, sha256 } from './default-password.ts';
import { claimsOf } from './forwarded-client.ts';
import type { KnownUsers } from './known-users.ts';
import { isSame, type Login, nodeUserName } from './login.ts';

/** How long a removed member may still log in. A leader that removes itself forwards the writes that it had accepted. */
export const removedLoginMsMax = 60_000;

/** An AUTH command, or null if none is needed. */
type LoginWords = readonly ByteString[] | null;

/** The AUTH commands to try in turn, and what they were built from. */
interface Offers {
  readonly hasUsers: boolean;
  readonly password: string | null;
  readonly all: readonly LoginWords[];
  at: number;
}

interface Peer {
  readonly id: NodeId;
  readonly tokenHash: string;
  /** Until then it may log in even if it is no member. */
  trustedUntilMs: number;
}

export function newSecret(): ByteString {
  return randomBytes(32).toString('hex');
}

export class PeerLogin {
  readonly #token = newSecret();
  readonly tokenHash = sha256(this.#token);
  readonly #peers = new Map<NodeId, Peer>();
  /** Null when they must be built again. */
  #offers: Offers | null = null;
  #configuration: Configuration;
  readonly #known: KnownUsers;
  readonly #configured: Passwords;
  readonly #replica: Replica;

  constructor(known: KnownUsers, configured: Passwords, replica: Replica) {
    this.#known = known;
    this.#configured = configured;
    this.#replica = replica;
    this.#configuration = replica.raftState.configuration;
  }

  peerConnected(id: NodeId, tokenHash: string): void {
    const trustedUntilMs = this.#peers.get(id)?.trustedUntilMs ?? 0;
    this.#peers.set(id, { id, tokenHash, trustedUntilMs });
    this.#offers = null;
  }

  turnEnded(): void {
    const { configuration } = this.#replica.raftState;
    if (configuration === this.#configuration) return;
    for (const peer of this.#members) peer.trustedUntilMs = performance.now() + removedLoginMsMax;
    this.#configuration = configuration;
    this.#offers = null;
  }

  get #members(): Peer[] {
    return [...this.#peers.values()].filter(({ id }) => isMember(this.#configuration, id));
  }

  /** True if `password` is the token of a member. */
  accepts(password: ByteString): boolean {
    const hash = sha256(password);
    // A follower that becomes the leader forwards its unanswered commands to itself.
    if (isSame(this.tokenHash, hash)) return true;
    return [...this.#peers.values()].some(({ id, tokenHash, trustedUntilMs }) => {
      if (!isMember(this.#configuration, id) && performance.now() >= trustedUntilMs) return false;
      return isSame(tokenHash, hash);
    });
  }

  /** Returns the AUTH command for the leader. It stays the same array until there is a reason to log in anew. */
  words(): LoginWords {
    const { hasUsers } = this.#known;
    const { password } = this.#configured;
    if (this.#offers?.hasUsers !== hasUsers || this.#offers.password !== password)
      this.#offers = { hasUsers, password, all: this.#allWords(hasUsers), at: 0 };
    return this.#offers.all[this.#offers.at] ?? null;
  }

  /** Describes a client to the leader. A node that logs in as the default user is checked like any client instead. */
  claimsOf(login: Login): string {
    return isNodeLogin(this.words())
      ? claimsOf(login, this.#known.users, this.#configured)
      : 'none';
  }

  #allWords(hasUsers: boolean): LoginWords[] {
    const token = ['auth', nodeUserName, this.#token];
    if (hasUsers) return [token];
    const { password } = this.#configured;
    if (password === null) return [];
    const asClient = ['auth', toUtf8(password)];
    return this.#members.length > 0 ? [token, asClient] : [asClient];
  }

  /** Call when the leader rejects `words`. Returns true if another attempt may succeed. */
  handleRefusal(words: LoginWords): boolean {
    const offers = this.#offers;
    const at = offers?.all.indexOf(words) ?? -1;
    if (!offers || at < 0) return true;
    offers.at = (at + 1) % offers.all.length;
    // The leader may be about to learn the token.
    return offers.at > 0 || isNodeLogin(offers.all[0] ?? null);
  }
}

function isNodeLogin(words: LoginWords): boolean {
  return words?.length === 3 && words[1] === nodeUserName;
}
