/**
 * How a node logs in to the leader to forward its clients' commands, and how the leader recognizes it.
 *
 * Each node draws a token at its start, and sends the hash to its peers along with Raft's messages. Whoever is admitted
 * there can act as a member anyway. Earlier releases log in with a secret from the log once ACL users exist. Every backup
 * holds that secret, so it counts only while a member runs such a release. Without ACL users, the clients' password is
 * the last resort; two nodes differ in it while it is being changed.
 */

import { randomBytes } from 'node:crypto';
import type { ByteString } from '../../../core/base/index.ts';
import { type Configuration, isMember, type NodeId } from '../../../core/raft/index.ts';
import type { Replica } from '../../../core/replica/index.ts';
import { type Passwords, readingsOf, sha256 } from './default-password.ts';
import { claimsOf } from './forwarded-client.ts';
import type { KnownUsers } from './known-users.ts';
import { isSame, type Login, nodeUserName } from './login.ts';

/** How long a removed member may still log in. A leader that removes itself forwards the writes that it had accepted. */
export const removedLoginMsMax = 60_000;
/** The latest rule set of the releases that log in with the secret. */
const secretRuleSetMax = 6;

/** An AUTH command, or null if none is needed. */
type LoginWords = readonly ByteString[] | null;

/** The AUTH commands to try in turn, and what they were built from. */
interface Offers {
  readonly secret: ByteString;
  readonly password: string | null;
  readonly all: readonly LoginWords[];
  at: number;
}

interface Peer {
  readonly id: NodeId;
  /** Null for a release that has no tokens. */
  readonly tokenHash: string | null;
  readonly needsSecret: boolean;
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

  /** Without `ruleSetMax`, the peer runs this release. */
  peerConnected(id: NodeId, tokenHash: string | null, ruleSetMax?: number): void {
    const needsSecret = ruleSetMax !== undefined && ruleSetMax <= secretRuleSetMax;
    const trustedUntilMs = this.#peers.get(id)?.trustedUntilMs ?? 0;
    this.#peers.set(id, { id, tokenHash, needsSecret, trustedUntilMs });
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

  /** True if `password` is the token of a member, or the secret while a member needs it. */
  accepts(password: ByteString): boolean {
    const { secret } = this.#known.users;
    const hash = sha256(password);
    // A follower that becomes the leader forwards its unanswered commands to itself.
    if (isSame(this.tokenHash, hash)) return true;
    return [...this.#peers.values()].some(({ id, tokenHash, needsSecret, trustedUntilMs }) => {
      if (!isMember(this.#configuration, id) && performance.now() >= trustedUntilMs) return false;
      const hashes = [tokenHash, needsSecret && secret !== '' ? sha256(secret) : null];
      return hashes.some((each) => each !== null && isSame(each, hash));
    });
  }

  /** Returns the AUTH command for the leader. It stays the same array until there is a reason to log in anew. */
  words(): LoginWords {
    const { secret } = this.#known.users;
    const { password } = this.#configured;
    if (this.#offers?.secret !== secret || this.#offers.password !== password)
      this.#offers = { secret, password, all: this.#allWords(secret), at: 0 };
    return this.#offers.all[this.#offers.at] ?? null;
  }

  /** Describes a client to the leader. A node that logs in as the default user is checked like any client instead. */
  claimsOf(login: Login): string {
    return isNodeLogin(this.words())
      ? claimsOf(login, this.#known.users, this.#configured)
      : 'none';
  }

  #allWords(secret: ByteString): LoginWords[] {
    const token = ['auth', nodeUserName, this.#token];
    const members = this.#members;
    const allKnowTokens = members.every(({ tokenHash }) => tokenHash !== null);
    if (secret !== '') return allKnowTokens ? [token] : [['auth', nodeUserName, secret], token];
    const passwords = readingsOf(this.#configured).map((reading) => ['auth', reading]);
    const offersToken = passwords.length > 0 && members.length > 0 && allKnowTokens;
    return offersToken ? [token, ...passwords] : passwords;
  }

  /** Call when the leader rejects `words`. Returns true if another attempt may succeed. */
  handleRefusal(words: LoginWords): boolean {
    const offers = this.#offers;
    const at = offers?.all.indexOf(words) ?? -1;
    if (!offers || at < 0) return true;
    offers.at = (at + 1) % offers.all.length;
    // The leader may be about to learn the secret or the token.
    return offers.at > 0 || isNodeLogin(offers.all[0] ?? null);
  }
}

function isNodeLogin(words: LoginWords): boolean {
  return words?.length === 3 && words[1] === nodeUserName;
}
