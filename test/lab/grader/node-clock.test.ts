import assert from 'node:assert/strict';
import { test } from 'node:test';
import { replayLab } from '../../../src/programs/library/lab.ts';
import { idleNode } from './programs.ts';

const trace = { nodes: 1, seed: 1, steps: [{ type: 'timeout', node: 'n1' } as const] };

test('a node gets nowMs in every input, whichever version of the protocol it declares', async () => {
  for (const version of [undefined, 3]) {
    const command = idleNode(`done.protocolVersion = ${version};
      if (!('nowMs' in JSON.parse(line))) throw new Error()`);
    assert.equal((await replayLab({ command, trace })).failure, null);
  }
});

test('a node that ends on a field that it does not know is reported', async () => {
  const command = idleNode(`if ('nowMs' in JSON.parse(line)) process.exit(7)`);
  const { failure } = await replayLab({ command, trace });
  assert.match(failure?.text ?? '', /exited with code 7/);
});
