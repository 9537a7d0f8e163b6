/** Tests which programs get the input field `nowMs`, over real pipes. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { replayLab } from '../../../src/programs/library/lab.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { idleNode } from './programs.ts';

/** Runs one node through a timeout. `starts` says for each of its processes whether it got `nowMs`. */
async function replayOn(t: TestContext, code: string) {
  const cwd = temporaryFolder(t);
  const command = idleNode(`const hasClock = 'nowMs' in JSON.parse(line);
    const isFirstStart = !fs.existsSync('starts');
    if (count === 1) fs.appendFileSync('starts', hasClock ? '+' : '-');
    ${code}`);
  const trace = { nodes: 1, seed: 1, steps: [{ type: 'timeout', node: 'n1' } as const] };
  const { failure } = await replayLab({ command, cwd, trace });
  return { failure, starts: readFileSync(join(cwd, 'starts'), 'utf8') };
}

test('a node of protocol 2 that refuses unknown fields runs without nowMs, and is tried with it only at first', async (t) => {
  for (const refusal of ['throw new Error("unknown field")', 'return console.log("bad input")']) {
    const { failure, starts } = await replayOn(t, `if (hasClock) ${refusal}`);
    assert.deepEqual([failure, starts], [null, '+-+--']);
  }
});

test('a node gets nowMs from its first input on, whichever version it declares', async (t) => {
  for (const version of [undefined, 3]) {
    const code = `done.protocolVersion = ${version}; if (!hasClock) throw new Error()`;
    assert.deepEqual(await replayOn(t, code), { failure: null, starts: '++' });
  }
});

test('a node whose first start fails for another reason is reported, and does not lose its clock', async (t) => {
  const { failure, starts } = await replayOn(t, 'if (isFirstStart) process.exit(7)');
  assert.match(failure?.text ?? '', /exited with code 7/);
  assert.match(starts, /^\+-\++$/);
});

test('a node of protocol 3 must accept nowMs', async (t) => {
  const { failure } = await replayOn(t, 'done.protocolVersion = 3; if (hasClock) process.exit(7)');
  assert.match(failure?.text ?? '', /exited with code 7/);
});
