/** Copies state machines, so that checkers can try commands without changing the original. */

import { CommandParts, StateMachine } from '../../../../src/core/kv/index.ts';
import { Keyspace } from '../../../../src/core/kv/store/keyspace.ts';
import { ScriptCache } from '../../../../src/core/kv/store/script-cache.ts';
import type { Store } from '../../../../src/core/kv/store/store.ts';
import { Users } from '../../../../src/core/kv/store/users.ts';
import { sha1 } from '../../../../src/core/lua/index.ts';
import { entriesOf } from '../../kv/content.ts';

/** Returns a copy of a state machine, with log time advanced to `logTimeMs`. */
export function copyOf(
  { keyspace, sessions, parts }: StateMachine,
  logTimeMs = keyspace.logTimeMs,
): StateMachine {
  const scripts = new ScriptCache(keyspace.scripts.runCount);
  for (const body of keyspace.scripts.values()) scripts.use(sha1(body), body);
  for (const library of keyspace.scripts.libraries.values()) scripts.libraries.set(library);
  const copy = new Keyspace(undefined, scripts, copyOfUsers(keyspace.users));
  copy.logTimeMs = keyspace.logTimeMs;
  copy.rules = keyspace.rules;
  for (const store of keyspace.filled()) copyKeys(store, copy.database(store.number));
  copy.ownership.changeCount = keyspace.ownership.changeCount;
  copy.recentWrites.restore(keyspace.recentWrites.count, keyspace.recentWrites.save());
  copy.logTimeMs = logTimeMs;
  copy.removeExpired();
  return new StateMachine(copy, sessions.copy(), new CommandParts(parts.unfinished));
}

/** The copy shares the user objects, which are immutable: an ACL change creates a new one. */
function copyOfUsers(users: Users): Users {
  const copy = new Users(users.births);
  for (const user of users.all()) copy.set(user);
  copy.secret = users.secret;
  return copy;
}

function copyKeys(from: Store, to: Store): void {
  for (const [key, value] of entriesOf(from)) {
    const own = typeof value === 'string' ? value : value.fork();
    to.set(key, own, from.deadlineMs(key));
    if (typeof own !== 'string' && typeof value !== 'string') own.version = value.version;
  }
}
