import { test } from 'node:test';
import { runSeeds } from './fuzz-runner.js';
import { quickLuaTarget } from './lua-target.js';

test('no randomly generated Lua script makes the state machine throw', () => {
  runSeeds(quickLuaTarget, Number(process.env.SEED ?? 1), 100);
});
