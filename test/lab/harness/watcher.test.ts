/** Tests the events, reports and answers that the screens get about a student's nodes. view.test.ts has the screens. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  heldEventsOf,
  heldStep,
  type LabStep,
  LabWatcher,
  labSupport,
  type PeerBody,
  timeoutStep,
} from '../../../src/lab/harness/index.ts';
import { noteOfMessage, SendingRate } from '../../../src/lab/harness/view/message-notes.ts';
import {
  askVote,
  deliver,
  elected,
  electWith,
  getAt,
  heartbeatAt,
  kill,
  replaced,
  restart,
  sendAppend,
  setAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import { entryOf, logFrom, runScenario, type Scenario, type Slip, slipping } from './slips.ts';

function watch(scenario: Scenario, size = 3) {
  const { records, moment } = runScenario(scenario, size);
  const watcher = new LabWatcher('lab', labSupport.live);
  const changes = records.map((record) => watcher.see(record)).at(-1) ?? [];
  const lastEvents = changes.flatMap((change) => (change.type === 'event' ? change.event : []));
  return { watcher, view: watcher.view, moment, lastEvents };
}

const request = (from: string, to: string, slip: Slip = {}) =>
  slipping(deliver(from, to, 'RequestVote'), slip);
const grants = { sends: { voteGranted: true } };
const burst = (count: number): LabStep => ({
  type: 'set',
  node: 'n1',
  key: 'x',
  value: '1',
  count,
});
const beat = (reports: NonNullable<Slip['reports']>) => slipping(heartbeatAt('n1'), { reports });
const rivals = [timeoutAt('n1'), timeoutAt('n3')];

/** The events of each scenario's last step: the type and reason of a lawful one, and the text of any other. */
const events: Record<string, readonly [Scenario, ...string[]]> = {
  'a second request for a vote': [[...rivals, request('n1', 'n3')], 'voteRefused: votedAlready'],
  'a request of an earlier term': [[...replaced, request('n1', 'n3')], 'voteRefused: staleTerm'],
  'a request with a shorter log': [
    [...written, setAt('n1', '2'), timeoutAt('n2'), request('n2', 'n1')],
    'steppedDown: higherTerm',
    'n1 is a follower in term 2, on RequestVote of term 2 from n2',
    'voteRefused: logBehind',
  ],
  'a repeated request': [
    [timeoutAt('n1'), askVote('n1', 'n2', { keepsCopy: true }), request('n1', 'n2')],
    'votedFor: logUpToDate',
  ],
  'a refusal without a reason': [
    [...elected, sendAppend('n1', 'n3'), request('n1', 'n3', { sends: { voteGranted: false } })],
    'n3 refused n1 its vote in term 1',
  ],
  'a request that is ignored': [[...rivals, request('n1', 'n3', { sends: null })]],
  'a vote for a rival': [
    [...rivals, request('n1', 'n3', grants)],
    'n3 voted for n1 in term 1, although it had voted for itself in that term',
  ],
  'a vote in an earlier term': [
    [...replaced, request('n1', 'n3', grants)],
    'n3 voted for n1 in term 1, although it was in term 2 already',
  ],
  'a second election': [
    [...rivals, timeoutAt('n1')],
    'electionFailed: tooFewVotes',
    'becameCandidate: timerForced',
  ],
  'a victory that is overlooked': [
    [
      timeoutAt('n1'),
      request('n1', 'n2'),
      slipping(deliver('n2', 'n1', 'RequestVoteReply'), { sees: { voteGranted: false } }),
      timeoutAt('n1'),
    ],
    'n1 did not become leader of term 1, although it had 2 votes of 3',
    'becameCandidate: timerForced',
  ],
  'a victory by an old vote': [
    [
      timeoutAt('n1'),
      request('n1', 'n2'),
      timeoutAt('n1'),
      slipping(deliver('n2', 'n1', 'RequestVoteReply'), { sees: { term: 2 } }),
    ],
    'n1 calls itself leader of term 2, with 1 vote of 3 in that term',
  ],
  'a leader that gives up': [
    [...elected, beat({ role: 'candidate', votedFor: null })],
    'n1 stepped down as leader of term 1, on HeartbeatTimeout',
    'n1 is a candidate in term 1, on HeartbeatTimeout',
  ],
  'a conflict': [
    [
      ...written,
      setAt('n1', '2'),
      ...electWith('n2', 'n3'),
      setAt('n2', '3'),
      sendAppend('n2', 'n1'),
    ],
    'steppedDown: higherTerm',
    'becameFollower: leaderHeard',
    'truncated: conflict',
    'entryCommitted: stored',
  ],
  'a needless truncation': [
    [...elected, burst(3), beat(logFrom(2))],
    'n1 dropped entries 2 to 3 (term 1) on HeartbeatTimeout',
  ],
  'a commit without copies': [
    [...elected, burst(1), beat({ commitIndex: 1 })],
    'n1 committed entry 1 of term 1, although only n1 has it, 1 of 3',
  ],
  'a commit without replies': [
    [
      ...written,
      ...electWith('n2', 'n3'),
      slipping(heartbeatAt('n2'), { reports: { commitIndex: 1 } }),
    ],
    'n2 committed entry 1 of term 1 as leader of term 2: n1 and n2 have it, 2 of 3',
  ],
  'a commit beyond the log': [
    [...written, beat({ commitIndex: 2 })],
    'n1 set its commitIndex to 2, although its log ends at 1',
  ],
  'a heartbeat': [[...written, heartbeatAt('n1')]],
  'the restart of a running node': [[restart('n1')], 'killed: requested', 'restarted: requested'],
  'the restart of a dead node': [[kill('n1'), restart('n1')], 'restarted: requested'],
};

for (const [what, [scenario, ...expected]] of Object.entries(events)) {
  test(`the lab's events say what happened, and give only true reasons: ${what}`, () => {
    assert.deepEqual(
      watch(scenario).lastEvents.map(({ event, reason, text }) =>
        reason ? `${event}: ${reason.type}` : text,
      ),
      expected,
    );
  });
}

test('an event says what a killed node had not persisted, why a node crashed, and which timeout expired', () => {
  const forgetful = slipping(timeoutAt('n1'), {
    reports: { persist: [], ...logFrom(1, entryOf(1), entryOf(2)) },
  });
  assert.equal(
    watch([forgetful, kill('n1')]).lastEvents[0]?.text,
    'n1 was killed, and had not persisted term 1, its vote for itself and entries 1 to 2',
  );
  assert.equal(watch([...written, kill('n1')]).lastEvents[0]?.text, 'n1 was killed');
  const { view, lastEvents } = watch([slipping(timeoutAt('n1'), { fault: 'crash' })]);
  assert.deepEqual(
    [lastEvents[0]?.text, view.nodes[0]?.error, view.nodes[0]?.state],
    ['n1 broke down.', 'n1 broke down.', 'dead'],
  );
  const hasty = slipping(restart('n2'), { reports: { electionTimerMs: 20 } });
  const [first] = watch([hasty, { type: 'calm', goal: 'leader' }]).lastEvents;
  assert.deepEqual(
    [first?.at, first?.reason],
    [new Date(20).toISOString(), { type: 'electionTimeout', timeoutMs: 20 }],
  );
});

test("the report of a lab node has a leader's peers, a candidate's votes and the time left on its timer", () => {
  const candidacy = slipping(timeoutAt('n3'), { reports: { electionTimerMs: 200 } });
  const [leader, , candidate] = watch([...written, setAt('n1', '2'), candidacy]).view.nodes.map(
    ({ report }) => report,
  );
  assert.deepEqual(leader, {
    ...leader,
    ...{ lastLogIndex: 2, lastLogTerm: 1, commitIndex: 1, lastApplied: 1, keys: 1 },
    ...{ leader: 'n1', votedFor: 'n1', votes: null, electionTimer: null },
    peers: [
      { id: 'n2', nextIndex: 2, matchIndex: 1, mode: 'replicate' },
      { id: 'n3', nextIndex: 1, matchIndex: 0, mode: 'replicate' },
    ],
  });
  assert.deepEqual(
    [candidate?.votes, candidate?.electionTimer],
    [
      { granted: 1, needed: 2 },
      { leftMs: 200, timeoutMs: 200 },
    ],
  );
  assert.deepEqual(watch(elected, 4).view.nodes[0]?.report?.votes, { granted: 2, needed: 3 });
  const { view, moment } = watch([...elected, { type: 'calm', goal: 'leader' }]);
  assert.equal(
    view.nodes[1]?.report?.electionTimer?.leftMs,
    Math.round(Number(moment.nodes[1]?.timerDueMs) - moment.nowMs),
  );
});

test('a lab node answers questions about its log, its keys and its stderr', () => {
  const filled = [...elected, burst(11), setAt('n1', '2'), sendAppend('n1', 'n2'), burst(2)];
  const prints = (stderr: string) => slipping(heartbeatAt('n1'), { stderr });
  const { watcher, view } = watch([...filled, prints('a\r\nb\n'), prints('\x1b\n')]);
  assert.deepEqual(watcher.answer({ type: 'log', node: 'n1', from: 12, to: 13 }).entries, [
    { index: 12, term: 1, command: 'SET x 2', committed: true, applied: true },
    { index: 13, term: 1, command: 'SET x 1', committed: false, applied: false },
  ]);
  const keys = { type: 'keys', node: 'n1', prefix: 'x1', max: 1 } as const;
  assert.deepEqual(watcher.answer(keys), { pairs: [{ key: 'x10', value: '1' }], count: 2 });
  assert.equal(
    view.nodes[0]?.store?.pairs.map(({ key }) => key).join(),
    'x,x11,x10,x9,x8,x7,x6,x5',
  );
  assert.deepEqual(watcher.answer({ type: 'lines', node: 'leader' }).lines, ['a', 'b', '\\x1b']);
  assert.throws(() => watcher.answer({ type: 'why', index: 1, node: null }), /does not support/);
  const dead = watch([...filled, kill('n1')]);
  assert.throws(() => dead.watcher.answer(keys), /n1 is dead/);
  assert.equal(dead.view.nodes[0]?.report?.commitIndex, 12);
  assert.equal(watch([...written, restart('n1')]).view.nodes[0]?.store?.count, 0);
  assert.equal(
    watch([...written, restart('n1'), { type: 'calm', goal: 'write' }]).view.nodes[0]?.store?.count,
    2,
  );
});

test("the lab shows each client's request with its outcome", () => {
  const shown = (...scenario: Scenario) =>
    watch(scenario).view.nodes.flatMap(({ id, requests }) =>
      (requests?.notes ?? []).map(
        ({ command, state, reply }) => `${id} ${command}, ${state}: ${reply}`,
      ),
    );
  const pending = [...elected, setAt('n1', '1'), getAt('n1')];
  assert.deepEqual(shown(...pending), ['n1 SET x 1, waiting: ', 'n1 GET x, waiting: ']);
  assert.deepEqual(shown(...pending, kill('n2')), shown(...pending));
  assert.deepEqual(shown(...pending, sendAppend('n1', 'n2'), setAt('n2', '2'), getAt('n3')), [
    'n1 SET x 1, done: OK',
    'n1 GET x, done: "1"',
    'n2 SET x 2, refused: not leader, try n1',
    'n3 GET x, refused: not leader',
  ]);
  const lostRead = 'n1 GET x, refused: connection lost';
  assert.deepEqual(shown(...pending, kill('n1')), ['n1 SET x 1, uncertain: no reply', lostRead]);
  assert.deepEqual(shown(...pending, kill('n1'), slipping(timeoutAt('n2'), { serves: ['c1'] })), [
    lostRead,
    'n1 SET x 1, done: OK from n2',
  ]);
  const refusal = slipping(deliver('n2', 'n1', 'AppendEntriesReply'), { sends: { ok: false } });
  assert.deepEqual(shown(...pending, deliver('n1', 'n2', 'AppendEntries'), refusal), [
    'n1 SET x 1, uncertain: UNCERTAIN',
    'n1 GET x, refused: refused',
  ]);
  const crowded = watch([...elected, burst(5)]).view.nodes[0]?.requests;
  assert.deepEqual(
    [crowded?.notes.map(({ number }) => number), crowded?.waitingCount],
    [[2, 3, 4, 5], 5],
  );
});

const noteOf = (body: object, dest = 'n2') =>
  noteOfMessage({ src: 'n1', dest, body: { term: 1, ...body } as PeerBody }, false);

test("the summary of a student's message has its fields", () => {
  const append = { type: 'AppendEntries', prevLogIndex: 5, prevLogTerm: 3, leaderCommit: 4 };
  for (const [body, details] of [
    [{ type: 'RequestVote', lastLogIndex: 5, lastLogTerm: 3 }, 'last 5 (term 3)'],
    [{ type: 'RequestVoteReply', voteGranted: true }, 'granted'],
    [{ type: 'RequestVoteReply', voteGranted: false }, 'refused'],
    [{ ...append, entries: [] }, 'heartbeat, prev 5 (term 3), commit 4'],
    [{ ...append, entries: [entryOf(1)] }, 'prev 5 (term 3), 1 entry, commit 4'],
    [{ ...append, entries: [entryOf(1), entryOf(2)] }, 'prev 5 (term 3), 2 entries, commit 4'],
    [{ type: 'AppendEntriesReply', success: true, matchIndex: 0 }, 'match 0'],
    [{ type: 'AppendEntriesReply', success: true }, 'accepted'],
    [{ type: 'AppendEntriesReply', success: false, matchIndex: 2 }, 'rejected'],
    [
      {
        type: 'Own',
        a: { lastIncludedIndex: 5, lastIncludedTerm: 3 },
        b: '1',
        c: { op: 'get', key: 'x' },
      },
      'term 1, a up to index 5 of term 3, b "1", c GET x',
    ],
  ] as const)
    assert.deepEqual([noteOf(body).term, noteOf(body).details], [1, details]);
});

test('the rate of messages covers the last simulated second, and is given in real time', () => {
  const rate = new SendingRate();
  const notesTo = (...peers: string[]) => peers.map((peer) => noteOf({ type: 'Own' }, peer));
  rate.add(notesTo('n2', 'n3'), 0);
  rate.add(notesTo('n2'), 500);
  assert.deepEqual(rate.report([], 999, 0.5), {
    notes: [],
    sent: [
      { to: 'n2', count: 2 },
      { to: 'n3', count: 1 },
    ],
    overMs: 2000,
  });
  assert.deepEqual(rate.report([], 1000, 1).sent, [{ to: 'n2', count: 1 }]);
  assert.deepEqual(rate.report([], 1000, 0), { notes: [], sent: [], overMs: 1000 });
  assert.deepEqual([rate.hasDriedUp(1499), rate.hasDriedUp(1500)], [false, true]);
});

test('a dropped message is shown as lost, unless its receiver is dead', () => {
  const drop = (to: string): LabStep => ({
    type: 'drop',
    from: 'n1',
    to,
    message: 'RequestVote',
    position: 0,
  });
  const { view } = watch([timeoutAt('n1'), kill('n3'), drop('n2'), drop('n3')]);
  assert.deepEqual(
    view.notes.map(({ to, isLost }) => `${to} ${isLost ? 'lost' : 'sent'}`),
    ['n2 sent', 'n3 sent', 'n2 lost'],
  );
});

test('pending messages and timers are listed as they fall due, and only those of running nodes can be run', () => {
  const { view, moment } = watch([
    ...elected,
    slipping(restart('n2'), { reports: { electionTimerMs: 80.5 } }),
    kill('n3'),
  ]);
  const held = (nowMs: number, latencyMs: number | null) =>
    heldEventsOf({ ...moment, nowMs }, () => latencyMs).map((event) =>
      event.type === 'timer' ? event.inMs : event.message.type,
    );
  assert.deepEqual(held(10, 60), [40, 'AppendEntries', 71]);
  assert.deepEqual(held(60, null), [0, 21]);
  assert.deepEqual(heldStep('run', '4', moment), deliver('n1', 'n2', 'AppendEntries'));
  assert.deepEqual(heldStep('run', 'n2', moment), timeoutAt('n2'));
  assert.throws(() => heldStep('run', '5', moment), /nothing called 5 is held/);
  assert.throws(() => timeoutStep('n3', moment, view), {
    code: 'LETO_NODE_STATE',
    message: /^(?!.*(leads|has not set))/,
  });
});
