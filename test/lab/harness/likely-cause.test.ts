/**
 * Tests that a failure is blamed on the bug that was planted. To save the search, each line of failing-runs.jsonl has
 * the trace that `caught` returned for a bug, and says whether the scripted trials alone find that bug.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import {
  departuresOf,
  type LabStage,
  type LabTrace,
  likelyCause,
  replayTrace,
} from '../../../src/lab/harness/index.ts';
import { RandomTrial } from '../../../src/lab/harness/search/random-trial.ts';
import { root } from '../../product/style/source-files.ts';
import { CountedNodes, searchStage } from './counted-nodes.ts';
import { plantedBugs } from './planted-bugs.ts';
import { retryBugs, snapshotBugs } from './planted-snapshot-bugs.ts';
import {
  compacted,
  deliver,
  elected,
  getAt,
  heartbeatAt,
  restart,
  sendAppend,
  setAt,
  snapshotAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import { runScenario, type Scenario, slipping } from './slips.ts';

interface FailingRun {
  readonly stage: LabStage;
  readonly bug: string;
  readonly isScripted: boolean;
  readonly trace: LabTrace;
}

/** The rule that each bug of the first four stages breaks. The later bugs name their own. */
const rules: readonly (readonly [bugs: RegExp, rule: RegExp])[] = [
  [/is counted/, /Each voter counts once/],
  [/votes twice|clears the vote/, /at most one candidate/],
  [/does not clear the vote/, /A vote holds for one term/],
  [/vote is refused/, /grants its vote if/],
  [/stays leader/, /sees a higher term/],
  [/does not yield/, /candidate that hears from the leader/],
  [/votes without checking|ignores last terms/, /votes only for a candidate/],
  [/batch of ten/, /its entries from nextIndex on/],
  [/Figure 8/, /Figure 8/],
  [/consistency check/, /whose term is prevLogTerm/],
  [/without a conflict/, /removes entries only from/],
  [/keeps entries that conflict/, /replaces those that conflict/],
  [/keeps the entries after/, /and all that follow it/],
  [/old term is accepted/, /refuses a request from an earlier term/],
  [/caps commitIndex/, /whichever is less/],
  [/follower's log length/, /A reply confirms only/],
  [/reply from an old term|not reset/, /matchIndex starts at 0/],
  [/never decremented/, /lowers that follower's nextIndex/],
  [/is acknowledged/, /answers a client after it has committed/],
  [/not persist/, /written to disk/],
  [/restart commits/, /commitIndex starts at 0/],
  [/^the store/, /applies every entry once/],
  [/new leader serves/, /serves no read until/],
  [/serves reads|^a read/, /replaced without knowing it/],
];

const lines = readFileSync(join(root, 'test/lab/harness/failing-runs.jsonl'), 'utf8')
  .trim()
  .split('\n');

for (const { stage, bug, isScripted, trace } of lines.map((line): FailingRun => JSON.parse(line))) {
  test(`the grader ${isScripted ? 'needs no random trial to find this bug, and names its rule' : 'names the rule that this bug breaks'}: ${bug}`, (t) => {
    const NodeClass = plantedBugs[stage][bug];
    const rule =
      (retryBugs[bug] ?? snapshotBugs[bug])?.[0] ?? rules.find(([bugs]) => bugs.test(bug))?.[1];
    assert.ok(NodeClass && rule);
    const { records, harms } = new CountedNodes(NodeClass).run(replayTrace(trace));
    const harm = harms.find(({ losesWrite }) => losesWrite) ?? harms[0];
    assert.ok(harm?.step === trace.steps.length);
    assert.match(likelyCause(records, harm)?.rule ?? '', rule);
    t.mock.method(RandomTrial.prototype, 'search', () =>
      assert.fail('the scripted trials miss it'),
    );
    if (isScripted) assert.ok(new CountedNodes(NodeClass).run(searchStage(stage, 1)));
  });
}

/** Mistakes after the first write, which have no consequences. */
const harmless: readonly Scenario[] = [
  [slipping(deliver('n1', 'n2', 'AppendEntries'), { reports: { votedFor: null } })],
  [slipping(deliver('n1', 'n2', 'AppendEntries'), { sends: { matchIndex: 2 } })],
  [slipping(deliver('n1', 'n3', 'AppendEntries'), { sees: { prevLogTerm: 1 } })],
  [slipping(deliver('n1', 'n3', 'RequestVote'), { sends: { voteGranted: false } })],
  [slipping(heartbeatAt('n1'), { reports: { matchIndex: { n3: 1 } } })],
  [slipping(restart('n2'), { reports: { electionTimerMs: undefined } })],
  [slipping(getAt('n1'), { serves: ['c2', '1'] })],
  [slipping(setAt('n1', '2'), { reports: { commitIndex: 2 } })],
];

test('an earlier mistake that has nothing to do with a failure is not named as its cause', () => {
  const unfitLeader = slipping(timeoutAt('n3'), {
    reports: { role: 'leader', currentTerm: 5 },
    sends: null,
  });
  const staleRead = slipping(getAt('n3'), { sends: { ok: true } });
  const crash = slipping(getAt('n3'), { fault: 'crash' });
  for (const mistake of harmless) {
    for (const fatal of [unfitLeader, staleRead, crash]) {
      const {
        records,
        harms: [harm],
      } = runScenario([...written, ...mistake, fatal]);
      assert.ok(harm && departuresOf(records)[0]?.step === harm.step - 1);
      const cause = likelyCause(records, harm);
      assert.equal(cause?.step, fatal === crash ? undefined : harm.step, cause?.text);
    }
  }
});

const install = deliver('n1', 'n3', 'InstallSnapshot');
const secondWrite = [setAt('n1', '2'), sendAppend('n1', 'n2')];
const repeat: Scenario = [
  { type: 'retry', node: 'n1', key: 'x', value: '1' },
  sendAppend('n1', 'n2'),
];
const snapshotOf = (node: string, lastIncludedIndex: number, store: Record<string, string>) =>
  slipping(snapshotAt(node), {
    reports: { snapshot: { lastIncludedIndex, lastIncludedTerm: 1, store } },
  });
const crashOf = (node: string) => slipping(getAt(node), { fault: 'crash' });

/** Each scenario is listed under the cause of its failure. */
const causes: Record<string, Scenario> = {
  'n1 put x = 7 into its snapshot, but by its log it has x = 1': [
    ...written,
    snapshotOf('n1', 1, { x: '7' }),
  ],
  'n1 put x = 1 into its snapshot, but by its log it has x = 2': [
    ...written,
    ...secondWrite,
    snapshotOf('n1', 2, { x: '1' }),
  ],
  'n1 took a snapshot up to index 2, while its lastApplied is 1': [
    ...written,
    setAt('n1', '2'),
    snapshotOf('n1', 2, { x: '2' }),
  ],
  'n1 applied SET x 1 at index 3, although it had taken effect at index 1': [
    ...compacted,
    ...secondWrite,
    ...repeat,
    snapshotOf('n1', 3, { x: '1' }),
  ],
  'n1 restarted from a snapshot up to index 1, which has x = 1, but afterwards it has no x': [
    ...compacted,
    restart('n1'),
    snapshotOf('n1', 1, {}),
  ],
  'n3 installed a snapshot up to index 1, which has x = 1, but afterwards it has no x': [
    ...compacted,
    install,
    snapshotOf('n3', 1, {}),
  ],
  'n3 restarted from a snapshot up to index 1, which has x = 1, but afterwards it has no x': [
    ...compacted,
    install,
    restart('n3'),
    snapshotOf('n3', 1, {}),
  ],
  'n3 installed a snapshot up to index 1, which covers SET x 1, and later applied that command again':
    [
      ...compacted,
      install,
      deliver('n3', 'n1', 'InstallSnapshotReply'),
      ...secondWrite,
      ...repeat,
      heartbeatAt('n1'),
      sendAppend('n1', 'n3'),
      snapshotOf('n3', 3, { x: '1' }),
    ],
  'n3 has a snapshot up to index 1, but its commitIndex is 0': [
    ...compacted,
    slipping(install, { reports: { commitIndex: 0 } }),
    crashOf('n3'),
  ],
  'n1 set nextIndex[n3] to 0': [
    ...elected,
    slipping(heartbeatAt('n1'), { reports: { nextIndex: { n1: 0, n2: 1, n3: 0 } } }),
    crashOf('n1'),
  ],
  'n1 sent n2 leaderCommit 1, but its commitIndex is 0': [
    ...elected,
    slipping(heartbeatAt('n1'), { sends: { leaderCommit: 1 } }),
    slipping(sendAppend('n1', 'n2'), { fault: 'crash' }),
  ],
};

for (const [cause, scenario] of Object.entries(causes)) {
  test(`the grader gives as the likely cause that ${cause}`, () => {
    const { records, harms } = runScenario(scenario);
    assert.equal(harms[0] && likelyCause(records, harms[0])?.text, `${cause}.`);
  });
}
