/**
 * End-to-end checks of the installed package, on any system. run-windows.ts copies this file into a
 * project.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import Redis from 'ioredis';
import { startCluster } from 'leto-cluster';
import WebSocket from 'ws';
import { takePorts, User, until } from './programs.mjs';

process.stdout.write(`Node ${process.version} on ${process.platform}\n`);

/** Sends one command on a new connection. */
async function ask(port, password, ...words) {
  const client = new Redis({ host: '127.0.0.1', port, password, retryStrategy: () => null });
  return client
    .on('error', () => {})
    .call(...words)
    .finally(() => client.disconnect());
}

/** Retries a write until the cluster has a leader that accepts it. */
function write(user, ...words) {
  return until('a write', () => user.verb('send', 'leader', ...words));
}

for (const transport of ['message-port', 'tcp']) {
  test(`${transport}: a write through the library survives a failover`, async (t) => {
    const ports = { port: takePorts(3), raftPort: takePorts(3), primaryPort: takePorts(1) };
    const cluster = await startCluster({ transport, ...ports });
    t.after(() => cluster.close());
    const client = cluster.client();
    await client.set('greeting', 'hello');
    const old = await cluster.leader();
    await old.kill();
    await cluster.waitForLeader({ not: old });
    assert.equal(await client.get('greeting'), 'hello');
    await old.restart();
    await cluster.waitForReady();
    assert.equal(await until('a read', () => ask(old.port, '', 'get', 'greeting')), 'hello');
  });
}

test('a script that starts several clusters exits without closing the last one, and leaves no temporary folder', async (t) => {
  const user = new User(t);
  const program = `import { startCluster } from 'leto-cluster';
    for (const nodes of [3, 5, 3, 1]) await (await startCluster({ nodes })).close();
    await startCluster();`;
  const outcome = await user.startNode('--input-type=module', '-e', program).ended;
  assert.equal(outcome.code, 0, outcome.output);
  assert.deepEqual(readdirSync(user.temporary), []);
});

test('leto-cluster subcommands control a cluster started with `up -d`', async (t) => {
  const user = new User(t);
  await user.verb('up', '-d', '--port', takePorts(4), '--record', 'run.jsonl');
  const second = await user.run('leto-cluster', 'up', '-d', '--port', 0);
  assert.match(second.output, /a cluster named default is already running/);
  await write(user, 'set', 'a', 'grüß dich');
  await user.verb('kill', 'n1');
  assert.equal((await user.status()).nodes[0].state, 'dead');
  await write(user, 'set', 'b', '2');
  for (const line of ['restart n1', 'pause n2', 'resume n2', 'isolate n3', 'heal', 'snapshot all'])
    await user.verb(...line.split(' '));
  await until('a new node', () => user.verb('add'));
  assert.equal(await until('a read', () => user.verb('send', 'n4', 'get', 'a')), '"grüß dich"');
  assert.match(await user.verb('events'), /n1 was killed/);
  assert.match(await user.verb('ps'), /default +running/);

  await user.verb('down');
  assert.doesNotMatch(await user.verb('ps'), /default/);
  await until('the temporary data to go', () => readdirSync(user.temporary).length === 0);
  await user.verb('report', 'run.jsonl', '--out', 'report.html');
  assert.match(readFileSync(join(user.home, 'report.html'), 'utf8'), /n1 was killed/);
  await user.verb('up', '-d', '--port', 0);
});

test('data survives down, a killed process, and backup and restore', async (t) => {
  const user = new User(t);
  const up = (folder) => ['up', '--port', 0, '--data-dir', folder];
  const read = () => until('a read', () => user.verb('send', 'n2', 'get a; strlen big'));
  await user.verb(...up('my data'), '-d');
  await write(user, 'set a 1');
  await write(user, 'set big <200000 bytes>', '--repeat', 100);
  await user.verb('down');

  const foreground = user.start('leto-cluster', ...up('my data'));
  assert.equal(await read(), '"1"\n(integer) 200000');
  const rival = await user.run('leto-cluster', '--name', 'rival', ...up('my data'));
  assert.match(rival.output, /in use|is running/);
  await write(user, 'set a 2');
  await foreground.end();

  await user.verb(...up('my data'), '-d');
  assert.equal(await read(), '"2"\n(integer) 200000');
  await until('a backup', () => user.verb('backup', 'monday.leto'));
  await user.verb('destroy');
  assert.equal(existsSync(join(user.home, 'my data', 'n1')), false);
  await user.verb('restore', 'monday.leto', '--data-dir', 'restored');
  await user.verb(...up('restored'), '-d');
  assert.equal(await read(), '"2"\n(integer) 200000');
});

test('leto reads files saved by PowerShell and Notepad, and can verify, back up and restore its data', async (t) => {
  const user = new User(t);
  const port = takePorts(2);
  const password = Buffer.from('\ufeffhorse\r\n', 'utf16le');
  writeFileSync(join(user.home, 'password.txt'), password, { mode: 0o600 });
  writeFileSync(join(user.home, 'secret.txt'), 'the secret of this test\r\n', { mode: 0o600 });
  const lines = [
    '\ufeffid = a',
    `listen :${port}`,
    `raftbind :${port + 1}`,
    'raftdir ~/data # keys',
    'secret-file secret.txt',
  ];
  writeFileSync(join(user.home, 'leto.conf'), lines.join('\r\n'));
  const flags = ['-config', 'leto.conf', '-password-file', 'password.txt'];
  const data = ['-id', 'a', '-raftdir', 'data'];
  const node = user.start('leto', ...flags);
  await until('a write', () => ask(port, 'horse', 'set', 'a', 'kept'));
  for (const action of [['-verify'], ['-backup', 'early.leto']])
    assert.match((await user.run('leto', ...data, ...action)).output, /in use/);
  await node.end();

  await user.succeed('leto', ...data, '-verify');
  await user.succeed('leto', ...data, '-backup', 'offline.leto');
  user.start('leto', ...flags, '-raftdir', 'copy', '-restore', 'offline.leto');
  assert.equal(await until('a read', () => ask(port, 'horse', 'get', 'a')), 'kept');
});

for (const lesson of ['election', 'snapshot']) {
  test(`the ${lesson} lesson completes, and prints no command that needs a Unix shell`, async (t) => {
    const user = new User(t);
    const output = await user.verb('lesson', lesson, '--auto', '--plain', '--report', 'report.md');
    assert.doesNotMatch(output, /printf|\/dev\/| \| redis-cli/);
    assert.match(readFileSync(join(user.home, 'report.md'), 'utf8'), /^# /);
  });
}

test('the web page is served, and its WebSocket can kill a node', async (t) => {
  const user = new User(t);
  const output = await user.verb('up', '-d', '--port', 0, '--web', takePorts(1));
  const { origin, hash } = new URL(/page: (\S+)/.exec(output)[1]);
  assert.match(await (await fetch(origin)).text(), /<title>Raft</);
  const socket = new WebSocket(origin.replace('http', 'ws'), { origin });
  t.after(() => socket.terminate());
  await once(socket, 'open');
  socket.send(JSON.stringify({ type: 'hello', version: 2, token: hash.slice(1) }));
  await once(socket, 'message');
  socket.send(JSON.stringify({ type: 'act', number: 1, line: 'kill n2' }));
  await until('the kill', async () => (await user.status()).nodes[1].state === 'dead');
});

test('the control socket is inaccessible to users who cannot read its file', async (t) => {
  const user = new User(t);
  await user.verb('up', '-d', '--port', 0, '-n', 1);
  const path = join(user.home, '.leto-cluster/default/control.sock');
  if (process.platform !== 'win32') return assert.equal(statSync(path).mode & 0o077, 0);
  const [pipe] = /\\\\.*/.exec(readFileSync(path, 'utf8'));
  const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'down' }).padEnd(100);
  const socket = connect(pipe);
  await once(socket, 'connect');
  socket.write(`Content-Length: ${request.length}\r\n\r\n${request}`);
  assert.equal(await text(socket), '');
  assert.equal((await user.status()).nodes[0].state, 'running');
});

test('up reports a port in use with a hint to change --port', async (t) => {
  const port = takePorts(1);
  const server = createServer().listen(port, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const { output } = await new User(t).run('leto-cluster', 'up', '-n', 1, '--port', port);
  assert.match(output, new RegExp(`port ${port} is (in use|reserved).*choose another --port`));
});

test('lab check grades a node started by a wrapper script, saves its failure, and leaves no process running', async (t) => {
  const user = new User(t);
  const isWindows = process.platform === 'win32';
  const inHome = (name) => join(user.home, name);
  await user.verb('lab', 'init', '.', '--solution');
  const script = isWindows ? '@"%~1" raft.mjs\r\n' : '#!/bin/sh\n"$1" raft.mjs\n';
  writeFileSync(inHome(isWindows ? 'my run.cmd' : 'my run'), script, { mode: 0o755 });
  const words = ['lab', 'check', '--stage', 'election', '--', './my run', process.execPath];
  const solution = readFileSync(inHome('raft.mjs'), 'utf8');
  writeFileSync(inHome('raft.mjs'), solution.replace('&& isFree &&', '&& !console.log("für") &&'));
  const { code, output } = await user.run('leto-cluster', ...words);
  assert.equal(code, 1, output);
  assert.match(output, /n\d \| für.*Election Safety.*election\.html/s);
  writeFileSync(inHome('raft.mjs'), solution);
  assert.match(await user.verb(...words), /no longer happens.*election +passed/s);

  const hangs = `import fs from 'node:fs'; fs.writeFileSync('pid', String(process.pid)); console.log('hello'); for (;;);`;
  writeFileSync(inHome('raft.mjs'), hangs);
  const stuck = await user.run('leto-cluster', ...words);
  assert.match(stuck.output, /print to stderr/);
  const pid = Number(readFileSync(inHome('pid'), 'utf8'));
  await until('the node to end', () => assert.throws(() => process.kill(pid, 0)) ?? true);
  assert.deepEqual(readdirSync(user.temporary), []);
});
