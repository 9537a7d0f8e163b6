import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labStages, PaperRaft, stagesOfVersion } from '../../../src/lab/harness/index.ts';
import { correctVariants } from './correct-variants.ts';
import { CountedNodes, scriptedFailure, searchStage } from './counted-nodes.ts';
import { plantedBugs } from './planted-bugs.ts';
import { assertBlameless, assertCaught } from './search-checks.ts';

/**
 * A shrunk failing run normally has to be short. These bugs, listed by name, are allowed more steps. The one below only
 * appears when nine commands precede a client's retry.
 */
const longFailures: Record<string, number> = { 'only the last few clients are remembered': 30 };

for (const stage of labStages) {
  for (const [name, NodeClass] of Object.entries(plantedBugs[stage])) {
    test(`the grader's ${stage} stage catches this bug with each of ten seeds: ${name}`, () => {
      assert.ok(scriptedFailure(NodeClass, [stage]), 'only a random trial can catch it');
      for (let seed = 1; seed <= 10; seed += 1)
        assertCaught(NodeClass, stage, seed, longFailures[name]);
    });
  }
  for (const [name, NodeClass] of Object.entries(correctVariants[stage])) {
    test(`the grader's ${stage} stage reports no failure for this correct Raft implementation: ${name}`, () => {
      assert.equal(scriptedFailure(NodeClass, [stage]), null);
      for (let seed = 1; seed <= 50; seed += 1) assertBlameless(NodeClass, stage, seed);
    });
  }
}

test('the grader sends at most 105,000 inputs, such as messages and timeouts, to check the reference Raft in its first four stages', () => {
  const nodes = new CountedNodes(PaperRaft);
  for (const stage of stagesOfVersion(2)) assert.equal(nodes.run(searchStage(stage, 1)), null);
  assert.ok(nodes.inputs <= 105_000, `${nodes.inputs} inputs`);
});
