import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';

/**
 * The main threads of Node and Chrome have a stack of 984 KiB; our nodes' worker threads have 4
 * MiB.
 */
const halfStackKiB = 492;
/** Keeps all code in V8's interpreter. `--jitless` would also turn off WebAssembly, with which Node strips types. */
const interpreted = ['--no-sparkplug', '--no-maglev', '--no-turbofan'];

for (const ruleSet of [1, latestRuleSet.number])
  test(`deeply nested scripts hit Lua's depth limit instead of overflowing the JavaScript stack, even at half the default stack size (rule set ${ruleSet})`, async () => {
    const program = fileURLToPath(new URL('run-deepest-scripts.ts', import.meta.url));
    const flags = [...interpreted, `--stack-size=${halfStackKiB}`];
    const { stdout } = await promisify(execFile)(process.execPath, [
      ...flags,
      program,
      `${ruleSet}`,
    ]);
    const replies = stdout.trimEnd().split('\n');
    assert.ok(
      replies.includes('["C stack overflow", (integer) 197]'),
      'a recursion reached the limit',
    );
    assert.equal(replies.at(-1), '(integer) 200000');
  });
