/** Tests what the screens say about the present: whether writes succeed, and what to try next. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, noArmedFaults, nodeId } from '../../../src/core/control/index.ts';
import {
  noWrites,
  suggestionFor,
  type WriteTally,
  withBackgroundWritesNamed,
  withRequestsAfter,
  writeVerdictOf,
} from '../../../src/screens/picture/index.ts';
import { change, deadLeader, healthy, makeEvent, makeReport, withEvents } from '../tui/fixtures.ts';
import { cutLink, nowMs, timerOf } from '../tui/panel-fixtures.ts';
import { askedWith, nodeWith, requestOf, storeOf, viewOf } from './made-up.ts';

test("the verdict on writes follows the background writer if it is on, and otherwise only Raft's guarantees", () => {
  const unsure = (view: ClusterView): ClusterView => ({ ...view, supports: ['raft', 'messages'] });
  const stopped = { ...healthy(), speed: 0 };
  const minority = change(deadLeader(), 'n2', { state: 'dead' });
  const cases: [ClusterView, WriteTally | null, string][] = [
    [healthy(), null, 'good: ✓ accepts writes, 3 of 3 nodes'],
    [
      change(healthy(4), 'n4', { report: makeReport({ voter: false }) }),
      noWrites,
      'good: ✓ writes succeed, 3 of 3 voters',
    ],
    [healthy(), { ...noWrites, isFailing: true }, 'bad: ✗ writes wait or fail'],
    [minority, noWrites, 'bad: ✗ no quorum: writes fail'],
    [stopped, null, 'stopped: ‖ time is stopped: writes wait'],
    [{ ...minority, speed: 0 }, null, 'bad: ✗ no quorum, and time is stopped'],
    [unsure(healthy()), null, 'unknown: reaches 3 of 3 nodes'],
    [unsure(deadLeader()), null, 'unknown: 2 of 3 nodes running'],
    [unsure(deadLeader()), noWrites, 'bad: ✗ writes fail'],
  ];
  for (const [view, writes, expected] of cases) {
    const { kind, text, detail } = writeVerdictOf(view, nowMs, writes);
    assert.equal(`${kind}: ${text}${detail}`, expected);
  }
  assert.equal(writeVerdictOf(stopped, nowMs, null, true).kind, 'good');
});

test('the suggestion is to repair what is broken, and otherwise the first experiment that the user has not made', () => {
  const killed = withEvents(healthy(), makeEvent(3, 'n2', 'killed'));
  const tried = withEvents(killed, makeEvent(4, null, 'linkChanged'));
  const dropped = withEvents(tried, makeEvent(5, 'n2', 'truncated'));
  const paused = change(change(tried, 'n2', { state: 'paused' }), 'n3', { state: 'paused' });
  const kill = 'kill the leader, another node take over';
  const cases: [ClusterView, object, string][] = [
    [{ ...tried, speed: 0, held: [timerOf('n1', 5)] }, {}, 'run the next message or timer'],
    [{ ...tried, speed: 0 }, {}, 'let time run again'],
    [
      {
        ...deadLeader(),
        faults: { ...noArmedFaults, disks: [{ node: nodeId('n1'), type: 'full' }] },
      },
      {},
      "repair n1's disk, n1",
    ],
    [deadLeader(), {}, 'restart n1'],
    [change(tried, 'n2', { state: 'dead' }), {}, 'restart n2, it catch up'],
    [paused, {}, 'resume n2, n2'],
    [paused, { selected: paused.nodes[2] }, 'resume n3, n3'],
    [{ ...tried, links: [cutLink('n1', 'n2')] }, {}, 'heal the network'],
    [dropped, { hasOpenedEntry: false }, 'see why an entry was dropped'],
    [dropped, {}, kill],
    [
      { ...tried, faults: { ...noArmedFaults, alignArmed: true } },
      {},
      'kill the leader, the vote split',
    ],
    [tried, { hasWritten: false, hasOpenedEntry: false }, 'start writing'],
    [healthy(2), {}, 'add a node'],
    [healthy(), { hasTypedCommand: false }, kill],
    [killed, {}, 'isolate the leader, n1'],
    [tried, { hasTypedCommand: false }, 'type a command'],
    [{ ...healthy(2), supports: ['kill'] }, {}, ''],
    [viewOf([nodeWith(1, '|')]), {}, ''],
  ];
  const expert = { selected: null, hasWritten: true, hasOpenedEntry: true, hasTypedCommand: true };
  for (const [view, user, expected] of cases) {
    const { purpose, watch, node } = suggestionFor(view, { ...expert, ...user }) ?? {};
    assert.equal([purpose, watch, node].filter(Boolean).join(', '), expected);
  }
});

test("the background writer's key and reads are hidden, and so are the answered requests of a lesson's setup", () => {
  const key = 'trickle:0123abcd';
  const asked = askedWith(
    requestOf(1, `SADD ${key} 1`, 'waiting'),
    requestOf(2, `SADD ${key} 2`, 'done', '1'),
    requestOf(3, `SMISMEMBER ${key} 2`, 'done', '1'),
    requestOf(4, 'GET a', 'done', '"7"'),
  );
  const view = viewOf([
    nodeWith(1, '|', {}, { ...asked, ...storeOf({ a: '7', [key]: 'set' }, 5) }),
  ]);
  const [named] = withBackgroundWritesNamed(view).nodes;
  assert.deepEqual(
    named?.requests?.notes.map(({ command, reply }) => `${command}:${reply}`),
    ['write:', 'write:OK', 'GET a:"7"'],
  );
  assert.deepEqual(named?.store, storeOf({ a: '7' }, 4).store);
  assert.deepEqual(
    withRequestsAfter(view, 3).nodes[0]?.requests?.notes.map(({ order }) => order),
    [1, 4],
  );
});
