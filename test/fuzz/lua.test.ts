import { test } from 'node:test';
import { runSeeds } from './fuzz-judge.js';
import { luaTarget } from './lua-target.js';

test('no script that the fuzzer draws makes the state machine throw', () => {
  runSeeds(luaTarget, Number(process.env.SEED ?? 1), 100);
});
