/** Breaks each rule of the Raft paper that causes a warning, by the smallest possible margin. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { departuresOf, warningLines } from '../../../src/lab/harness/index.ts';
import {
  compacted,
  deliver,
  elected,
  electWith,
  getAt,
  heartbeatAt,
  replaced,
  restart,
  sendAppend,
  setAt,
  snapshotAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import {
  entryOf,
  logFrom,
  runScenario,
  type Scenario,
  type Slip,
  slipping,
  withoutSlips,
} from './slips.ts';

const delivery =
  (message: string) =>
  (from: string, to: string, slip: Slip = {}, more = {}) =>
    slipping(deliver(from, to, message, more), slip);
const request = delivery('RequestVote');
const vote = delivery('RequestVoteReply');
const append = delivery('AppendEntries');
const confirm = delivery('AppendEntriesReply');
const install = delivery('InstallSnapshot');
const stand = (slip: Slip) => slipping(timeoutAt('n1'), slip);
const beat = (slip: Slip) => slipping(heartbeatAt('n1'), slip);

const logged = [...elected, setAt('n1', '1')];
const announced = [...written, heartbeatAt('n1')];
/** n2 leads term 2, and does not know that its entry of term 1 is committed. */
const inherited = [...written, ...electWith('n2', 'n3')];
const unsaved = 'without persisting it, and is restarted later';

/** Each scenario is listed under the warning that it must cause. */
const departures: Record<string, Scenario> = {
  // Rules for all servers
  'n2 saw term 1 in RequestVote, and stayed in term 0': [
    timeoutAt('n1'),
    request('n1', 'n2', { reports: { currentTerm: 0 }, sends: null }),
  ],
  'n1 saw term 2 in RequestVote, and stayed in term 1': [
    ...replaced,
    request('n2', 'n1', { reports: { currentTerm: 1 } }),
  ],
  'n1 saw term 2 in AppendEntries, and stayed in term 1': [
    ...replaced,
    append('n2', 'n1', { sees: { term: 0 } }),
  ],
  'n1 saw term 2 in AppendEntries, and is a leader afterwards': [
    ...replaced,
    append('n2', 'n1', { reports: { role: 'leader' } }),
  ],
  'n1 went back from term 1 to term 0': [...elected, beat({ reports: { currentTerm: 0 } })],
  'n1 is in term 1, and sent RequestVote with term 0': [stand({ sends: { term: 0 } })],
  'n1 discarded entries of its log when it started': [
    ...logged,
    slipping(restart('n1'), { reports: logFrom(1) }),
  ],
  'n2 changed its votedFor when it started': [
    ...elected,
    slipping(restart('n2'), { sees: { votedFor: null } }),
  ],
  'n1 set commitIndex to 1 on Init, without word from a leader': [
    ...logged,
    slipping(restart('n1'), { reports: { commitIndex: 1 } }),
  ],
  [`n1 relied on currentTerm (1) ${unsaved}`]: [
    stand({ reports: { persist: ['votedFor'] } }),
    restart('n1'),
  ],
  [`n1 relied on votedFor (n1) ${unsaved}`]: [
    stand({ reports: { persist: ['currentTerm'] } }),
    restart('n1'),
  ],
  [`n2 relied on its log ${unsaved}`]: [
    ...logged,
    append('n1', 'n2', { reports: { persist: [] } }),
    restart('n2'),
  ],
  [`n1 relied on its log ${unsaved}`]: [
    ...elected,
    slipping(setAt('n1', '1'), { reports: { persist: [] } }),
    sendAppend('n1', 'n2'),
    restart('n1'),
  ],
  'n2 lowered its commitIndex from 1 to 0': [
    ...announced,
    append('n1', 'n2', {}, { keepsCopy: true }),
    append('n1', 'n2', { reports: { commitIndex: 0 } }),
  ],
  'n1 applied index 1 while its commitIndex is 0': [
    ...logged,
    beat({ reports: { lastApplied: 1 } }),
  ],
  "n2 became a follower on n1's AppendEntries of term 1, although it was in term 2": [
    ...replaced,
    append('n1', 'n2', { reports: { role: 'follower' } }),
  ],
  "n3 restarted its election timer on n1's AppendEntries of term 1, although it was in term 2": [
    ...replaced,
    append('n1', 'n3', { reports: { electionTimerMs: 400 } }),
  ],

  // Elections
  'n1 started without setting its election timer': [
    slipping(restart('n1'), { reports: { electionTimerMs: undefined } }),
  ],
  'n1 began an election without leaving term 0': [
    stand({ reports: { currentTerm: 0 }, sends: { term: 0 } }),
  ],
  'n2 began an election without leaving term 0': [
    slipping(timeoutAt('n2'), { reports: { currentTerm: 0 }, sends: { term: 0, own: true } }),
  ],
  'n3 began an election without leaving term 0': [
    slipping(timeoutAt('n3'), {
      reports: { currentTerm: 0, votedFor: null },
      sends: { term: 0, own: true },
    }),
    request('n3', 'n2'),
  ],
  'n1 sent RequestVote with candidateId n2': [
    stand({ sends: { candidateId: 'n2' } }),
    request('n1', 'n2'),
  ],
  'n1 moved to term 2, but kept its vote for n1 from term 1': [
    ...replaced,
    append('n1', 'n3'),
    confirm('n3', 'n1', { reports: { votedFor: 'n1' } }),
  ],
  'n1 asked for votes as a follower': [stand({ reports: { role: 'follower' } })],
  'n1 asked for votes without voting for itself': [stand({ reports: { votedFor: null } })],
  'n1 sent lastLogIndex 1 and lastLogTerm 0, but its log is empty': [
    stand({ sends: { lastLogIndex: 1 } }),
  ],
  'n2 sent lastLogIndex 1 and lastLogTerm 2, but its log ends at index 1 in term 1': [
    ...written,
    slipping(timeoutAt('n2'), { sends: { lastLogTerm: 2 } }),
  ],
  'n3 is in term 2, and voted for a candidate of term 1': [
    ...replaced,
    request('n1', 'n3', { sends: { voteGranted: true } }),
  ],
  'n2 voted for n3 in term 1, although its vote in that term was for n1': [
    ...elected,
    timeoutAt('n3'),
    request('n3', 'n2', { sends: { voteGranted: true }, reports: { votedFor: 'n3' } }),
  ],
  'n2 voted for n1 without noting it in votedFor': [
    timeoutAt('n1'),
    request('n1', 'n2', { reports: { votedFor: null } }),
  ],
  'n2 forgot its vote for n1, although it is still in term 1': [
    ...elected,
    append('n1', 'n2', { reports: { votedFor: null } }),
  ],
  'n1 voted for n2, whose log is empty, although its own ends at index 1 in term 1': [
    ...logged,
    timeoutAt('n2'),
    request('n2', 'n1', { sees: { lastLogTerm: 2 } }),
  ],
  'n1 voted for n2, whose log ends at index 1 in term 1, although its own ends at index 2 in term 1':
    [
      ...written,
      setAt('n1', '2'),
      timeoutAt('n2'),
      request('n2', 'n1', { sees: { lastLogIndex: 2 } }),
    ],
  "n3 did not vote for n2 in term 2, although its vote was free, n2's log ends at index 1 in term 1, and its own is empty":
    [
      ...written,
      timeoutAt('n2'),
      request('n2', 'n3', { sends: { voteGranted: false }, reports: { votedFor: null } }),
    ],
  'n3 noted a vote for n2, but sent it no RequestVoteReply with voteGranted': [
    ...written,
    timeoutAt('n2'),
    request('n2', 'n3', { sends: { voteGranted: false } }),
  ],
  'n3 leads term 1 with the votes of n3 alone, and a majority of the 3 nodes is 2': [
    ...elected,
    timeoutAt('n3'),
    request('n3', 'n2'),
    vote('n2', 'n3', { sees: { voteGranted: true } }),
  ],
  'n1 has the votes of n1 and n2 in term 1, and is still a candidate, although a majority of the 3 nodes is 2':
    [timeoutAt('n1'), request('n1', 'n2'), vote('n2', 'n1', { sees: { voteGranted: false } })],
  'n2 did not vote for n3, but restarted its election timer': [
    ...elected,
    timeoutAt('n3'),
    request('n3', 'n2', { reports: { electionTimerMs: 400 } }),
  ],

  // Followers
  'n3 is in term 2, and accepted AppendEntries of term 1': [
    ...replaced,
    append('n1', 'n3', { sees: { term: 2 } }),
  ],
  'n3 is in term 2, and raised commitIndex to 1 on AppendEntries of term 1': [
    ...replaced,
    append('n1', 'n3', { reports: { commitIndex: 1 } }),
  ],
  'n3 is in term 2, and stored the entries of AppendEntries of term 1': [
    ...inherited,
    append('n1', 'n3', { reports: logFrom(1, entryOf(1)) }),
  ],
  'n3 heard from n1, the leader of term 1, and is still a candidate': [
    ...elected,
    timeoutAt('n3'),
    append('n1', 'n3', { reports: { role: 'candidate' } }),
  ],
  'n3 accepted AppendEntries with prevLogIndex 1 and prevLogTerm 1, although it has no entry there':
    [...inherited, append('n2', 'n3', { sends: { success: true } })],
  'n2 removed its entries from index 1 on, although nothing in the request conflicts with them': [
    ...announced,
    append('n1', 'n2', { reports: logFrom(1) }),
  ],
  "n2 answered with success, but does not have the leader's entry at index 3": [
    ...written,
    setAt('n1', '2'),
    setAt('n1', '3'),
    append('n1', 'n2', { reports: logFrom(2, entryOf(2)) }),
  ],
  'n2 now has 2 entries, although the request ends at index 1': [
    ...announced,
    append('n1', 'n2', { reports: logFrom(2, entryOf(1)) }),
  ],
  'n1 replaced its entry at index 1, and kept its old entries after index 1': [
    ...replaced,
    setAt('n1', '1'),
    setAt('n1', '2'),
    setAt('n2', '3'),
    append('n2', 'n1', { reports: logFrom(1, entryOf(3, 2), entryOf(2)) }),
  ],
  'n2 replied with matchIndex 2 to a request that ends at index 1': [
    ...logged,
    append('n1', 'n2', { sends: { matchIndex: 2 } }),
  ],
  'n2 committed index 1 on a request that has leaderCommit 0 and ends at index 1': [
    ...logged,
    append('n1', 'n2', { sees: { leaderCommit: 1 } }),
  ],
  'n3 committed index 1 on a request that has leaderCommit 1 and ends at index 0': [
    ...announced,
    append('n1', 'n3', { reports: { commitIndex: 1 } }, { entriesMax: 0 }),
  ],
  'n2 accepted a request that commits index 1, but its commitIndex is 0': [
    ...announced,
    append('n1', 'n2', { sees: { leaderCommit: 0 } }),
  ],
  'n2 did not accept AppendEntries, although its log matches at index 0': [
    ...logged,
    append('n1', 'n2', { sees: { prevLogTerm: 1 } }),
  ],

  // Leaders
  'n1 changed its own log as leader': [...logged, beat({ reports: logFrom(1) })],
  "n2 appended a client's command as a follower": [
    slipping(setAt('n2', '1'), { reports: logFrom(1, entryOf(1)) }),
  ],
  'n2 appended an entry of term 1 in term 2': [
    ...replaced,
    slipping(setAt('n2', '1'), { reports: logFrom(1, entryOf(1)) }),
  ],
  'n1 sent AppendEntries as a candidate': [stand({ sends: { type: 'AppendEntries' } })],
  'n1 sent n2 prevLogIndex 0 and prevLogTerm 1, but has no such entry in its own log': [
    ...logged,
    beat({ sends: { prevLogTerm: 1 } }),
  ],
  // The follower trusts that index 0 matches, and is not blamed for that.
  'n1 sent n2 prevLogIndex 0 and prevLogTerm 7, but has no such entry in its own log': [
    ...elected,
    slipping(setAt('n1', '1'), { sends: { prevLogTerm: 7 } }),
    append('n1', 'n2', { sees: { prevLogTerm: 0 } }),
  ],
  'n1 sent n2 leaderId n3': [...elected, beat({ sends: { leaderId: 'n3' } })],
  'n1 sent n2 entries that are not those after prevLogIndex 1 in its own log': [
    ...written,
    beat({ sends: { entries: [entryOf(1)] } }),
  ],
  'n1 sent n2 leaderCommit 1, but its commitIndex is 0': [
    ...logged,
    beat({ sends: { leaderCommit: 1 } }),
  ],
  'n1 has matchIndex 1 for n3, which n3 has not confirmed in term 1': [
    ...written,
    beat({ reports: { matchIndex: { n1: 1, n2: 1, n3: 1 } } }),
  ],
  'n2 leads term 2, and committed index 1, which is from term 1': [
    ...inherited,
    append('n2', 'n1'),
    confirm('n1', 'n2', { reports: { commitIndex: 1 } }),
  ],
  'n1 committed index 2, which only n1 had confirmed in term 1, and a majority of the 3 nodes is 2':
    [...written, slipping(setAt('n1', '2'), { reports: { commitIndex: 2 } })],
  'n1 acknowledged SET x 1 before it was committed': [...logged, beat({ serves: ['c1'] })],
  'n2 acknowledged SET x 1, which is not in its log': [
    slipping(setAt('n2', '1'), { sends: { ok: true } }),
  ],
  'n1 answered GET x without waiting for any other node': [
    ...elected,
    slipping(getAt('n1'), { serves: ['c1'] }),
  ],
  'n2 answered GET x without waiting for any other node': [
    slipping(getAt('n2'), { sends: { ok: true } }),
  ],
  'n1 answered GET x before a majority of the 3 nodes had replied to requests that it sent after the read arrived':
    [...elected, append('n1', 'n2'), getAt('n1'), confirm('n2', 'n1', { serves: ['c1'] })],
  'n2 answered GET x before it had committed an entry of term 2': [
    ...inherited,
    getAt('n2'),
    append('n2', 'n3'),
    confirm('n3', 'n2', { serves: ['c2'] }),
  ],
  'n1 got a refusal from n2 when nextIndex[n2] was already 1': [
    ...elected,
    append('n1', 'n2', { sends: { success: false } }),
    confirm('n2', 'n1', { fault: 'crash' }),
  ],

  // Snapshots
  'n1 removed its entries from index 2 on, although the snapshot covers the log only up to index 1':
    [...written, setAt('n1', '2'), slipping(snapshotAt('n1'), { reports: logFrom(2) })],
  'n3 installed a snapshot up to index 1 without persisting its log, and is restarted later': [
    ...compacted,
    install('n1', 'n3', { reports: { persist: ['currentTerm'] } }),
    restart('n3'),
  ],
  'n3 installed a snapshot from the leader of term 1, and stayed in term 0': [
    ...compacted,
    install('n1', 'n3', { sees: { term: 0 } }),
  ],
  'n3 installed a snapshot, and is still a candidate': [
    ...compacted,
    timeoutAt('n3'),
    install('n1', 'n3', { reports: { role: 'candidate' } }),
  ],
};

/** What correct implementations do, although Figure 2 does not describe it. */
const liberties: Record<string, Scenario> = {
  'a leader ignores a candidate': [...replaced, request('n2', 'n1', { sees: { term: 0 } })],
  'a node that has just restarted ignores a candidate': [
    ...replaced,
    restart('n1'),
    request('n2', 'n1', { sees: { term: 0 } }),
  ],
  'a PreVote is sent as a RequestVote with an extra field': [
    stand({ reports: { role: 'follower', currentTerm: 0, votedFor: null }, sends: { poll: true } }),
    request('n1', 'n2', { reports: { currentTerm: 0, votedFor: null } }),
  ],
  'a new term restarts the timer of a node that refuses its vote': [
    ...written,
    timeoutAt('n3'),
    timeoutAt('n3'),
    request('n3', 'n2', { reports: { electionTimerMs: 400 } }),
  ],
  'a vote is not persisted, and only another node restarts': [
    stand({ reports: { persist: [] } }),
    restart('n2'),
  ],
  'a leader sends an entry before it has persisted it': [
    ...elected,
    slipping(setAt('n1', '1'), { reports: { persist: [] } }),
    restart('n1'),
  ],
  'a node restores its commitIndex after a restart': [
    ...written,
    slipping(restart('n1'), { reports: { commitIndex: 1 } }),
  ],
  'a follower confirms what an earlier request has shown': [
    ...written,
    append('n1', 'n2', { sends: { matchIndex: 1 } }),
  ],
  'a leader commits an old entry that all nodes have': [
    ...inherited,
    sendAppend('n2', 'n3'),
    sendAppend('n2', 'n3'),
    append('n2', 'n1'),
    confirm('n1', 'n2', { reports: { commitIndex: 1 } }),
  ],
  'a leader steps down as it sends a heartbeat': [
    ...elected,
    beat({ reports: { role: 'follower' } }),
  ],
};

const warningsOf = (scenario: Scenario) =>
  departuresOf(runScenario(scenario).records).map(({ text }) => text);

for (const [warning, scenario] of Object.entries(departures)) {
  test(`the grader warns that ${warning}`, () => {
    assert.deepEqual(warningsOf(scenario), [`${warning}.`]);
    assert.deepEqual(warningsOf(withoutSlips(scenario)), []);
  });
}

for (const [liberty, scenario] of Object.entries(liberties)) {
  test(`the grader gives no warning when ${liberty}`, () => {
    assert.deepEqual(warningsOf(scenario), []);
  });
}

test('a warning shows the step, what the node printed during it, and the rule with its section', () => {
  const { records } = runScenario([
    ...written,
    beat({ reports: { commitIndex: 0 }, stderr: 'oops\n' }),
  ]);
  assert.deepEqual(
    departuresOf(records).flatMap((departure) => warningLines(records, departure)),
    [
      'Warning: n1 lowered its commitIndex from 1 to 0.',
      "  The step: n1's heartbeat timer fires. n1 lowers its commitIndex from 1 to 0.",
      '     n1 | oops',
      '  The rule (section 5.3): commitIndex only ever rises, as long as a node runs.',
    ],
  );
});
