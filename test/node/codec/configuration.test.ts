/** Tests the binary form of configurations. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Configuration, nodeId } from '../../../src/core/raft/index.ts';
import { readConfiguration, writeConfiguration } from '../../../src/node/codec/configuration.ts';
import { ByteReader, ByteWriter } from '../../../src/node/codec/index.ts';
import { fc } from '../../helpers/fast-check.ts';

const ids = fc.array(fc.string({ maxLength: 20 }).map(nodeId), { maxLength: 9 });

function written(configuration: Configuration): Uint8Array {
  const writer = new ByteWriter();
  writeConfiguration(writer, configuration);
  return writer.take();
}

test('a configuration with any ids and addresses survives encoding and decoding', async () => {
  const addresses = fc.uniqueArray(fc.string({ minLength: 1 }), { minLength: 1, maxLength: 9 });
  await fc.assert(
    fc.property(ids, ids, fc.option(addresses), (voters, learners, members) => {
      const pairs = (members ?? []).map((id) => [id, `${id}:1`] as const);
      const plain = { voters, learners };
      const configuration = members ? { ...plain, addresses: Object.fromEntries(pairs) } : plain;
      assert.deepEqual(readConfiguration(new ByteReader(written(configuration))), configuration);
    }),
    { examples: [[[], [], ['__proto__']]] },
  );
});

test('decoding a configuration with too many members throws LETO_DATA_DAMAGED', () => {
  const voters = Array.from({ length: 65 }, (_, at) => nodeId(`n${at}`));
  const bytes = written({ voters, learners: [] });
  assert.throws(() => readConfiguration(new ByteReader(bytes)), { code: 'LETO_DATA_DAMAGED' });
});

test('decoding a member id that lacks its address throws LETO_DATA_DAMAGED', () => {
  const bytes = Uint8Array.from([0, 0, 1, 1, 0x61]);
  assert.throws(() => readConfiguration(new ByteReader(bytes)), { code: 'LETO_DATA_DAMAGED' });
});
