/** `leto` processes: joining, leaving and coming back. */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { LetoNodes } from '../../helpers/leto.ts';

test('after all nodes are killed, they restart with their data, with or without -join', async (t) => {
  const { nodes, first, second, third } = await LetoNodes.three(t);
  const keys = Array.from({ length: 30 }, (_, at) => `key${at}`);
  for (const key of keys) await nodes.command(1, 'set', key, key);
  await Promise.all([first, second, third].map((node) => node.end('SIGKILL')));
  nodes.run(1);
  // The member that -join points to is not up yet, which must not matter.
  nodes.run(2, '-join', `:${nodes.respPort(3)}`);
  nodes.run(3);
  await nodes.ready(1, 2, 3);
  for (const number of [1, 2, 3]) {
    assert.equal(await nodes.ask(number, 'dbsize'), keys.length);
    assert.deepEqual(await nodes.ask(number, 'mget', ...keys), keys);
  }
});

test('LEAVE removes a follower or the leader, JOIN adds a node back, and repeating either is harmless', async (t) => {
  const { nodes, first, second, third } = await LetoNodes.three(t);
  const address = `127.0.0.1:${nodes.raftPort(3)}`;
  assert.equal(await nodes.ask(2, 'join', address, 'id3'), 'OK');
  assert.equal(await nodes.ask(2, 'leave', 'id3'), 'OK');
  await third.waitForLog(/id3 has left the cluster/);
  await nodes.command(1, 'set', 'a', '1');
  assert.equal(await nodes.ask(2, 'join', address, 'id3'), 'OK');
  await nodes.waitForReply(3, '1', 'get', 'a');

  const [leader, one, two] = await nodes.roles();
  assert.equal(await nodes.ask(leader, 'leave', `id${leader}`), 'OK');
  await [first, second, third][leader - 1]?.waitForLog(/has left the cluster/);
  const successor = await nodes.ready(one, two);
  assert.equal(await nodes.ask(one, 'leave', `id${leader}`), 'OK');
  const status = (await nodes.ask(successor, 'raft', 'status')) as unknown[];
  assert.deepEqual(status[status.indexOf('voters') + 1], [`id${one}`, `id${two}`]);
});

test('a node that joins after a snapshot receives the existing data', async (t) => {
  const nodes = await LetoNodes.create(t);
  nodes.run(1);
  await nodes.leader(1);
  assert.equal(await nodes.ask(1, 'set', 'a', '1'), 'OK');
  assert.equal(await nodes.ask(1, 'snapshot'), 'OK');
  assert.equal(await nodes.ask(1, 'snapshot'), 'nothing new to snapshot');
  await nodes.join(2, 1);
  await nodes.waitForReply(2, '1', 'get', 'a');
});

test('a member cannot rejoin with an empty data folder, but can restart on other ports with its data', async (t) => {
  const { nodes, third } = await LetoNodes.three(t);
  assert.equal(await third.end('SIGTERM'), 0);
  const elsewhere = ['-raftdir', join(nodes.folder, 'elsewhere')];
  const empty = nodes.run(3, ...elsewhere, '-join', `:${nodes.respPort(1)}`);
  assert.equal(await empty.ended(), 1);
  assert.match(empty.log, /^leto: id3 is already a member of that cluster, .* send LEAVE id3/m);

  const moved = ['-raftbind', `:${nodes.raftPort(4)}`, '-listen', `:${nodes.respPort(4)}`];
  nodes.run(3, ...moved);
  await nodes.ready(1, 2, 4);
  await nodes.command(1, 'raft', 'transfer', 'id3');
  const hint = `not leader, leader is id3 at 127.0.0.1:${nodes.respPort(4)}`;
  assert.equal(await nodes.ask(1, 'set', 'a', '1'), hint);
});
