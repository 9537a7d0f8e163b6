import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MachinePeer } from '../../product/redis/peers.js';
import { probeFiles, readProbes, showTree } from './probes.js';

for (const file of probeFiles) {
  test(`scripts give the replies of Redis: ${file}`, () => {
    const machine = new MachinePeer();
    for (const { words, reply } of readProbes(file)) {
      machine.reset('7.0.15');
      assert.equal(showTree(machine.ask(words, 2)), reply, words[1]);
    }
  });
}
