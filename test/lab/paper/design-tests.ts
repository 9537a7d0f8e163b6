/**
 * Tries each mistake in each design, because students make their mistakes in a design of their own. Two test files share
 * the designs, because one would come close to the time limit per file.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labStages } from '../../../src/lab/harness/index.ts';
import { CountedNodes, searchStage } from '../harness/counted-nodes.ts';
import { assertPassesCleanly } from '../harness/search-checks.ts';
import { expectedVerdict, judgedFailure } from './causes.ts';
import { designs } from './designs.ts';
import type { Edit } from './rule.ts';
import { starterNode } from './starter-node.ts';
import { variants } from './variants.ts';

const alwaysMatches =
  'A leader sends its no-op until the follower confirms it, so an empty request only reaches a log that matches.';

/** The mistakes that a design makes harmless, each with the reason. */
const harmless: Record<string, Record<string, string>> = {
  'a no-op': {
    'heartbeat-skips-previous-entry-check': alwaysMatches,
    'heartbeat-rejection-not-sent': alwaysMatches,
    'rejected-heartbeat-ignored': alwaysMatches,
    'append-has-last-log-term': "A leader's last entry is always of its own term.",
    'follower-commits-only-current-term':
      "Once the no-op is committed, the leader's commitIndex is always at an entry of its own term.",
    'entries-sent-only-if-one-is-of-current-term':
      "A leader's last entry is always of its own term, so nothing is held back.",
  },
  'one entry per message': {
    'one-entry-committed-per-rise-of-match-index':
      "Each reply confirms at most one more entry of the leader's term.",
  },
  pipelining: {
    'reply-reports-previous-index':
      'The next request begins after all that was sent, so the reply to it confirms those entries.',
  },
  'backing off by term': {
    'next-index-raised-when-sending':
      'Each refusal names an index before the refused one, so the repair does not depend on nextIndex.',
  },
};

const harmful = variants.filter((variant) => !variant.harmless);

export function testDesigns(half: 0 | 1): void {
  const all = Object.entries({ 'Figure 2 alone': [], ...designs });
  for (const [design, edits] of all.filter((_, at) => at % 2 === half)) testDesign(design, edits);
}

function testDesign(design: string, edits: readonly Edit[]): void {
  test(`a correct node with ${design} passes without a warning`, async () => {
    const NodeClass = await starterNode('design', edits);
    for (const stage of labStages) assertPassesCleanly(NodeClass, stage);
  });

  test(`every seed fails each mistake that is still harmful with ${design}, and the cause names its node and handler`, async () => {
    const missed: string[] = [];
    const verdicts: Record<string, string> = {};
    const expected: Record<string, string> = {};
    for (const variant of harmful) {
      const { name } = variant;
      const found = await judgedFailure(variant, edits);
      if (!found) missed.push(name);
      else [verdicts[name], expected[name]] = [found.verdict, expectedVerdict(name, design)];
    }
    assert.deepEqual(missed.sort(), Object.keys(harmless[design] ?? {}).sort());
    assert.deepEqual(verdicts, expected);
  });

  for (const { name, edits: mistake } of harmful.filter(({ name }) => harmless[design]?.[name])) {
    test(`random trials find no harm in ${name} with ${design}`, async () => {
      const nodes = new CountedNodes(await starterNode(name, [...mistake, ...edits]));
      for (const stage of labStages) assert.equal(nodes.run(searchStage(stage, 1)), null);
    });
  }
}
