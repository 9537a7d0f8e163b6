/** The queue of the hot path behaves as an array with `push` and `shift`. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Fifo, Prng } from '../../../src/core/base/index.js';

test('a Fifo gives its items back in order, however many wait', () => {
  const prng = new Prng(1);
  const fifo = new Fifo<{ readonly number: number }>();
  const model: { readonly number: number }[] = [];
  // It grows first, so that it has to give space back while items wait, and then runs empty.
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
