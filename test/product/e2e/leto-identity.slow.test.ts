/** Tests that a `leto` node which is not the member that its id names neither votes nor founds a second cluster. */

import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { LetoNodes, LetoProcess } from '../../helpers/leto.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

const isRefused = /cannot connect to id2: it knows this node's id by another data folder/;

test('the old folder of a replaced node does not vote, and the new one still has the write', async (t) => {
  const { nodes, first, second, third } = await LetoNodes.three(t);
  await third.end('SIGKILL');
  await nodes.command(1, 'leave', 'id3');
  const newFolder = ['-raftdir', join(nodes.folder, 'new')];
  const replacement = await nodes.join(3, 1, ...newFolder);
  await nodes.ready(1, 2, 3);
  // The record must outlive the entry that made it.
  assert.equal(await nodes.ask(2, 'snapshot'), 'OK');
  await second.end('SIGKILL');
  await nodes.ready(1, 3);
  await nodes.command(1, 'set', 'k', 'acknowledged');
  await Promise.all([first.end('SIGKILL'), replacement.end('SIGKILL')]);

  const behind = nodes.run(2);
  const old = nodes.run(3);
  await old.waitForLog(isRefused);
  await behind.waitForLog(/cannot connect to id3: the node at its address runs on another data/);
  assert.equal(await nodes.ask(2, 'raft', 'leader'), null);
  await old.end('SIGKILL');
  nodes.run(4, '-id', 'id3', ...newFolder);
  await nodes.waitForReply(2, 'acknowledged', 'get', 'k');

  const again = nodes.run(3, '-join', `:${nodes.respPort(2)}`);
  await again.waitForLog(/id3 has been replaced by a node with another data folder/);
  assert.doesNotMatch(again.log, /has joined/);
  await nodes.waitForReply(4, 'acknowledged', 'get', 'k');
});

test('a copy of a folder takes the place of no running member, whichever starts first', async (t) => {
  const { nodes, third } = await LetoNodes.three(t);
  await third.end('SIGTERM');
  cpSync(join(nodes.folder, 'id3'), join(nodes.folder, 'id4'), { recursive: true });
  const original = nodes.run(3);
  await nodes.ready(1, 2, 3);
  const refused = nodes.run(4, '-id', 'id3');
  assert.equal(await refused.ended(), 1);
  assert.match(refused.log, /id3 of this cluster already runs at .* use -backup and -restore/);

  await original.end('SIGTERM');
  nodes.run(4, '-id', 'id3');
  await nodes.waitForReply(4, 0, 'exists', 'k');
  await nodes.run(3).waitForLog(/cannot connect to id\d: another running node has this node's id/);
  await nodes.command(1, 'set', 'k', 'v');
  await nodes.waitForReply(4, 'v', 'get', 'k');
});

test('a first node that lost its disk founds no second cluster, and joins as its error says', async (t) => {
  const secret = join(temporaryFolder(t), 'secret');
  writeFileSync(secret, 'the secret of this test, which is long enough', { mode: 0o600 });
  const { nodes, first } = await LetoNodes.three(t, '-secret-file', secret);
  await nodes.command(1, 'set', 'k', 'acknowledged');
  await first.end('SIGKILL');
  await nodes.ready(2, 3);
  rmSync(join(nodes.folder, 'id1'), { recursive: true });

  const emptied = nodes.run(1, '-secret-file', secret);
  assert.equal(await emptied.ended(), 1);
  const [, member = ''] = /send LEAVE id1 to (\S+) and start/.exec(emptied.log) ?? [];
  assert.equal(await nodes.askAt(Number(member.split(':')[1]), 'leave', 'id1'), 'OK');
  // On a busy machine, the peers may have called too late to keep the node from creating data.
  assert.equal(existsSync(join(nodes.folder, 'id1')), /on an empty folder/.test(emptied.log));
  rmSync(join(nodes.folder, 'id1'), { recursive: true, force: true });
  await nodes.run(1, '-secret-file', secret, '-join', member).waitForLog(/has joined/);
  await nodes.waitForReply(1, 'acknowledged', 'get', 'k');
});

test('a founder stops when an old peer comes back, and keeps its data until that peer is gone', async (t) => {
  const nodes = await LetoNodes.create(t);
  const first = nodes.run(1);
  await nodes.leader(1);
  const second = await nodes.join(2, 1);
  await Promise.all([first.end('SIGKILL'), second.end('SIGKILL')]);
  rmSync(join(nodes.folder, 'id1'), { recursive: true });
  const founder = nodes.run(1);
  await nodes.command(1, 'set', 'k', 'of the second cluster');

  const oldPeer = nodes.run(2);
  const isCalled = /id2 calls this node as the member id1 .* holds another cluster/;
  const founderFile = join(nodes.folder, 'id1', 'raft-log', 'founder.json');
  assert.equal(await founder.ended(), 1);
  assert.match(founder.log, isCalled);
  assert.equal(readFileSync(founderFile, 'utf8'), '{"formatVersion":1,"state":"disputed"}\n');
  const again = nodes.run(1);
  assert.equal(await again.ended(), 1);
  assert.match(again.log, isCalled);

  await oldPeer.end('SIGKILL');
  nodes.run(1);
  await nodes.waitForReply(1, 'of the second cluster', 'get', 'k');
  assert.equal(readFileSync(founderFile, 'utf8'), '{"formatVersion":1,"state":"undisputed"}\n');
});

test('a forgotten node stops neither a cluster that -init created, nor one whose secret it lacks', async (t) => {
  const secret = join(temporaryFolder(t), 'secret');
  writeFileSync(secret, 'the secret of this test, which is long enough', { mode: 0o600 });
  const nodes = await LetoNodes.create(t);
  const first = nodes.run(1);
  await nodes.leader(1);
  const second = await nodes.join(2, 1);
  await Promise.all([first.end('SIGKILL'), second.end('SIGKILL')]);
  const created = ['-raftdir', join(nodes.folder, 'created')];
  assert.equal(await nodes.run(1, ...created, '-init').ended(), 0);
  for (const flags of [
    created,
    ['-raftdir', join(nodes.folder, 'founded'), '-secret-file', secret],
  ]) {
    const node = nodes.run(1, ...flags);
    await nodes.leader(1);
    const forgotten = nodes.run(2);
    await forgotten.waitForLog(/cannot connect to id1: it belongs to another cluster/);
    await nodes.command(1, 'set', 'k', 'v');
    assert.equal(await node.end('SIGTERM'), 0);
    await forgotten.end('SIGKILL');
  }
});

test('the only listed node of a static cluster does not start empty after others have joined it', async (t) => {
  const nodes = await LetoNodes.create(t);
  const flags = [
    '-node',
    'id1',
    '-cluster',
    `id1,:${nodes.raftPort(1)}`,
    '-listen',
    `:${nodes.respPort(1)}`,
  ];
  const start = () => new LetoProcess(t, flags, { cwd: nodes.folder });
  const first = start();
  await nodes.leader(1);
  await nodes.join(2, 1);
  await nodes.ready(1, 2);
  await first.end('SIGKILL');
  rmSync(join(nodes.folder, 'node-id1'), { recursive: true });
  const emptied = start();
  assert.equal(await emptied.ended(), 1);
  assert.match(emptied.log, /id2 calls this node as the member id1/);
});
