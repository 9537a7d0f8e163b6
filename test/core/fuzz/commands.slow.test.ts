import { test } from 'node:test';
import { quickCommandTarget } from './command-target.js';
import { runSeeds } from './fuzz-judge.js';

test('no command that the fuzzer draws makes the state machine throw', () => {
  runSeeds(quickCommandTarget, Number(process.env.SEED ?? 1), 40);
});
