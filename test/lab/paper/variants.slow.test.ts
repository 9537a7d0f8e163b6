import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explainTrace, labStages } from '../../../src/lab/harness/index.ts';
import { CountedNodes, scriptedFailure } from '../harness/counted-nodes.ts';
import { starterNode } from './starter-node.ts';
import { paperNodes } from './variants.ts';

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
  'vote-not-sent': /noted a vote for n\d, but sent it no RequestVoteReply/,
  'reply-reports-number-of-entries': /replied with matchIndex \d+ to a request that ends at/,
  'late-snapshot-installed': /failed on a snapshot up to index 1, when it had applied index 2/,
  'append-before-snapshot-rejected': /never accepts AppendEntries .* which its snapshot .* covers/,
  'covered-entries-stored-again': /failed on AppendEntries .* which its snapshot .* covers/,
};

const harmful = await paperNodes('harmful');

test('each expected cause belongs to a variant', () => {
  assert.deepEqual(
    Object.keys(causes).filter((name) => !(name in harmful)),
    [],
  );
});

for (const [name, NodeClass] of Object.entries(harmful)) {
  test(`a node that misreads a rule of the paper fails with every seed, and gets a cause: ${name}`, () => {
    const trace = scriptedFailure(NodeClass, labStages) ?? assert.fail('no scripted trial fails');
    const failure = new CountedNodes(NodeClass).run(explainTrace(trace));
    assert.match(failure?.cause?.text ?? '', causes[name] ?? /^n\d /);
  });
}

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
