/** Tests the messages and the states that the page derives from two views of a cluster. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { arrive } from '../../../src/screens/web/page/motion/arrival.ts';
import { departure } from '../../../src/screens/web/page/motion/departure.ts';
import { matchingIndex, upTo } from '../../../src/screens/web/page/motion/earlier-state.ts';
import { campaign, votes } from '../../../src/screens/web/page/motion/election.ts';
import {
  acknowledge,
  announceCommit,
  deliver,
} from '../../../src/screens/web/page/motion/replication.ts';
import type { Transition } from '../../../src/screens/web/page/motion/transition.ts';
import { eventsOf, heldOf, nodeWith, storeOf, viewOf } from '../picture/made-up.ts';
import { change } from '../tui/fixtures.ts';
import { cutLink, noteOf } from '../tui/panel-fixtures.ts';

const leading = (nextIndex: number, matchIndex: number) => ({
  role: 'leader',
  peers: [{ id: 'n2', nextIndex, matchIndex }],
});
const reportOf = (log: string, more = {}) => nodeWith(1, log, more).report ?? assert.fail();
const messagesOf = (transition: Transition | null | undefined) =>
  transition?.messages?.map(({ note: { from, to, fields, isLost } }) => [
    `${from}→${to}${isLost ? ' lost' : ''}`,
    fields,
  ]);
const append = (
  prevLogIndex: number,
  prevLogTerm: number,
  entryTerms: number[],
  leaderCommit: number,
) => [
  ['n1→n2', { prevLogIndex, prevLogTerm, entryCount: entryTerms.length, entryTerms, leaderCommit }],
];

test('two logs match up to their longest common start, and an earlier log has no progress beyond its end', () => {
  const logs = ['', '1', '111', '112', '1122', '1123', '14', '55'];
  for (const one of logs) {
    for (const other of logs) {
      const common = [...`${one}.`].findIndex((term, at) => term !== other[at]);
      assert.equal(
        matchingIndex(reportOf(`|${one}`), reportOf(`|${other}`)),
        common,
        `${one}, ${other}`,
      );
    }
  }
  assert.deepEqual(upTo(reportOf('1123|', leading(5, 4)), 3), reportOf('112|', leading(4, 3)));
});

test('the repair of a log is shown as a rejected attempt, the entries, their acknowledgement and their commit', () => {
  const view = viewOf([nodeWith(1, '11|22', leading(4, 0)), nodeWith(2, '|1')]);
  const refusal = {
    ...noteOf('n2', 'n1', 'AppendEntriesReply', 'rejected'),
    term: reportOf('|').term,
    fields: { success: false },
  };
  const stored = storeOf({ a: '1' });
  const actual = viewOf(
    [nodeWith(1, '1122|', leading(5, 4), stored), nodeWith(2, '1122|', {}, stored)],
    { notes: [refusal] },
  );
  const rejected = deliver({ view }, actual) ?? assert.fail();
  const sent = deliver(rejected.after, actual) ?? assert.fail();
  const confirmed = acknowledge(sent.after, actual) ?? assert.fail();
  const announced = announceCommit(confirmed.after, actual) ?? assert.fail();
  assert.deepEqual([rejected, rejected.next, sent, confirmed, announced].map(messagesOf), [
    append(3, 2, [2], 2),
    [['n2→n1', { success: false }]],
    append(1, 1, [1, 2, 2], 2),
    [['n2→n1', { success: true, matchIndex: 4 }]],
    append(4, 2, [], 4),
  ]);
  assert.deepEqual(
    [rejected, sent, confirmed, announced].map(({ after }) => after.view.nodes),
    [
      [nodeWith(1, '11|22', leading(2, 0)), nodeWith(2, '|1')],
      [nodeWith(1, '11|22', leading(5, 0)), nodeWith(2, '11|22')],
      [actual.nodes[0], nodeWith(2, '11|22')],
      actual.nodes,
    ],
  );
  const cut = { ...actual, links: [cutLink('n1', 'n2')] };
  assert.deepEqual([deliver({ view }, cut), announceCommit(confirmed.after, cut)], [null, null]);
});

test('a follower is shown getting a snapshot only if the leader no longer has the entry that it needs', () => {
  const types = [1, 2].map((snapshotIndex) => {
    const leader = nodeWith(1, '222|', {
      ...leading(2, 1),
      snapshotIndex,
      firstLogIndex: snapshotIndex + 1,
    });
    return deliver(
      { view: viewOf([leader, nodeWith(2, '2|')]) },
      viewOf([leader, nodeWith(2, '222|')]),
    )?.messages?.[0]?.note.type;
  });
  assert.deepEqual(types, ['AppendEntries', 'InstallSnapshot']);
});

test('an election is shown as a timeout, requests to the voters with the log of that time, and their answers', () => {
  const view = viewOf(
    [1, 2, 3, 4].map((number) => nodeWith(number, '1|1', { term: 1, votedFor: null })),
  );
  const events = eventsOf([
    [1, 'n3', 'voteRefused', { candidate: 'n1', term: 1 }],
    [2, 'n2', 'votedFor', { candidate: 'n1' }],
  ]);
  const actual = viewOf(
    [
      nodeWith(1, '112|', { ...leading(4, 3), termStartIndex: 3 }),
      nodeWith(2, '112|'),
      ...view.nodes.slice(2),
    ],
    { events, links: [cutLink('n1', 'n3')] },
  );
  const timeout = campaign({ view }, actual) ?? assert.fail();
  assert.deepEqual(
    timeout.during.nodes.map(({ report }) => report?.electionTimer?.leftMs),
    [0, 260, 260, 260],
  );
  const last = { lastLogIndex: 2, lastLogTerm: 1 };
  assert.deepEqual(messagesOf(timeout.next), [
    ['n1→n2', last],
    ['n1→n3 lost', last],
  ]);
  assert.deepEqual(timeout.after.view.nodes[0]?.report?.votes, { granted: 1, needed: 2 });
  const answers = votes(timeout.after, actual) ?? assert.fail();
  assert.deepEqual(messagesOf(answers), [['n2→n1', { voteGranted: true }]]);
  assert.deepEqual(answers.after.view.nodes, [
    nodeWith(1, '1|1', { ...leading(3, 0), termStartIndex: 3 }),
    nodeWith(2, '1|1', { leader: null }),
    ...view.nodes.slice(2),
  ]);
  assert.deepEqual(messagesOf(votes({ ...timeout.after, voteOrder: 2 }, actual)), []);
  const asked = eventsOf([
    [1, 'n1', 'becameCandidate', { reason: { type: 'askedByLeader', leader: 'n2' } }],
  ]);
  assert.equal(
    campaign({ view }, { ...actual, events: asked })?.messages?.length,
    2,
    'a transfer has no timeout',
  );
});

test('a waiting message that is gone is shown as lost only if it was dropped or its link was cut', () => {
  const note = noteOf('n1', 'n2', 'RequestVote', '');
  const gone = viewOf([nodeWith(1, '|'), nodeWith(2, '|')]);
  const view = { ...gone, held: [heldOf(7, note)] };
  const cases: [Partial<ClusterView>, boolean | undefined][] = [
    [view, undefined],
    [change(gone, 'n2', { state: 'paused' }), undefined],
    [{ links: [cutLink('n2', 'n1')] }, false],
    [{ links: [cutLink('n1', 'n2')] }, true],
    [{ lastAct: { verb: 'lose 7', nodes: [], atMs: 0 } }, true],
    [{ notes: [{ ...note, isLost: true }] }, true],
    [{ notes: [{ ...note, isLost: true, details: 'another' }] }, false],
  ];
  assert.deepEqual(
    cases.map(([now]) => arrive({ view }, { ...gone, ...now })?.messages?.[0]?.note.isLost),
    cases.map(([, isLost]) => isLost),
  );
});

test('a leader that leaves is shown committing its removal only once a majority of the others is drawn with it', () => {
  const commits = ['2|', '2|2'].map((log) => {
    const others = [nodeWith(2, '2|2'), nodeWith(3, log)];
    const leader = nodeWith(1, '2|2', { role: 'leader', voters: ['n2', 'n3'] });
    return departure(viewOf([leader, ...others]), viewOf(others))?.during.nodes.map(
      ({ report }) => report?.commitIndex,
    );
  });
  assert.deepEqual(commits, [undefined, [2, 1, 1]]);
});
