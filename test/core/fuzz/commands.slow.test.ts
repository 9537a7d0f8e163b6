import { test } from 'node:test';
import { quickCommandTarget } from './command-target.ts';
import { runSeeds } from './fuzz-runner.ts';

test('no randomly generated command makes the state machine throw', () => {
  runSeeds(quickCommandTarget, Number(process.env.SEED ?? 1), 40);
});
