import { test } from 'node:test';
import { assertGolden } from '../../helpers/golden.ts';
import { MachinePeer } from '../../product/redis/peers.ts';
import { probeFiles, readProbes, showTree } from './probes.ts';

for (const file of probeFiles) {
  test(`the scripts in ${file} return the same replies as Redis`, () => {
    const machine = new MachinePeer();
    for (const { words, reply } of readProbes(file)) {
      machine.ask(['flushall'], 2);
      const advice = `The expected reply is that of Redis itself, so fix the code. The script:\n${words[1]}`;
      assertGolden(showTree(machine.ask(words, 2)), reply, advice);
    }
  });
}
