/** Runs the command lines from the README of raftd, an example Raft server, with `leto` in its place. */

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Authority } from '../../helpers/certificates.ts';
import { LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { reserveRaftdPorts } from '../../helpers/ports.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

/**
 * Returns helpers that run command lines with raftd's ports, such as 4001 and 4201, mapped to free
 * ones.
 */
async function terminals(t: TestContext) {
  const cwd = temporaryFolder(t, 'raftd');
  const shift = (await reserveRaftdPorts(4)) - 4001;
  const own = (text: string) => text.replace(/\b4[0-2]0\d\b/g, (port) => `${Number(port) + shift}`);
  const leto = (line: string, ...more: string[]) => {
    const node = new LetoProcess(t, [...own(line).split(' '), ...more], { cwd });
    atEnd(t, () => node.end('SIGKILL'));
    return node;
  };
  const says = (node: LetoProcess, text: string) => node.waitForLog(new RegExp(own(text)));
  const answers = (url: string, text: string, options: RequestInit = {}) =>
    until(async () => {
      const reply = await fetch(own(`http://${url}`), options).catch(() => null);
      return (await reply?.text()) === text;
    });
  return { cwd, leto, says, answers };
}

test("nodes can form a cluster by passing a member's HTTP address to -join", async (t) => {
  const { leto, says, answers } = await terminals(t);
  const second = leto('-p 4002 -join localhost:4001 node.2');
  await says(second, 'cannot join through localhost:4001 yet, .*: nothing listens there');
  const first = leto('-p 4001 node.1');
  await says(first, 'node-4001 is running: clients at .*:4101, HTTP at .*:4001, peers at .*:4201');
  await second.waitForLog(/has joined/);
  const third = leto('-p 4003 -join http://localhost:4002 node.3');
  await third.waitForLog(/has joined/);
  await answers('localhost:4001/db/foo', '', { method: 'POST', body: 'bar' });

  const mistaken = leto('-p 4004 -join localhost:4201 node.4');
  assert.equal(await mistaken.ended(), 2);
  assert.match(mistaken.log, /is the Raft port of a node/);
  assert.equal(await leto('-backup all.leto -join localhost:4003').ended(), 0);

  await Promise.all([first, second, third].map((node) => node.end('SIGKILL')));
  assert.equal(await leto('-verify node.2').ended(), 0);
  await leto('-p 4003 node.3').waitForLog(/is running/);
  await leto('-p 4002 node.2').waitForLog(/is running/);
  await answers('localhost:4002/db/foo', 'bar');
  await says(leto('-p 4004 node.1'), 'node-4001 is running: .* HTTP at .*:4004');
  await answers('localhost:4004/db/foo', 'bar');
});

test('-h is the host of all three ports', {
  skip: process.platform === 'darwin' && 'macOS has no 127.0.0.2',
}, async (t) => {
  const { leto, says, answers } = await terminals(t);
  const node = leto('-h 127.0.0.2 -p 4001 node.1');
  await node.waitForLog(/is running/);
  await says(node, 'clients at 127.0.0.2:4101, HTTP at 127.0.0.2:4001, peers at 127.0.0.2:4201');
  await answers('127.0.0.2:4001/db/foo', 'key not found');
});

test("a new node needs the cluster's password and TLS settings to join through a member's HTTP address", {
  skip: missing('openssl'),
}, async (t) => {
  const { cwd, leto } = await terminals(t);
  const { cert, key, ca } = await (await Authority.create(t)).sign('node');
  const secret = secretFlags(t);
  const tls = ['-tls-cert', cert, '-tls-key', key, '-tls-ca', ca, ...secret];
  await writeFile(join(cwd, 'right'), 'ses:åme\n', { mode: 0o600 });
  await writeFile(join(cwd, 'wrong'), 'barley\n', { mode: 0o600 });
  await leto('-p 4001 -password-file right node.1', ...tls).waitForLog(/is running/);

  for (const password of ['', ' -password-file wrong']) {
    const node = leto(`-p 4002 -join localhost:4001 node.2${password}`, ...tls);
    assert.notEqual(await node.ended(), 0);
    assert.match(node.log, /give its client password with -password-file/);
  }
  const plain = leto('-p 4002 -join localhost:4001 -password-file right node.2', ...secret);
  await plain.waitForLog(/if it uses TLS, give -tls-cert/);
  await plain.end('SIGTERM');
  await leto('-p 4002 -join localhost:4201 node.2', ...tls).waitForLog(
    /is the Raft port of a node/,
  );

  const joiner = leto('-p 4002 -join http://localhost:4001 -password-file right node.2', ...tls);
  await joiner.waitForLog(/has joined/);
  assert.doesNotMatch(joiner.log, /ses:åme/);
});
