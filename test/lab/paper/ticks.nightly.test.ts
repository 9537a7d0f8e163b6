/** Ticks and PreVote both use up the inputs of a trial, so such a node is the slowest to reach the aims of a stage. */

import { test } from 'node:test';
import { labStages } from '../../../src/lab/harness/index.ts';
import { assertPassesCleanly } from '../harness/search-checks.ts';
import { preVote, subclass } from './designs.ts';
import { starterNode } from './starter-node.ts';

const ticks = subclass(`
  ticksLeft = 0;
  resetElectionTimer() {
    this.ticksLeft = 15 + Math.floor(15 * this.random);
    this.setElectionTimer(10);
  }
  onElectionTimeout() {
    if (--this.ticksLeft <= 0) super.onElectionTimeout();
  }`);

test('a correct node with PreVote, whose election timeout is 15 to 29 ticks, passes with rounds to spare', async () => {
  const NodeClass = await starterNode('ticks', [preVote, ticks]);
  for (const stage of labStages) assertPassesCleanly(NodeClass, stage);
});
