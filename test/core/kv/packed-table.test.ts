/** Tests the hash table in which a large store packs its short keys. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { placeHash, shardOf } from '../../../src/core/kv/hashing/shards.ts';
import { type FrozenKeys, PackedKeys } from '../../../src/core/kv/store/packed-keys.ts';
import { keysAt, valueAt } from '../../../src/core/kv/store/packed-records.ts';
import { fc } from '../../helpers/fast-check.ts';

const hashes = {
  'good hashes': placeHash,
  'colliding hashes': (key: string) => Number(key) % 7,
};

for (const [name, hashOf] of Object.entries(hashes)) {
  test(`the PackedKeys hash table behaves like a Map, and its frozen copies never change (${name})`, async () => {
    const change = fc.record({
      keys: fc.tuple(fc.nat(400), fc.nat(200)),
      value: fc.option(fc.constantFrom('', 'a', 'b', '\u0000\u00ff', 'v'.repeat(127)), { freq: 2 }),
      freezes: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 20 }), (changes) => {
        const [packed, model] = [new PackedKeys(), new Map<string, string>()];
        let [frozen, expected] = [packed.freeze(), new Map(model)];
        for (const { keys, value, freezes } of changes) {
          for (let at = keys[0]; at <= keys[0] + keys[1]; at += 1)
            replaceInBoth(packed, model, `${at}`, value, hashOf(`${at}`));
          assert.deepEqual(packed.keys().sort(), [...model.keys()].sort());
          assert.deepEqual(entriesOf(frozen), [...expected].sort());
          if (freezes) [frozen, expected] = [packed.freeze(), new Map(model)];
        }
      }),
    );
  });
}

function replaceInBoth(
  packed: PackedKeys,
  model: Map<string, string>,
  key: string,
  value: string | null,
  hash: number,
): void {
  assert.equal(packed.get(key, hash), model.get(key));
  const isOverwritten = value !== null && packed.maybeOverwrite(key, value, hash) !== null;
  if (!isOverwritten) assert.equal(packed.take(key, hash), model.get(key));
  const isKept = isOverwritten || (value !== null && packed.maybeAdd(key, value, hash));
  if (isKept) model.set(key, value);
  else model.delete(key);
}

function entriesOf({ bytes, positions }: FrozenKeys): string[][] {
  const all = positions();
  return keysAt(bytes, all)
    .map((key, at) => [key, valueAt(bytes, all[at] as number)])
    .sort();
}

test('PackedKeys.restore rejects records that are truncated, too long, duplicated or in the wrong shard', () => {
  const record = '\u0001a\u00011';
  const shard = shardOf(placeHash('a'));
  assert.equal(new PackedKeys().restore(shard, record), 1);
  const long = `\u0001a\u0080${'v'.repeat(128)}`;
  for (const records of [record.slice(0, -1), record.slice(0, -2), long, record + record])
    assert.throws(() => new PackedKeys().restore(shard, records), { code: 'LETO_ASSERTION' });
  assert.throws(() => new PackedKeys().restore(shard + 1, record), { code: 'LETO_ASSERTION' });
});

test('PackedKeys releases its memory when its keys are removed', () => {
  const packed = new PackedKeys();
  const keys = Array.from({ length: 5000 }, (_, at) => `key:${at}`);
  for (const key of keys) assert.ok(packed.maybeAdd(key, key, placeHash(key)));
  for (const key of keys) packed.take(key, placeHash(key));
  assert.ok(packed.freeze().bytes.length <= 1024);
});
