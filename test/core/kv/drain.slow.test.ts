/**
 * Tests that BullMQ's drain script, which empties a queue in one call, stays within the limit on a Lua script's steps
 * even for a long queue.
 */

import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { newMachine } from '../../helpers/machines.ts';
import { run, show } from './transcript.ts';

const { drain } = createRequire(import.meta.url)('bullmq/dist/cjs/scripts/index.js');

const jobCount = 500;
const promisedJobCount = 150_000;
const margin = 1.4;
const prefix = 'bull:welcome-emails:';
const keys = ['wait', 'paused', 'delayed', 'prioritized', 'repeat'].map((name) => prefix + name);

for (const state of ['wait', 'delayed', 'prioritized'])
  test(`BullMQ's drain script can remove ${promisedJobCount} "${state}" jobs within the Lua execution limit (extrapolated from fewer jobs)`, () => {
    const machine = newMachine();
    const ask = (...words: string[]) => show(run(machine, words));
    for (let id = promisedJobCount; id > promisedJobCount - jobCount; id -= 1) {
      ask('hset', prefix + id, 'name', 'welcome', 'data', '{}');
      if (state === 'wait') ask('lpush', prefix + state, `${id}`);
      else ask('zadd', prefix + state, `${id}`, `${id}`);
    }
    // Load the script first, because compiling it does not count toward the step limit and must not be measured.
    ask('script', 'load', drain.content);
    machine.takeSteps();
    assert.equal(ask('eval', drain.content, '5', ...keys, prefix, '1'), '(nil)');
    assert.equal(machine.keyspace.size, 0);
    const steps = (machine.takeSteps() * promisedJobCount) / jobCount;
    assert.ok(steps * margin < machine.keyspace.rules.scriptLimits.steps, `${steps} steps`);
  });
