/** The digest of a whole state machine: the running sums of its databases, and what else is part of the state. */

import { combine, digestOfAll, digestOfNumber } from '../hashing/digest.js';
import type { Keyspace } from '../store/keyspace.js';
import { describeUser, type User } from '../store/user.js';
import type { Sessions } from './sessions.js';

/** Caches each user's digest, which is safe because User objects are immutable. */
const userDigests = new WeakMap<User, number>();

/** Returns an unsigned 32-bit digest of the whole state. It uses each database's running sum, and reads no keys. */
export function digestOfState(keyspace: Keyspace, sessions: Sessions): number {
  const { logTimeMs, rules, ownership, scripts, users, usedBytes } = keyspace;
  const numbers = [
    ...[logTimeMs, rules.number, ownership.changeCount, usedBytes, sessions.size],
    ...[scripts.runCount, scripts.size, scripts.libraries.size],
    ...keyspace.filled().flatMap(({ number, digest }) => [number, digest]),
    ...users.all().map(digestOfUser),
  ];
  return numbers.reduce((digest, number) => combine(digest, digestOfNumber(number)), 0) >>> 0;
}

function digestOfUser(user: User): number {
  const digest = userDigests.get(user) ?? digestOfAll(describeUser(user));
  userDigests.set(user, digest);
  return digest;
}
