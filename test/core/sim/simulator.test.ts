/** Runs the first seeds, and checks that runs are deterministic and use every command. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.ts';
import { allCommands } from '../../../src/core/kv/index.ts';
import { drawCommand, maybeReplace } from './commands.ts';
import { quickSeeds, steps, testSeeds } from './seed-range.ts';
import { drawSettings } from './settings.ts';
import { simulate } from './simulation.ts';
import { Trace } from './trace.ts';

function tracedRun(seed: number) {
  const trace = new Trace(Number.MAX_SAFE_INTEGER);
  const { hash } = simulate({ seed, steps, trace });
  return { hash, text: trace.lines.join('\n') };
}

testSeeds(1, quickSeeds);

test('the same seed produces the same trace, byte for byte', () => {
  for (const seed of [1, 2, 3]) {
    const first = tracedRun(seed);
    assert.ok(first.text.length > 10_000);
    assert.deepEqual(tracedRun(seed), first);
    assert.equal(simulate({ seed, steps }).hash, first.hash, 'the trace changed the run');
  }
});

test('different seeds give different runs', () => {
  const hashes = [1, 2, 3, 4, 5].map((seed) => simulate({ seed, steps }).hash);
  assert.equal(new Set(hashes).size, hashes.length);
});

test('the simulated workload sends every supported data command', () => {
  const prng = new Prng(1);
  const workload = { ...drawSettings(prng).workload, rareShare: 0.5 };
  const unsent = new Set([...allCommands()].map(({ name }) => name));
  for (let number = 0; number < 50_000 && unsent.size > 0; number += 1) {
    const command = drawCommand(prng, workload, number);
    unsent.delete(maybeReplace(command, prng, workload, number).spec.name);
  }
  assert.deepEqual([...unsent], []);
});

test("the simulator's random faults include a disk that fails to save a snapshot", () => {
  const seeds = Array.from({ length: quickSeeds }, (_, at) => at + 1);
  assert.ok(seeds.some((seed) => tracedRun(seed).text.includes('snapshot dropped')));
});
