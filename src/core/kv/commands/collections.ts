/** What the commands on different types of collections have in common. For popping see popping.ts. */

import { type ByteString, integerReply } from '../../base/index.ts';
import type { CommandSpec } from '../command-spec/command.ts';
import type { Store } from '../store/store.ts';
import type { Collection } from '../values/collection.ts';

/** Announces that a command took elements from a key, and that the key is gone if none are left. */
export function announceRemoval(
  store: Store,
  kind: 'l' | 's',
  name: string,
  key: ByteString,
): void {
  if (store.owner.events === null) return;
  store.announce(kind, name, key);
  if (!store.has(key)) store.announce('g', 'del', key);
}

/** Returns what the specs of HLEN, LLEN, SCARD, ZCARD and XLEN share. */
export function counting(type: new () => Collection) {
  return {
    arity: 2,
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, inScripts: ['quick', 'lookUp'] },
    run: (store, args) => integerReply(store.read(args[0] ?? '', type)?.size ?? 0),
  } satisfies Partial<CommandSpec>;
}

/** Returns what the specs of HDEL, SREM and ZREM share. */
export function deleting(type: new () => Collection & { delete(name: ByteString): boolean }) {
  return {
    arity: -3,
    categories: ['fast'],
    access: 'RW delete',
    run: (store, args) =>
      integerReply(
        store.update(
          args[0] ?? '',
          type,
          (all) => args.slice(1).filter((name) => all.delete(name)).length,
        ),
      ),
  } satisfies Partial<CommandSpec>;
}
