/**
 * The encoding of ACL users from snapshot version 10 on. Each property is a separate snapshot field, so rules are not
 * parsed or validated again on restore. The older encoding is in store/user-lines.ts.
 */

import type { ByteString } from '../../base/index.ts';
import {
  parseDigits,
  parseFlag,
  type Restoration,
  restoreTexts,
} from '../encoding/snapshot-fields.ts';
import type { Selector, User } from '../store/user.ts';
import { Users } from '../store/users.ts';
import { encodeDigits, listItems, type SnapshotItem, textItem } from './store-snapshot-items.ts';

/** The fields of a user that only later snapshot versions have. */
interface UserFields {
  readonly hasOpenByRule: boolean;
  readonly hasSanitizing: boolean;
}

/**
 * Encodes the ACL users: how many were ever created, the nodes' secret for forwarding commands, and the count. Per
 * user: name, creation number, `on` and `nopass` (1 or 0), passwords, the number of extra selectors, the root selector,
 * and the extra ones. A selector is three count-prefixed lists: commands, keys and channels. With `hasOpenByRule`, the flag
 * `isOpenByRule` follows `nopass`, and is empty if absent. With `hasSanitizing`, the flag `skipsSanitizing` comes next.
 */
export function userItems(users: Users, fields: UserFields): Iterable<SnapshotItem> {
  // User objects are immutable, so they can be serialized lazily while later entries are applied.
  return itemsOf(users.births, users.secret, users.all(), fields);
}

function* itemsOf(
  births: number,
  secret: ByteString,
  all: readonly User[],
  fields: UserFields,
): Generator<SnapshotItem> {
  yield [encodeDigits(births), ...textItem(secret), encodeDigits(all.length)];
  for (const user of all) {
    yield textItem(user.name);
    yield [user.birth, Number(user.isOn), Number(user.isOpen)].map(encodeDigits);
    yield* laterItemsOf(user, fields);
    yield* listItems(user.passwords);
    yield [encodeDigits(user.selectors.length)];
    for (const { commands, keys, channels } of [user, ...user.selectors])
      for (const list of [commands, keys, channels]) yield* listItems(list);
  }
}

function* laterItemsOf(user: User, fields: UserFields): Generator<SnapshotItem> {
  if (fields.hasOpenByRule)
    yield textItem(user.isOpenByRule === undefined ? '' : `${Number(user.isOpenByRule)}`);
  if (fields.hasSanitizing) yield [encodeDigits(user.skipsSanitizing ? 1 : 0)];
}

export function* restoreUsers(fields: UserFields): Restoration<Users> {
  const births = parseDigits(yield);
  const secret = yield;
  const all: User[] = [];
  for (let left = parseDigits(yield); left > 0; left -= 1) all.push(yield* restoreUser(fields));
  return new Users(births, secret, all);
}

function* restoreUser(fields: UserFields): Restoration<User> {
  const name = yield;
  const birth = parseDigits(yield);
  const isOn = parseFlag(yield);
  const isOpen = parseFlag(yield);
  const openByRule = fields.hasOpenByRule ? yield : '';
  const flags =
    fields.hasSanitizing && parseFlag(yield) ? ({ skipsSanitizing: true } as const) : {};
  const passwords = yield* restoreTexts();
  const count = parseDigits(yield);
  const own = yield* restoreSelector();
  const selectors: Selector[] = [];
  while (selectors.length < count) selectors.push(yield* restoreSelector());
  const user = { ...own, ...flags, name, birth, isOn, isOpen, passwords, selectors };
  return openByRule === '' ? user : { ...user, isOpenByRule: parseFlag(openByRule) };
}

function* restoreSelector(): Restoration<Selector> {
  const commands = yield* restoreTexts();
  const keys = yield* restoreTexts();
  return { commands, keys, channels: yield* restoreTexts() };
}
