/** Tests what a driver leaves out while its node only exchanges heartbeats, and what ends that. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { defaultRaftOptions } from '../../../src/core/raft/index.js';
import { restAfterMs } from '../../../src/node/runtime/rest-detector.js';
import { appendEntries, appendEntriesReply, ofType } from '../../core/raft/messages.js';
import { n1, n2, n3 } from '../../core/raft/node.js';
import { connection } from '../../core/replica/replica-node.js';
import { drive, lead, turns } from './driven-node.js';
import { request } from './requests.js';

const { heartbeatIntervalMs } = defaultRaftOptions;
const heartbeat = appendEntries(n2, n1, 1);

async function rest(t: TestContext, role: 'leader' | 'follower') {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const node = drive(t, [n1, n2, n3]);
  const { clock, driver, handlers, replica } = node;
  if (role === 'leader') {
    driver.electionTimeout();
    await lead(node);
  }
  clock.onAdvance = () => {};
  const pass = async (ms: number) => {
    clock.advance(ms);
    t.mock.timers.tick(ms);
    await turns(2);
  };
  const reply = (round = replica.raftState.leadership?.rounds.latest ?? 0) => {
    for (const peer of [n2, n3])
      driver.receive(appendEntriesReply(peer, n1, 1, { match: 1, round }));
  };
  const beat = async (
    count: number,
    receive = role === 'leader' ? reply : () => driver.receive(heartbeat),
  ) => {
    for (let at = 0; at < count; at += 1) {
      await pass(heartbeatIntervalMs);
      receive();
      await turns(2);
      handlers.sync();
    }
  };
  await beat((2 * restAfterMs) / heartbeatIntervalMs);
  handlers.messages.length = 0;
  const observed = t.mock.method(handlers, 'turnTaken').mock;
  const ended = t.mock.method(handlers, 'turnEnded').mock;
  return { ...node, pass, reply, beat, observed, ended };
}

test('a leader at rest takes one turn per heartbeat, and none for the replies', async (t) => {
  const { beat, handlers, observed, ended } = await rest(t, 'leader');
  await beat(40);
  assert.equal(ofType(handlers.messages, 'AppendEntries').length, 80);
  assert.deepEqual([ended.callCount(), observed.callCount()], [40, 0]);
});

test('a leader at rest answers a read as soon as its round is confirmed', async (t) => {
  const { driver, reply, handlers } = await rest(t, 'leader');
  driver.request(request(connection(), 'get a'));
  await turns(2);
  assert.equal(handlers.answers.length, 0);
  reply();
  await turns(2);
  assert.equal(handlers.answers.length, 1);
});

test('a leader at rest steps down without replies, and reports it', async (t) => {
  const { beat, handlers } = await rest(t, 'leader');
  await beat(defaultRaftOptions.electionTimeoutMsMax / heartbeatIntervalMs, () => {});
  assert.ok(handlers.events.some(({ type }) => type === 'steppedDown'));
});

test('a follower at rest replies synchronously, and calls its observers only for a change', async (t) => {
  const { driver, handlers, observed } = await rest(t, 'follower');
  driver.receive(heartbeat);
  assert.deepEqual([handlers.messages.length, observed.callCount()], [1, 0]);
  driver.receive(appendEntries(n3, n1, 2));
  await turns(2);
  assert.equal(observed.callCount(), 1);
});

test('a follower at rest campaigns exactly at its election deadline', async (t) => {
  const { beat, pass, clock, replica } = await rest(t, 'follower');
  for (let count = 20; count < 50; count += 1) {
    await beat(count);
    await pass(Math.ceil(replica.raftState.electionDeadlineMs - clock.nowMs));
    assert.equal(replica.raftState.role, 'preCandidate');
  }
});

test('after a stall at rest, waiting heartbeats count before the election timer', async (t) => {
  const { driver, pass, handlers } = await rest(t, 'follower');
  const passing = pass(10_000);
  driver.receive(heartbeat);
  await passing;
  assert.deepEqual(ofType(handlers.messages, 'PreVote'), []);
});

test('a node at rest holds messages as soon as the shared clock stops', async (t) => {
  const { driver, clock, held } = await rest(t, 'follower');
  clock.setSpeed(0);
  driver.receive(heartbeat);
  assert.equal(held.count, 1);
});
