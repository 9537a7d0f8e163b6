/** The order in which `npm run bench:peers` measures the systems. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inRounds } from '../../../tools/peers/tables.ts';

/** Each letter of `systems` is a system. Returns the order of each round, and each system's turn numbers. */
async function run(systems: string, rounds: number, row?: number) {
  const turns: string[] = [];
  const measure = async (system: string) => ({ turn: turns.push(system) });
  const figure = await inRounds(rounds, [...systems], measure, row);
  const orders = Array.from({ length: rounds }, () => turns.splice(0, systems.length).join(''));
  return { orders, turnsBySystem: figure('turn') };
}

test('the benchmark rotates the order of the systems, and six rounds have all orders of three', async () => {
  assert.deepEqual((await run('abc', 6)).orders, ['abc', 'bca', 'cab', 'cba', 'bac', 'acb']);
  assert.deepEqual((await run('ab', 4)).orders, ['ab', 'ba', 'ba', 'ab']);
});

test("the benchmark continues the rotation in a table's next row", async () => {
  assert.deepEqual((await run('ab', 1, 1)).orders, ['ba']);
  assert.deepEqual((await run('abcd', 3, 1)).orders, ['dabc', 'dcba', 'cbad']);
});

test('the benchmark credits each figure to its system, whatever the order was', async () => {
  assert.deepEqual((await run('abc', 2)).turnsBySystem, [
    [1, 6],
    [2, 4],
    [3, 5],
  ]);
});
