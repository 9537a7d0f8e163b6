/**
 * Defines the tests for one set of independently written nodes. Each set has a separate test file,
 * because together they would come close to the time limit per file.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scriptedFailure } from '../harness/counted-nodes.ts';
import { assertPassesCleanly } from '../harness/search-checks.ts';
import { independentNodes, stagesOfSet } from './sets.ts';

export async function testSet(set: string): Promise<void> {
  for (const [name, NodeClass] of Object.entries(await independentNodes(set, 'harmful'))) {
    test(`the grader fails a buggy Raft implementation with every seed: ${name} (${set} set)`, () => {
      assert.ok(scriptedFailure(NodeClass, stagesOfSet(set)));
    });
  }
  for (const [name, NodeClass] of Object.entries(await independentNodes(set, 'correct'))) {
    test(`the grader passes a correct Raft implementation without warnings: ${name} (${set} set)`, () => {
      for (const stage of stagesOfSet(set)) assertPassesCleanly(NodeClass, stage);
    });
  }
}
