/** Compares Lua's operators and libraries at the boundaries of their arguments with the recorded results of Redis 7.2. */

import { test } from 'node:test';
import { MachinePeer } from '../../product/redis/peers.ts';
import { assertRecorded } from '../kv/recordings.ts';
import { answersIn, boundaryScripts, luaTable } from './boundaries.ts';

test(`the calls in ${luaTable} have the same results as in Redis`, () => {
  const machine = new MachinePeer();
  const answers = boundaryScripts().flatMap((words) => answersIn(machine.ask(words, 2)));
  assertRecorded(luaTable, answers, 'redis/boundaries');
});
