import { test } from 'node:test';
import { runSeeds } from './fuzz-judge.js';
import { quickLuaTarget } from './lua-target.js';

test('no script that the fuzzer draws makes the state machine throw', () => {
  runSeeds(quickLuaTarget, Number(process.env.SEED ?? 1), 100);
});
