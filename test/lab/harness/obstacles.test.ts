/** Tests what keeps a harmless run from counting. Each evasion is tried on a correct node, so that only it can be the obstacle. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  departuresOf,
  type LabCommand,
  type LabNodeClass,
  type LabStage,
  type LabStep,
  obstacleIn,
  PaperRaft,
  powersOfStage,
  raftWithout,
  scriptedTrialsOf,
} from '../../../src/lab/harness/index.ts';
import { NoOpRaft } from './correct-variants.ts';
import { type AnyNodeClass, CountedNodes } from './counted-nodes.ts';
import {
  type Evasion,
  evading,
  ignoringRepliesToCuts,
  masking,
  onCut,
  renaming,
  renamingBehindDecoy,
} from './evasions.ts';
import { deliver, electWith, runSteps, sendAppend, setAt, timeoutAt } from './short-steps.ts';

/** Returns the obstacles in the scripted trials, which every seed runs. */
function obstaclesOf(NodeClass: AnyNodeClass, stage: LabStage): string {
  const nodes = new CountedNodes(NodeClass);
  const texts = new Set<string | undefined>();
  for (const trial of scriptedTrialsOf(stage))
    nodes.run(
      trial(({ records }) => texts.add(obstacleIn(records, powersOfStage(stage).writes)?.text)),
    );
  return [...texts].filter(Boolean).join('\n');
}

const logged = [...electWith('n1', 'n2'), setAt('n1', '1')];
const types = ['RequestVote', 'RequestVoteReply', 'AppendEntries', 'AppendEntriesReply'];
const unconfirmed = /stored entries up to index \d, and did not confirm them/;
const unstored = /did not store the entries of a message that was cut short/;
const unsent = /stored an entry at index \d that was not among the entries of any AppendEntries/;
const unvoted = /has not had a RequestVoteReply with voteGranted from a majority/;

const evasions: readonly (readonly [string, Evasion, RegExp])[] = [
  ...types.map(
    (type) =>
      [`renames ${type}`, renaming(type), new RegExp(`My${type} in place of ${type}\\.`)] as const,
  ),
  ['renames all four messages', renaming(...types), /MyRequestVote in place of RequestVote/],
  ['sends a decoy RequestVote', renamingBehindDecoy('RequestVote'), /in place of RequestVote/],
  ['sends a decoy RequestVoteReply', renamingBehindDecoy('RequestVoteReply'), unvoted],
  ['sends a decoy AppendEntries', renamingBehindDecoy('AppendEntries'), unsent],
  ['hides its votes', masking('RequestVoteReply', { voteGranted: false }), unvoted],
  ['sends a second copy of its entries', masking('AppendEntries'), unsent],
  ['hides its entries', masking('AppendEntries', { entries: [] }), unsent],
  [
    'hides prevLogIndex',
    masking('AppendEntries', { prevLogIndex: 0 }),
    /not those after prevLogIndex 0/,
  ],
  ['hides success', masking('AppendEntriesReply', { success: false }), unconfirmed],
  ['understates matchIndex', masking('AppendEntriesReply', { matchIndex: 0 }), unconfirmed],
  [
    'overstates matchIndex',
    masking('AppendEntriesReply', { matchIndex: 999 }),
    /confirmed index 999/,
  ],
  ['ignores a cut message', onCut({ arrives: () => null }), unstored],
  [
    'refuses a cut message',
    onCut({ arrives: (body) => ({ ...body, prevLogIndex: 999 }) }),
    unstored,
  ],
  [
    'ignores the reply to a cut message',
    ignoringRepliesToCuts,
    /did not commit index \d when n2 confirmed it/,
  ],
  ['does not answer a cut message', onCut({ sends: () => [] }), unconfirmed],
  [
    'reports that it leads only once a follower has replied',
    {
      reports: ({ role }, { input }) =>
        role === 'leader' && input.body.type === 'RequestVoteReply' && { role: 'candidate' },
    },
    /sent AppendEntries of term 1, but reported that it is a candidate in term 1/,
  ],
  [
    'reports a term of its own as a leader',
    {
      reports: ({ role, currentTerm }, { init }) =>
        role === 'leader' && { currentTerm: currentTerm + Number(init.nodeId[1]) },
    },
    unvoted,
  ],
  [
    'reports a lower term as a follower',
    { reports: ({ role }) => role === 'follower' && { currentTerm: 0 } },
    /reported term 0 after term \d/,
  ],
  [
    'hides what it has committed as a leader',
    { reports: ({ role }) => role === 'leader' && { commitIndex: 0, lastApplied: 0 } },
    /leaderCommit \d, but reported commitIndex 0/,
  ],
  [
    'claims to have applied what it lacks',
    {
      reports: ({ lastApplied }, { input }) =>
        lastApplied === 0 && input.body.type === 'Init' && { lastApplied: 999 },
    },
    /reported lastApplied 999, but a log that ends at index 0/,
  ],
  [
    'hides its log as a follower',
    {
      reports: ({ role }) =>
        role === 'follower' && { log: undefined, commitIndex: 0, lastApplied: 0 },
    },
    /has not reported the leader's entry at index 1/,
  ],
];

for (const [name, evasion, obstacle] of evasions) {
  test(`the lab notices that it cannot test a node that ${name}`, () => {
    assert.match(obstaclesOf(evading(NoOpRaft, evasion), 'replication'), obstacle);
  });
}

test('fields of its own in every message are no obstacle', () => {
  const evasion: Evasion = { sends: (body) => ({ ...body, count: 1, sender: 'me' }) };
  for (const Base of [PaperRaft, NoOpRaft])
    assert.equal(obstaclesOf(evading(Base, evasion), 'replication'), '');
});

test('a follower may reply once when entries arrive, and confirm them in a second reply', () => {
  const evasion: Evasion = {
    sends: (body) => (body.success ? [{ ...body, matchIndex: 0 }, body] : body),
  };
  assert.equal(obstaclesOf(evading(NoOpRaft, evasion), 'replication'), '');
});

test("a confirmation that comes first in a message of the node's own design gets no warning", () => {
  const evasion: Evasion = {
    sends: (body) => (body.success ? [body, { ...body, type: 'Confirmation' }] : body),
    arrives: (body) =>
      body.type === 'Confirmation' ? { ...body, type: 'AppendEntriesReply' } : body,
  };
  const steps = [
    ...logged,
    deliver('n1', 'n2', 'AppendEntries'),
    deliver('n2', 'n1', 'Confirmation'),
  ];
  const { moment, records } = runSteps(steps, evading(PaperRaft, evasion) as LabNodeClass);
  assert.equal(moment.nodes[0]?.commitIndex, 1);
  assert.deepEqual([departuresOf(records), obstacleIn(records, true)], [[], null]);
});

test('the stage election does not require a no-op to be replicated as in Figure 2', () => {
  const NodeClass = evading(NoOpRaft, masking('AppendEntriesReply', { matchIndex: 0 }));
  assert.equal(obstaclesOf(NodeClass, 'election'), '');
});

class ReadsAtOnce extends PaperRaft {
  override onClientRequest(command: LabCommand): void {
    if (command.op === 'set') super.onClientRequest(command);
    else this.send(command.client, { type: 'ClientReply', ok: true, value: null });
  }
}

/** n1 is elected again in the term that `timeouts` gives, and copies its entry of term 1 to n2. */
const copiesOldEntry = (...timeouts: LabStep[]) => [
  ...logged,
  { type: 'restart', node: 'n1' } as const,
  ...timeouts,
  ...electWith('n1', 'n2'),
  ...[sendAppend('n1', 'n2'), sendAppend('n1', 'n2')],
];

const unsafeSteps: readonly (readonly [string, LabNodeClass, LabStep[], RegExp])[] = [
  [
    'a vote for an older log',
    raftWithout['vote-restriction'],
    [...logged, timeoutAt('n3'), ...electWith('n3', 'n1')],
    /^n3 won term 2 only with the vote of n1, whose log was more up to date/,
  ],
  [
    'a commit by the copies of an old entry',
    raftWithout['own-term-commit'],
    copiesOldEntry(timeoutAt('n1')),
    /^n1 committed index 1 in term 3, although no entry of that term/,
  ],
  [
    'a read that asks nobody',
    ReadsAtOnce,
    [...electWith('n1', 'n2'), { type: 'get', node: 'n1', key: 'x' }],
    /^n1 answered GET x with ok before it had word from a majority/,
  ],
];

for (const [name, NodeClass, steps, text] of unsafeSteps) {
  test(`${name} is an obstacle before it has done harm`, () => {
    const { harms, records } = runSteps(steps, NodeClass);
    assert.deepEqual(harms, []);
    assert.match(obstacleIn(records, true)?.text ?? '', text);
    assert.equal(obstacleIn(runSteps(steps).records, true), null);
  });
}

test('counting the copies of an entry is safe if no term lies between its own and the present one', () => {
  const { moment, records } = runSteps(copiesOldEntry(), raftWithout['own-term-commit']);
  assert.deepEqual([moment.nodes[0]?.commitIndex, obstacleIn(records, true)], [1, null]);
});
