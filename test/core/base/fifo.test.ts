/** Tests that `Fifo`, the queue on the hot path, behaves like an array with `push` and `shift`. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Fifo, Prng } from '../../../src/core/base/index.ts';

test('a Fifo returns its items in insertion order while it grows and shrinks', () => {
  const prng = new Prng(1);
  const fifo = new Fifo<{ readonly number: number }>();
  const model: { readonly number: number }[] = [];
  // The queue grows first and then drains, so it has to release space while it still holds items.
  for (let number = 0; number < 20_000; number += 1) {
    const isGrowing = number < 6000;
    if (prng.chance(isGrowing ? 0.8 : 0.4)) {
      fifo.add({ number });
      model.push({ number });
    } else {
      assert.deepEqual(fifo.first, model[0]);
      assert.deepEqual(fifo.take(), model.shift());
    }
    assert.equal(fifo.length, model.length);
  }
  while (model.length > 0) assert.deepEqual(fifo.take(), model.shift());
  assert.equal(fifo.take(), undefined);
  fifo.add({ number: 1 });
  fifo.clear();
  assert.equal(fifo.length, 0);
});
