import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Worker } from 'node:worker_threads';
import { SharedNumbers } from '../../../src/core/control/shared/shared-numbers.ts';
import { endWithTest } from '../../helpers/resources.ts';

function numbersOf(count: number) {
  const memory = new SharedArrayBuffer(8 + SharedNumbers.bytesOf(count));
  return { memory, numbers: new SharedNumbers(memory, 8, count), into: new Float64Array(count) };
}

test('a shared-memory array returns the numbers last written to it, and gets a new version with each write', () => {
  const { numbers, into } = numbersOf(3);
  const versions = [[1, 2, 3], [0.5, -2, 2 ** 53 - 1], [7]].map((written) => {
    numbers.write(written);
    const version = numbers.read(into);
    assert.deepEqual([...into.subarray(0, written.length)], written);
    assert.equal(version, numbers.version);
    return version;
  });
  assert.equal(new Set(versions).size, 3);
});

const writerCode = `
  const { workerData: { url, memory, count } } = require('node:worker_threads');
  import(url).then(({ SharedNumbers }) => {
    const numbers = new SharedNumbers(memory, 8, count);
    for (let value = 1; ; value += 1) numbers.write(Array(count).fill(value));
  });
`;

test('a reader of shared memory never sees a partial write, even if the writing thread is terminated', async (t) => {
  const count = 50;
  const { memory, numbers, into } = numbersOf(count);
  const url = new URL('../../../src/core/control/shared/shared-numbers.ts', import.meta.url).href;
  for (let round = 0; round < 3; round += 1) {
    const before = numbers.version;
    const workerData = { url, memory, count };
    const writer = endWithTest(t, new Worker(writerCode, { eval: true, workerData }));
    while (numbers.version === before) await new Promise(setImmediate);
    for (let reads = 0; reads < 20_000; reads += 1) {
      if (numbers.read(into) !== null) assert.equal(new Set(into).size, 1);
    }
    await writer.terminate();
    assert.equal(numbers.read(into), numbers.version);
    assert.equal(new Set(into).size, 1);
  }
});
