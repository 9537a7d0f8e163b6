/** Tests how a node handles heartbeats, and other inputs that cause no work, while it is otherwise idle. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { defaultRaftOptions } from '../../../src/core/raft/index.ts';
import { appendEntries, appendEntriesReply, ofType } from '../../core/raft/messages.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { connection } from '../../core/replica/replica-node.ts';
import { drive, lead, turns } from './driven-node.ts';
import { request } from './requests.ts';

const { heartbeatIntervalMs } = defaultRaftOptions;
const heartbeat = appendEntries(n2, n1, 1);

async function idle(t: TestContext, role: 'leader' | 'follower') {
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
  await beat(3);
  handlers.messages.length = 0;
  const taken = t.mock.method(replica, 'takeEffects').mock;
  return { ...node, pass, reply, beat, taken };
}

test("an idle leader polls its Raft core for output once per heartbeat, not after each follower's reply", async (t) => {
  const { beat, handlers, taken } = await idle(t, 'leader');
  await beat(40);
  assert.equal(ofType(handlers.messages, 'AppendEntries').length, 80);
  assert.equal(taken.callCount(), 40);
});

test('a leader polls its Raft core for output only twice per write: when the write arrives and when it commits', async (t) => {
  const { driver, handlers, replica, taken } = await idle(t, 'leader');
  const round = replica.raftState.leadership?.rounds.latest ?? 0;
  const counts = [];
  for (const happen of [
    () => driver.request(request(connection(), 'set a 1')),
    () => handlers.sync(),
    () => driver.receive(appendEntriesReply(n2, n1, 1, { match: 2, round })),
    () => driver.receive(appendEntriesReply(n3, n1, 1, { match: 2, round })),
  ]) {
    happen();
    await turns(2);
    counts.push(taken.callCount());
  }
  assert.deepEqual(counts, [1, 1, 2, 2]);
  assert.equal(handlers.answers.length, 1);
  assert.equal(replica.raftState.leadership?.progress.get(n3)?.matchIndex, 2);
});

test('an idle leader answers a read as soon as its followers acknowledge the heartbeat', async (t) => {
  const { driver, reply, handlers } = await idle(t, 'leader');
  driver.request(request(connection(), 'get a'));
  await turns(2);
  assert.equal(handlers.answers.length, 0);
  reply();
  await turns(2);
  assert.equal(handlers.answers.length, 1);
});

test('an idle leader whose heartbeats get no replies steps down and emits a steppedDown event', async (t) => {
  const { beat, handlers } = await idle(t, 'leader');
  await beat(defaultRaftOptions.electionTimeoutMsMax / heartbeatIntervalMs, () => {});
  assert.ok(handlers.events.some(({ type }) => type === 'steppedDown'));
});

test('an idle follower campaigns exactly at its election deadline', async (t) => {
  const { beat, pass, clock, replica } = await idle(t, 'follower');
  for (let count = 20; count < 50; count += 1) {
    await beat(count);
    await pass(Math.ceil(replica.raftState.electionDeadlineMs - clock.nowMs));
    assert.equal(replica.raftState.role, 'preCandidate');
  }
});

test("after an idle follower's thread was blocked, queued heartbeats are handled before the election timer fires", async (t) => {
  const { driver, pass, handlers } = await idle(t, 'follower');
  const passing = pass(10_000);
  driver.receive(heartbeat);
  await passing;
  assert.deepEqual(ofType(handlers.messages, 'PreVote'), []);
});

test("while the cluster's clock is stopped, an idle follower queues an incoming heartbeat instead of handling it", async (t) => {
  const { driver, clock, held } = await idle(t, 'follower');
  clock.setSpeed(0);
  driver.receive(heartbeat);
  assert.equal(held.count, 1);
});
