/** Tests that a node warns its peers with a LongTurn message right before each slow command. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Engine } from '../../../src/core/lua/index.ts';
import type { Cluster } from '../raft/cluster.ts';
import { n2 } from '../raft/node.ts';
import { connection, oneReplica, type ReplicaNode, threeReplicas } from './replica-node.ts';

const members = Array.from({ length: 2000 }, (_, at) => `m${at}`).join(' ');

/** Runs one pass of the leader's event loop with a heartbeat due, and delivers the followers' replies. */
function turnOfLeader(cluster: Cluster<ReplicaNode>, isOverdue?: () => boolean) {
  const { leader } = cluster;
  cluster.nowMs += leader.options.heartbeatIntervalMs;
  leader.setClock(cluster.nowMs);
  leader.tick();
  const { messages, answers } = leader.turn(isOverdue);
  for (const message of messages) cluster.member(message.to).step(message);
  for (const member of cluster.members)
    if (member !== leader) for (const reply of member.run()) leader.step(reply);
  return { last: messages.findLast(({ to }) => to === n2)?.type, messages, answers };
}

for (const lines of [
  ['smembers s', 'smembers s', 'smembers s'],
  ['sunionstore d s', 'sunionstore e s', 'sunionstore f s'],
  ['smembers s', 'sunionstore d s', 'smembers s', 'sunionstore e s'],
])
  test(`before each slow command, a leader warns its followers that it will be busy: ${lines.join(', ')}`, () => {
    const cluster = threeReplicas({ estimatedUsMax: 1000 });
    const { leader } = cluster;
    leader.send(connection(), `sadd s ${members}`);
    cluster.settle();
    for (const line of lines) leader.send(connection(), line);
    let answered = 0;
    for (let before: string | undefined; answered < lines.length;) {
      const { last, answers } = turnOfLeader(cluster);
      if (answers.length > 0) assert.equal(before, 'LongTurn', `after ${answered} answers`);
      answered += answers.length;
      before = last ?? before;
    }
  });

test('the announced duration of a slow command is in proportion to slownessMax', () => {
  const announcedMs = (slownessMax: number) => {
    const cluster = threeReplicas({ estimatedUsMax: 1000, slownessMax });
    const { leader } = cluster;
    leader.send(connection(), `sadd s ${members}`);
    cluster.settle();
    leader.send(connection(), 'sunionstore d s');
    const announced: number[] = [];
    while (!leader.replica.machine.store.has('d'))
      for (const message of turnOfLeader(cluster).messages)
        if (message.type === 'LongTurn') announced.push(message.forMs);
    return Math.max(...announced);
  };
  assert.equal(Math.round(announcedMs(300) / announcedMs(100)), 3);
});

test('before applying a slow command, a follower warns its leader that it will be busy', () => {
  const cluster = threeReplicas({ estimatedUsMax: 1000 });
  const { leader } = cluster;
  const follower = cluster.member(n2);
  leader.send(connection(), `sadd s ${members}`);
  cluster.settle();
  leader.send(connection(), 'sunionstore d s');
  for (let last: string | undefined; ;) {
    cluster.nowMs += leader.options.heartbeatIntervalMs;
    leader.setClock(cluster.nowMs);
    leader.tick();
    for (const message of leader.run()) if (message.to === n2) follower.step(message);
    const { messages } = follower.turn();
    if (follower.replica.machine.store.has('d')) {
      assert.equal(last, 'LongTurn');
      return;
    }
    for (const message of messages) leader.step(message);
    last = messages.at(-1)?.type ?? last;
  }
});

/**
 * A node first tries a script with a small step budget, and warns its peers only if the script needs more. This Lua
 * loop exceeds that budget. It uses tabs because `send` splits on spaces.
 */
const loop = 'for\ti=1,6e5\tdo\tend\t';
const counting = `local\tn=redis.call('incr','n')\t${loop}return\tn`;

for (const [title, line, isAnnounced] of [
  ['a short script', "eval redis.call('incr','n') 0", false],
  ['a short script in a transaction', "transaction 0 3 eval redis.call('incr','n') 0", false],
  ['a long-running script', `eval ${counting} 0`, true],
  ['a long-running script in a transaction', `transaction 0 2 incr n 3 eval ${loop} 0`, true],
  [
    'a script in a transaction that cannot be rolled back',
    'transaction 0 3 swapdb 1 2 2 incr n 3 eval return 0',
    true,
  ],
  ['a long-running script that only reads', `eval_ro ${loop} 0`, true],
] as const)
  test(`a leader ${isAnnounced ? 'warns' : 'does not warn'} its followers that it will be busy running ${title}`, () => {
    const cluster = threeReplicas();
    cluster.leader.send(connection(), line);
    let before: string | undefined;
    for (;;) {
      const { last, answers } = turnOfLeader(cluster);
      if (answers.length > 0) break;
      assert.equal(cluster.leader.value('n'), undefined, 'a read could see the writes of a trial');
      before = last ?? before;
    }
    assert.equal(before === 'LongTurn', isAnnounced);
    cluster.advance(200);
    for (const node of cluster.members)
      assert.equal(node.value('n'), line.startsWith('eval_ro') ? undefined : '1');
  });

for (const line of ['eval TEXT 0', 'script load TEXT'])
  test(`a node tells its peers that it will be busy before it compiles a large script: ${line}`, (t) => {
    const node = oneReplica();
    const compile = t.mock.method(Engine.prototype, 'compile');
    const request = node.send(connection(), line.replace('TEXT', `--${'x'.repeat(20_000)}`));
    while (node.state.announcementCount === 0) {
      node.turn();
      assert.equal(compile.mock.callCount(), 0);
    }
    node.run();
    assert.match(node.outcome(request)?.type ?? '', /null|bulk/);
  });

test('a leader works through a long backlog of slow scripts without any of them timing out', () => {
  const cluster = threeReplicas();
  const { leader } = cluster;
  const count = (2 * leader.options.requestTimeoutMs) / leader.options.heartbeatIntervalMs;
  const line = "eval return(redis.call('incr','n')) 0";
  const requests = Array.from({ length: count }, () => leader.send(connection(), line));
  while (leader.answers.length < count) {
    const { last, answers } = turnOfLeader(cluster, () => true);
    assert.ok(answers.length <= 1);
    if (leader.answers.length > 1) assert.equal(last, 'LongTurn');
  }
  for (const request of requests) assert.equal(leader.outcome(request)?.type, 'integer');
});

test('a leader applies 100 plain SETs without checking whether it should yield to the event loop', () => {
  const cluster = threeReplicas();
  for (let at = 0; at < 100; at += 1) cluster.leader.send(connection(), 'set a 1');
  while (cluster.leader.answers.length < 100) turnOfLeader(cluster, () => assert.fail('asked'));
});
