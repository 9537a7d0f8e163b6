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
} from '../../../src/lab/harness/index.js';
import { RandomTrial } from '../../../src/lab/harness/search/random-trial.js';
import { root } from '../../product/style/source-files.js';
import { CountedNodes, searchStage } from './counted-nodes.js';
import { plantedBugs } from './planted-bugs.js';
import { retryBugs, snapshotBugs } from './planted-snapshot-bugs.js';
import { deliver, getAt, heartbeatAt, restart, setAt, timeoutAt, written } from './short-steps.js';
import { runScenario, type Scenario, slipping } from './slips.js';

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
  [/does not clear the vote|vote is refused/, /grants its vote if/],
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
