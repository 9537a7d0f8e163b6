import { test } from 'node:test';
import { runSeeds } from './fuzz-runner.ts';
import { quickLuaTarget } from './lua-target.ts';

test('no randomly generated Lua script makes the state machine throw', () => {
  runSeeds(quickLuaTarget, Number(process.env.SEED ?? 1), 100);
});
