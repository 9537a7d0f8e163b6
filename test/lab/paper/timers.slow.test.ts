/** Tries each choice of election timeouts with each accepted way of handling the timer. */

import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { explainTrace, type LabStage, scriptedTrialsOf } from '../../../src/lab/harness/index.ts';
import { CountedNodes } from '../harness/counted-nodes.ts';
import { subclass } from './designs.ts';
import type { Edit } from './rule.ts';
import { starterNode } from './starter-node.ts';
import { hardMoments, sampleElection, timeoutOf, timerDesigns } from './timers.ts';

const drawnOnce = [
  timeoutOf('this.drawn'),
  subclass('onStart() { this.drawn = 150 + 150 * this.random; super.onStart(); }'),
];
const fixedForEachNode = timeoutOf('100 + 50 * Number(this.id.slice(1))');
const reused = /^n\d has the same timeout of \d+ ms in each of its elections/;

/** Returns the first failure of a stage's scripted trials, which every seed gets, and the warnings before it. */
async function grade(stage: LabStage, edits: readonly Edit[]) {
  const nodes = new CountedNodes(await starterNode('timers', edits));
  const warnings: string[] = [];
  for (const trial of scriptedTrialsOf(stage)) {
    const trace = nodes.run(trial((_, found) => warnings.push(...found.map(({ text }) => text))));
    if (trace) return { failure: nodes.run(explainTrace(trace)), warnings };
  }
  return { failure: null, warnings };
}

for (const [design, edits] of Object.entries(timerDesigns)) {
  describe(`a node whose timer follows the design "${design}"`, () => {
    for (const [what, timeouts, cause] of [
      ['a timeout that it draws only once', drawnOnce, reused],
      ['the same timeout as all others', [timeoutOf('200')], reused],
      [
        'timeouts below the heartbeat interval',
        [timeoutOf('15 + 15 * this.random')],
        /^n\d set its election timer to \d\d ms/,
      ],
    ] as const) {
      test(`fails with ${what}, and gets a short run and the cause`, async () => {
        const { failure } = await grade('election', [...timeouts, ...edits]);
        assert.equal(failure?.harm.guarantee, 'progress');
        assert.ok(failure.trace.steps.length <= 2);
        assert.match(failure.cause?.text ?? '', cause);
      });
    }

    for (const [what, timeout, warning] of [
      ['a fixed timeout for each node', fixedForEachNode, reused],
      [
        'a range of 15 ms',
        timeoutOf('150 + 15 * this.random'),
        /timeouts between 15\d and 16\d ms/,
      ],
      ['a range of 25 ms', timeoutOf('150 + 25 * this.random'), /^$/],
    ] as const) {
      test(`passes the elections with ${what}, and is warned only if that is unsafe`, async () => {
        const { failure, warnings } = await grade('election', [timeout, ...edits]);
        assert.equal(failure, null);
        assert.match(warnings.join('\n'), warning);
      });
    }

    test('does not fail by chance with a narrow range that gets no warning', async () => {
      const NodeClass = await starterNode('luck', [timeoutOf('300 + 20 * this.random'), ...edits]);
      for (const [name, moment] of Object.entries(hardMoments)) {
        for (let seed = 1; seed <= 20; seed += 1)
          assert.ok(!sampleElection(NodeClass, moment, seed).hasFailed, `${name}, seed ${seed}`);
      }
    });
  });
}

test('fixed timeouts fail if a node with an old log always stands first, and restarts the timers of the others', async () => {
  const restarts = timerDesigns['restarts at a higher term'] ?? assert.fail();
  const { failure } = await grade('replication', [fixedForEachNode, ...restarts]);
  assert.match(failure?.cause?.text ?? '', reused);
});

test('a candidate that only ever asks again fails, and gets that as the cause', async () => {
  const { failure } = await grade('election', [
    [
      'this.observeTerm(this.currentTerm + 1);',
      "if (this.role !== 'candidate') this.observeTerm(this.currentTerm + 1);",
    ],
  ]);
  assert.match(failure?.cause?.text ?? '', /^n\d asked for votes again without leaving term \d/);
});

test('a candidate that asks again, and counts a vote of an earlier term, fails a scripted trial', async () => {
  const countsAny = subclass(
    'onRequestVoteReply(from, reply) { super.onRequestVoteReply(from, { ...reply, term: Math.max(reply.term, this.currentTerm) }); }',
  );
  const { failure } = await grade('election', [
    countsAny,
    ...(timerDesigns['asks again'] ?? assert.fail()),
  ]);
  assert.equal(failure?.harm.guarantee, 'election-safety');
});
