/**
 * How a node logs in to the leader to forward its clients' commands, and how the leader recognizes it.
 *
 * The clients' password is only the last resort, because two nodes differ in it while it is being changed. Once ACL users
 * exist, nodes share a secret in the log. Until then, each node has a random token, whose hash it sends to its peers on the
 * Raft port. Whoever is admitted there can act as a member anyway.
 */

import { randomBytes } from 'node:crypto';
import type { ByteString } from '../../../core/base/index.js';
import { isMember, type NodeId } from '../../../core/raft/index.js';
import type { Replica } from '../../../core/replica/index.js';
import { nodeUserName } from '../client/client-state.js';
import { type Passwords, readingsOf, sha256 } from './default-password.js';
import { isSame } from './logins.js';

/** An AUTH command, or null if none is needed. */
export type LoginWords = readonly ByteString[] | null;

export function newSecret(): ByteString {
  return randomBytes(32).toString('hex');
}

export class PeerLogin {
  readonly #token = newSecret();
  readonly tokenHash = sha256(this.#token);
  readonly #settings: Passwords;
  readonly #replica: Replica;
  /** The hash that each peer has announced. Null for a release that has no tokens. */
  readonly #peerHashes = new Map<NodeId, string | null>();
  /** The AUTH commands to try in turn, and what they were built from. Null when they must be built again. */
  #offers: { secret: ByteString; password: string | null; all: LoginWords[]; at: number } | null =
    null;

  constructor(settings: Passwords, replica: Replica) {
    this.#settings = settings;
    this.#replica = replica;
  }

  peerConnected(peer: NodeId, tokenHash: string | null): void {
    this.#peerHashes.set(peer, tokenHash);
    this.#offers = null;
  }

  /** True if `password` is the nodes' secret, or the token of a current member. */
  accepts(password: ByteString, secret: ByteString): boolean {
    const hash = sha256(password);
    const known = [...this.#memberHashes, secret === '' ? null : sha256(secret)];
    return known.some((each) => each !== null && isSame(each, hash));
  }

  get #memberHashes(): (string | null)[] {
    const { configuration } = this.#replica.raftState;
    return [...this.#peerHashes].flatMap(([id, hash]) =>
      isMember(configuration, id) ? [hash] : [],
    );
  }

  /** Returns the AUTH command for the leader. It stays the same array until there is a reason to log in anew. */
  words(secret: ByteString): LoginWords {
    const { password } = this.#settings;
    if (secret !== this.#offers?.secret || password !== this.#offers.password)
      this.#offers = { secret, password, all: this.#allWords(secret), at: 0 };
    return this.#offers.all[this.#offers.at] ?? null;
  }

  #allWords(secret: ByteString): LoginWords[] {
    if (secret !== '') return [['auth', nodeUserName, secret]];
    const passwords = readingsOf(this.#settings).map((reading) => ['auth', reading]);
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

export function isNodeLogin(words: LoginWords): boolean {
  return words?.length === 3;
}
