/** Startup errors, data folders and shutdown of `leto` processes. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { crc32c } from '../../../src/core/base/crc.ts';
import { listen } from '../../../src/node/platform/index.ts';
import { LetoNodes, LetoProcess } from '../../helpers/leto.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { cannotMount, mount } from '../../helpers/small-disk.ts';

test("a node with another cluster's data cannot join, and its data stays usable", async (t) => {
  const nodes = await LetoNodes.create(t);
  nodes.run(1);
  await nodes.leader(1);
  const other = nodes.run(2);
  await nodes.leader(2);
  await other.end('SIGTERM');
  const wrong = nodes.run(2, '-join', `:${nodes.respPort(1)}`);
  assert.equal(await wrong.ended(), 1);
  assert.match(wrong.log, /^leto: .* holds data of another cluster than 127\.0\.0\.1:\d+; /m);
  nodes.run(2);
  assert.equal(await nodes.leader(2), 2);
});

test('leto reports a port in use with a one-line error that names the flag', async (t) => {
  const nodes = await LetoNodes.create(t);
  nodes.run(1);
  await nodes.leader(1);
  for (const flag of ['-listen', '-raftbind']) {
    const taken = flag === '-listen' ? nodes.respPort(1) : nodes.raftPort(1);
    const node = nodes.run(2, flag, `:${taken}`);
    assert.equal(await node.ended(), 1);
    const message = `leto: port ${taken} is in use by another program; choose another ${flag}\n`;
    assert.ok(node.log.endsWith(message), node.log);
  }
  // The failed starts must have left no data, or node 2 would now belong to a separate cluster.
  await nodes.join(2, 1);
});

test('leto stores its data directly in -raftdir, accessible only to the owner', async (t) => {
  const nodes = await LetoNodes.create(t);
  const node = nodes.run(1);
  await nodes.leader(1);
  await node.end('SIGTERM');
  const folder = join(nodes.folder, 'id1');
  assert.deepEqual((await readdir(folder)).sort(), ['node.json', 'raft-log']);
  for (const name of await readdir(folder, { recursive: true })) {
    const place = await stat(join(folder, name));
    assert.equal(place.mode & 0o777, place.isDirectory() ? 0o700 : 0o600, name);
  }
  assert.equal((await stat(folder)).mode & 0o777, 0o700);
});

test('`leto -verify` summarizes a data folder, and exits with code 1 if the folder is in use or damaged', async (t) => {
  const nodes = await LetoNodes.create(t);
  const node = nodes.run(1);
  await nodes.leader(1);
  assert.equal(await nodes.ask(1, 'set', 'a', '1'), 'OK');
  const folder = join(nodes.folder, 'id1');
  const inUse = nodes.run(1, '-verify');
  assert.equal(await inUse.ended(), 1);
  assert.match(inUse.log, /^leto: \S+raft-log is in use by another process; .*\n$/);
  assert.equal(await nodes.ask(1, 'set', 'a', '2'), 'OK');
  await node.end('SIGTERM');

  const sound = nodes.run(1, '-verify');
  assert.equal(await sound.ended(), 0);
  assert.match(sound.stdout, new RegExp(`^id1 of cluster \\S+, in ${folder}\n`));
  assert.match(sound.stdout, /\nterm 1, voted for id1\n.*\nlog from 1 to [3-9], in [1-9] runs\n/);
  const voter = `voters: id1 at 127.0.0.1:${nodes.raftPort(1)}`;
  assert.ok(sound.stdout.endsWith(`\n${voter}\nok\n`), sound.stdout);

  const other = nodes.run(1, '-verify', '-id', 'id2');
  assert.equal(await other.ended(), 1);
  assert.match(other.log, /^leto: \S+ holds data of id1, not of id2; /);
  await rm(join(folder, 'raft-log', 'CURRENT'));
  const damaged = nodes.run(1, '-verify');
  assert.equal(await damaged.ended(), 1);
  assert.match(damaged.log, /^leto: \S+raft-log is damaged: its file CURRENT is missing; /);
  assert.equal(damaged.stdout, '');
});

test('a second leto process on the same data folder is refused, and the first keeps running', async (t) => {
  const nodes = await LetoNodes.create(t);
  const first = nodes.run(1);
  await nodes.leader(1);
  const second = nodes.run(2, '-id', 'id1', '-raftdir', join(nodes.folder, 'id1'));
  assert.equal(await second.ended(), 1);
  assert.match(second.log, /^leto: \S+id1\S* is in use by another process; /m);
  assert.equal(await nodes.ask(1, 'set', 'a', '1'), 'OK');
  await first.end('SIGKILL');
  nodes.run(1);
  await nodes.leader(1);
  assert.equal(await nodes.ask(1, 'get', 'a'), '1');
});

test('leto refuses to open data with an unknown format version', async (t) => {
  const nodes = await LetoNodes.create(t);
  const node = nodes.run(1);
  await nodes.leader(1);
  await node.end('SIGTERM');
  const path = join(nodes.folder, 'id1', 'node.json');
  const { checksum: _, ...known } = JSON.parse(await readFile(path, 'utf8'));
  const content = { ...known, formatVersion: 99 };
  const checksum = crc32c(Buffer.from(JSON.stringify(content)));
  await writeFile(path, JSON.stringify({ ...content, checksum }));
  const refused = nodes.run(1);
  assert.equal(await refused.ended(), 1);
  assert.match(refused.log, /^leto: \S+node\.json has format version 99, but this program .*\n$/m);
});

test('a node with a full disk exits with a one-line error, and the other two keep working', {
  skip: cannotMount(),
}, async (t) => {
  const nodes = await LetoNodes.create(t);
  const disk = temporaryFolder(t, 'disk');
  atEnd(t, () => spawnSync('umount', ['--lazy', disk]));
  assert.ok(mount('-o', 'size=3m', 'tmpfs', disk));
  nodes.run(1);
  await nodes.leader(1);
  await nodes.join(2, 1);
  const third = nodes.run(3, '-join', `:${nodes.respPort(2)}`, '-raftdir', join(disk, 'data'));
  await third.waitForLog(/has joined/);
  let isFull = false;
  const ended = third.ended().finally(() => {
    isFull = true;
  });
  const value = 'x'.repeat(100_000);
  for (let at = 0; at < 500 && !isFull; at += 1) await nodes.command(1, 'set', 'a', value);
  assert.equal(await ended, 1);
  assert.match(
    third.log,
    /^leto: the disk failed a write to .*[Nn]o space left on device.*free some space/m,
  );
  await nodes.command(1, 'set', 'a', 'on');
  await nodes.waitForReply(2, 'on', 'get', 'a');
});

test('leto -h prints the usage, and an unknown flag exits with code 2 and a one-line error', async (t) => {
  const help = new LetoProcess(t, ['-h']);
  assert.equal(await help.ended(), 0);
  assert.match(help.stdout, /^Usage of leto:\n {2}-advertise/);
  assert.equal(help.log, '');
  const wrong = new LetoProcess(t, ['-id', 'id1', '-wrong']);
  assert.equal(await wrong.ended(), 2);
  assert.match(
    wrong.log,
    /^leto: flag provided but not defined: -w\.\.\. \(argument \d+\); leto -h lists the flags\n$/,
  );
  assert.equal(wrong.stdout, '');
});

test('SIGINT stops a node cleanly while it is still retrying its join', async (t) => {
  const nodes = await LetoNodes.create(t);
  const server = endWithTest(
    t,
    createServer((socket) => socket.destroy()),
  );
  const port = await listen(server, { host: '127.0.0.1', port: 0, flag: '-listen' });
  const node = nodes.run(1, '-join', `:${port}`);
  await new Promise((resolve) => server.once('connection', resolve));
  assert.equal(await node.end('SIGINT'), 0);
});

test('without -raftdir, leto stores its data in the current folder', async (t) => {
  const nodes = await LetoNodes.create(t);
  const cwd = join(nodes.folder, 'here');
  await mkdir(cwd);
  const ports = ['-listen', `:${nodes.respPort(1)}`, '-raftbind', `:${nodes.raftPort(1)}`];
  const node = new LetoProcess(t, ['-id', 'id1', ...ports], { cwd });
  await nodes.leader(1);
  assert.equal(await node.end('SIGINT'), 0);
  assert.deepEqual((await readdir(cwd)).sort(), ['node.json', 'raft-log']);
});

test('a leader exits with code 0 after one or two SIGTERMs, even if its only follower is dead', async (t) => {
  const nodes = await LetoNodes.create(t);
  for (const signalCount of [1, 2]) {
    const one = nodes.run(1);
    if (signalCount === 1) await nodes.leader(1);
    const two = signalCount === 1 ? await nodes.join(2, 1) : nodes.run(2);
    const isFirst = (await nodes.leader(1)) === 1;
    await (isFirst ? two : one).end('SIGKILL');
    const leader = isFirst ? one : two;
    const ended = leader.end('SIGTERM');
    if (signalCount === 2) {
      await leader.waitForLog(/is stopping/);
      await leader.end('SIGTERM');
    }
    assert.equal(await ended, 0);
  }
});
