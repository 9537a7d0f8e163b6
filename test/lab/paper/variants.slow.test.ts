import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  explainTrace,
  type LikelyCause,
  labStages,
  scriptedTrialsOf,
} from '../../../src/lab/harness/index.ts';
import { CountedNodes, scriptedFailure } from '../harness/counted-nodes.ts';
import { expectedVerdict, judgedFailure } from './causes.ts';
import { designs } from './designs.ts';
import type { Variant } from './rule.ts';
import { starterNode } from './starter-node.ts';
import { paperNodes, variants } from './variants.ts';
import { fieldRules } from './wrong-fields.ts';

/** The mistakes whose harm could also be blamed on another node or another rule, or that crash the node. */
const causes: Record<string, RegExp> = {
  'follower-does-not-persist-log': /relied on its log without persisting it/,
  'next-index-kept-from-earlier-term': /failed as it won again\. In term 1, nextIndex\[n\d\] was/,
  'next-index-lowered-without-limit': /set nextIndex\[n\d\] to 0/,
  'entries-start-after-match-index': /entries that are not those after prevLogIndex 1/,
  'previous-entry-not-checked':
    /failed on AppendEntries with prevLogIndex 1, where it has no entry/,
  'heartbeat-rejection-not-sent': /keeps getting AppendEntries .* and never replies/,
  'follower-commit-goes-back': /lowered its commitIndex/,
  'leader-applies-only-on-client-request': /but its lastApplied is still/,
  'commit-checked-only-on-client-request': /has not committed index \d+, which .* have confirmed/,
  'vote-kept-in-later-term': /but kept its vote for/,
  'stale-snapshot-acknowledged': /replied with matchIndex 1 to a snapshot from an earlier term/,
  'snapshot-reply-reports-whole-log': /replied with matchIndex \d+ to a snapshot up to index 1/,
  'discarded-entries-read-for-sending': /failed when n\d needed entries that only its snapshot/,
  'clients-persisted-without-the-store': /before this restart, and did not apply it again/,
  'empty-value-read-as-missing': /with null, but by its log the value is the empty string/,
  'prev-log-term-is-current-term': /sent n\d prevLogIndex \d+ and prevLogTerm \d+, but has no such/,
  'only-newest-entry-sent':
    /got a refusal of prevLogIndex \d+ from n\d, and never sends it an earlier/,
  'next-index-not-used': /had lowered nextIndex\[n\d\] to \d+, but sent n\d prevLogIndex/,
  'vote-not-sent': /noted a vote for n\d, but sent it no RequestVoteReply/,
  'reply-reports-number-of-entries': /replied with matchIndex \d+ to a request that ends at/,
  'late-snapshot-installed': /failed on a snapshot up to index 1, when it had applied index 2/,
  'append-before-snapshot-rejected': /never accepts AppendEntries .* which its snapshot .* covers/,
  'covered-entries-stored-again': /failed on AppendEntries .* which its snapshot .* covers/,
};

const harmful = variants.filter(({ harmless }) => !harmless);
const fieldMistakes = new Set(fieldRules.flatMap((rule) => rule.variants).map(({ name }) => name));

test('each expected cause belongs to a variant', () => {
  assert.deepEqual(
    Object.keys(causes).filter((name) => !harmful.some((variant) => variant.name === name)),
    [],
  );
});

function testCause(variant: Variant, design = ''): void {
  const { name } = variant;
  test(`a node that misreads a rule of the paper fails with every seed, and the cause names its node and handler: ${name}${design && ` with ${design}`}`, async () => {
    const { verdict, cause } =
      (await judgedFailure(variant, designs[design] ?? [])) ??
      assert.fail('no scripted trial fails');
    assert.equal(verdict, expectedVerdict(name, design), cause?.text);
    assert.match(cause?.text ?? '', causes[name] ?? /^n\d /);
  });
}

const variantNamed = (name: string) =>
  variants.find((one) => one.name === name) ?? assert.fail(name);

for (const variant of harmful.filter(({ name }) => !fieldMistakes.has(name))) testCause(variant);

// The nightly tier has all mistakes in all designs.
for (const [name, design] of [
  ['prev-log-term-is-current-term', 'shortcuts'],
  ['candidate-id-is-the-voter', 'PreVote in RequestVote'],
  ['equal-log-refused', 'PreVote in RequestVote'],
  ['candidate-never-tries-again', 'PreVote in RequestVote'],
  ['repeated-election-keeps-term', 'fields of its own'],
  ['append-reply-has-last-log-term', 'batches'],
  ['rejection-ignored', 'one entry per message'],
  ['next-index-not-raised', 'one entry per message'],
  ['reply-reports-next-index', 'pipelining'],
  ['snapshot-reply-has-term-of-snapshot', ''],
  ['leader-commit-is-match-index', ''],
] as const)
  testCause(variantNamed(name), design);

test('a deposed leader that keeps its vote is warned with every seed', async () => {
  const { name, edits } = variantNamed('deposed-leader-keeps-vote');
  const nodes = new CountedNodes(await starterNode(name, edits));
  const warnings: LikelyCause[] = [];
  for (const trial of [...scriptedTrialsOf('election'), ...scriptedTrialsOf('replication')])
    nodes.run(trial((_, found) => warnings.push(...found)));
  assert.match(warnings[0]?.text ?? '', /^(n\d) moved to term \d+, but kept its vote for \1 /);
  assert.equal(warnings[0]?.handler, 'AppendEntriesReply');
});

test('a typo in the code for an unusual input is not blamed on a rule of Raft', async () => {
  const NodeClass = await starterNode('typo', [
    ['this.sendSnapshot(peer);', 'sendSnapshot(peer);'],
  ]);
  const trace = scriptedFailure(NodeClass, ['snapshots']) ?? assert.fail('no scripted trial fails');
  const failure = new CountedNodes(NodeClass).run(explainTrace(trace));
  assert.deepEqual([failure?.harm.guarantee, failure?.cause], ['program', null]);
});

for (const [name, NodeClass] of Object.entries(await paperNodes('harmless'))) {
  test(`the scripted trials pass a node whose departure from the paper does no harm: ${name}`, () => {
    assert.equal(scriptedFailure(NodeClass, labStages), null);
  });
}
