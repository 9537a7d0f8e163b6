/** Tests that each slow command is announced to the peers right before it runs, whatever else the node does. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster } from '../raft/cluster.js';
import { n2 } from '../raft/node.js';
import { connection, type ReplicaNode, threeReplicas } from './replica-node.js';

const members = Array.from({ length: 2000 }, (_, at) => `m${at}`).join(' ');

/** Lets the leader take one turn in which a heartbeat is due, and the others answer it. */
function turnOfLeader(cluster: Cluster<ReplicaNode>) {
  const { leader } = cluster;
  cluster.nowMs += leader.options.heartbeatIntervalMs;
  leader.setClock(cluster.nowMs);
  leader.tick();
  const { messages, answers } = leader.turn();
  for (const message of messages) cluster.member(message.to).step(message);
  for (const member of cluster.members)
    if (member !== leader) for (const reply of member.run()) leader.step(reply);
  return { last: messages.findLast(({ to }) => to === n2)?.type, answers };
}

for (const lines of [
  ['smembers s', 'smembers s', 'smembers s'],
  ['sunionstore d s', 'sunionstore e s', 'sunionstore f s'],
  ['smembers s', 'sunionstore d s', 'smembers s', 'sunionstore e s'],
])
  test(`no heartbeat comes between an announcement and its command: ${lines.join(', ')}`, () => {
    const cluster = threeReplicas({ foreseenUsMax: 1000 });
    const { leader } = cluster;
    leader.send(connection(), `sadd s ${members}`);
    cluster.settle();
    for (const line of lines) leader.send(connection(), line);
    let answered = 0;
    for (let before: string | undefined; answered < lines.length; ) {
      const { last, answers } = turnOfLeader(cluster);
      if (answers.length > 0) assert.equal(before, 'LongTurn', `after ${answered} answers`);
      answered += answers.length;
      before = last ?? before;
    }
  });

test('a follower tells its leader before it applies a long entry, which it may do later or slower', () => {
  const cluster = threeReplicas({ foreseenUsMax: 1000 });
  const { leader } = cluster;
  const follower = cluster.member(n2);
  leader.send(connection(), `sadd s ${members}`);
  cluster.settle();
  leader.send(connection(), 'sunionstore d s');
  for (let last: string | undefined; ; ) {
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

/** Takes more steps than a trial has. Words are separated by spaces, so it has tabs. */
const loop = 'for\ti=1,6e5\tdo\tend\t';
const counting = `local\tn=redis.call('incr','n')\t${loop}return\tn`;

for (const [title, line, isAnnounced] of [
  ['a short script', "eval redis.call('incr','n') 0", false],
  ['a short script in a transaction', "transaction 0 3 eval redis.call('incr','n') 0", false],
  ['a long script', `eval ${counting} 0`, true],
  ['a long script in a transaction', `transaction 0 2 incr n 3 eval ${loop} 0`, true],
  [
    'a script beside what cannot be undone',
    'transaction 0 3 swapdb 1 2 2 incr n 3 eval return 0',
    true,
  ],
  ['a long script that only reads', `eval_ro ${loop} 0`, true],
] as const)
  test(`${title} runs once, ${isAnnounced ? 'right after an' : 'without any'} announcement`, () => {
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
