/**
 * How a node logs in to the leader to forward its clients' commands, and how the leader recognizes it.
 *
 * The clients' password is only the last resort, because two nodes differ in it while it is being changed. Once ACL users
 * exist, nodes share a secret in the log. Until then, each node has a random token, whose hash it sends to its peers on the
 * Raft port. Whoever is admitted there can act as a member anyway.
 */

import { randomBytes } from 'node:crypto';
import type { ByteString } from '../../../core/base/index.js';
import { type Configuration, isMember, type NodeId } from '../../../core/raft/index.js';
import type { Replica } from '../../../core/replica/index.js';
import { type Passwords, readingsOf, sha256 } from './default-password.js';
import { claimsOf } from './forwarded-client.js';
import type { KnownUsers } from './known-users.js';
import { isSame, type Login, nodeUserName } from './login.js';

/** An AUTH command, or null if none is needed. */
type LoginWords = readonly ByteString[] | null;

/** The AUTH commands to try in turn, and what they were built from. */
interface Offers {
  readonly secret: ByteString;
  readonly password: string | null;
  readonly configuration: Configuration;
  readonly all: readonly LoginWords[];
  at: number;
}

export function newSecret(): ByteString {
  return randomBytes(32).toString('hex');
}

export class PeerLogin {
  readonly #token = newSecret();
  readonly tokenHash = sha256(this.#token);
  /** The hash that each peer has announced. Null for a release that has no tokens. */
  readonly #peerHashes = new Map<NodeId, string | null>();
  /** Null when they must be built again. */
  #offers: Offers | null = null;
  readonly #known: KnownUsers;
  readonly #configured: Passwords;
  readonly #replica: Replica;

  constructor(known: KnownUsers, configured: Passwords, replica: Replica) {
    this.#known = known;
    this.#configured = configured;
    this.#replica = replica;
  }

  peerConnected(peer: NodeId, tokenHash: string | null): void {
    this.#peerHashes.set(peer, tokenHash);
    this.#offers = null;
  }

  /** True if `password` is the nodes' secret, or the token of a current member. */
  accepts(password: ByteString): boolean {
    const { secret } = this.#known.users;
    const hash = sha256(password);
    const hashes = [...this.#memberHashes, secret === '' ? null : sha256(secret)];
    return hashes.some((each) => each !== null && isSame(each, hash));
  }

  get #memberHashes(): (string | null)[] {
    const { configuration } = this.#replica.raftState;
    return [...this.#peerHashes].flatMap(([id, hash]) =>
      isMember(configuration, id) ? [hash] : [],
    );
  }

  /** Returns the AUTH command for the leader. It stays the same array until there is a reason to log in anew. */
  words(): LoginWords {
    const { secret } = this.#known.users;
    const { password } = this.#configured;
    const { configuration } = this.#replica.raftState;
    const old = this.#offers;
    const isCurrent =
      old?.secret === secret && old.password === password && old.configuration === configuration;
    this.#offers = isCurrent
      ? old
      : { secret, password, configuration, all: this.#allWords(secret), at: 0 };
    return this.#offers.all[this.#offers.at] ?? null;
  }

  /** Describes a client to the leader. A node that logs in as the default user is checked like any client instead. */
  claimsOf(login: Login): string {
    return isNodeLogin(this.words())
      ? claimsOf(login, this.#known.users, this.#configured)
      : 'none';
  }

  #allWords(secret: ByteString): LoginWords[] {
    if (secret !== '') return [['auth', nodeUserName, secret]];
    const passwords = readingsOf(this.#configured).map((reading) => ['auth', reading]);
    const hashes = this.#memberHashes;
    const offersToken = passwords.length > 0 && hashes.length > 0 && !hashes.includes(null);
    return offersToken ? [['auth', nodeUserName, this.#token], ...passwords] : passwords;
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
