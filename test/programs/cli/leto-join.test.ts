/** Tests how a new `leto` node asks to join, against a fake member. */

import assert from 'node:assert/strict';
import { createServer } from 'node:net';
import { type TestContext, test } from 'node:test';
import { nodeId } from '../../../src/core/control/index.ts';
import { listen } from '../../../src/node/platform/index.ts';
import {
  askForAddresses,
  askForCluster,
  askForStatus,
  askToJoin,
  type MemberEndpoint,
  retryUntilDeadline,
  withdrawJoin,
} from '../../../src/programs/cli/leto/join.ts';
import { exitCodeOf } from '../../../src/programs/cli/shell/exit-codes.ts';
import { skipPauses } from '../../engines/cluster/fakes.ts';
import { endWithTest } from '../../helpers/resources.ts';

/**
 * Starts a fake member that sends one answer per request, and repeats the last. Null closes the
 * connection.
 */
async function member(t: TestContext, ...answers: (string | null)[]) {
  const asked: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (chunk) => {
      asked.push(chunk.toString());
      const answer = answers.length > 1 ? answers.shift() : answers[0];
      if (answer === null) socket.destroy();
      else socket.write(answer ?? '');
    });
  });
  const port = await listen(endWithTest(t, server), {
    host: '127.0.0.1',
    port: 0,
    flag: '-listen',
  });
  return { address: { host: '127.0.0.1', port, password: null, tls: null }, asked };
}

const { signal } = new AbortController();
const limits = { retryMsMax: 10_000, signal };
const joiner = { id: nodeId('id2'), raft: { host: '127.0.0.1', port: 15_380 } };

function bulks(...texts: string[]): string {
  return texts.map((text) => `$${text.length}\r\n${text}\r\n`).join('');
}

const introduction = `*6\r\n${bulks('voters')}*1\r\n${bulks('id1')}${bulks('learners')}*1\r\n${bulks('id9')}${bulks('clusterId', 'c1')}`;
const noCluster = `*4\r\n${bulks('voters')}*0\r\n${bulks('learners')}*0\r\n`;
const supervised = `*2\r\n${bulks('voters')}*1\r\n${bulks('n1')}`;

test('a joining node learns the cluster id from the member that it contacts', async (t) => {
  const { address } = await member(t, introduction);
  assert.equal(await askForCluster(address, limits), 'c1');
});

test('a joining node avoids a stale member list by waiting for a linearizable read to succeed before requesting the list', async (t) => {
  const { address, asked } = await member(t, '-not leader\r\n', ':0\r\n', introduction);
  assert.deepEqual(await askForStatus(address, signal), { retryReason: 'not leader' });
  const status = await askForStatus(address, signal);
  assert.deepEqual('result' in status && status.result.members, ['id1', 'id9']);
  const read = `*2\r\n${bulks('exists', 'leto')}`;
  assert.deepEqual(asked, [read, read, `*2\r\n${bulks('raft', 'status')}`]);
});

test('a joining node retries if the contacted server has no cluster yet, disconnects or speaks an unknown protocol', async (t) => {
  // There are two disconnects, because after the first the node connects again to find out whether this is a Raft port.
  const { address } = await member(t, noCluster, null, null, 'SSH-2.0\r\n', introduction);
  const reasons: string[] = [];
  const onRetry = (reason: string) => reasons.push(reason.split(';')[0] ?? '');
  assert.equal(await askForCluster(address, { ...limits, onRetry }), 'c1');
  assert.deepEqual(reasons, [
    'it is not in a cluster yet',
    'it closed the connection',
    'it speaks neither Redis nor HTTP',
  ]);
});

const badRequest = 'HTTP/1.1 400 Bad Request\r\n\r\n';

function httpAnswer(status: number, body: string): string {
  return `HTTP/1.1 ${status} X\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
}

test("given a member's HTTP address, a joining node looks up the member's Redis port and connects to it", async (t) => {
  const resp = await member(t, introduction);
  const status = httpAnswer(200, JSON.stringify({ respPort: resp.address.port }));
  const { address } = await member(t, badRequest, httpAnswer(503, ''), badRequest, status);
  assert.equal(await askForCluster(address, limits), 'c1');
});

test('a joining node gives up on an HTTP server that requires a password or is not a leto node', async (t) => {
  const notNode = /is an HTTP server, but not a leto node/;
  for (const [answer, message] of [
    [httpAnswer(404, ''), notNode],
    [httpAnswer(200, '<html>'), notNode],
    [httpAnswer(200, '{"respPort":70000}'), notNode],
    [httpAnswer(401, ''), /give its client password with -password-file$/],
  ] as const) {
    const { address } = await member(t, badRequest, answer);
    await assert.rejects(askForCluster(address, limits), { message });
  }
});

test("a node trusts the Raft address that a peer reports for itself over the address in that peer's member list", async (t) => {
  const fields = [
    bulks('id', 'id1', 'clusterId', 'c1', 'raftAddress', '127.0.0.1:9', 'addresses'),
    `*4\r\n${bulks('id1', '127.0.0.1:1', 'id2', 'b:2')}`,
  ];
  const { address } = await member(t, `*8\r\n${fields.join('')}`);
  const expected = [
    ['id1', { host: '127.0.0.1', port: 9 }],
    ['id2', { host: 'b', port: 2 }],
  ];
  const found = await askForAddresses(address, 'c1', signal);
  assert.deepEqual([...(found ?? [])], expected);
  assert.equal(await askForAddresses(address, 'c2', signal), null, 'it is of another cluster');
});

test('a joining node sends JOIN with its Raft address and id, and retries until the command succeeds', async (t) => {
  const { address, asked } = await member(t, '-CLUSTERDOWN no leader\r\n', null, '+OK\r\n');
  await askToJoin(address, joiner, limits);
  assert.equal(asked.length, 3);
  assert.equal(asked[2], `*3\r\n${bulks('join', '127.0.0.1:15380', 'id2')}`);
});

const refusals: readonly [what: string, answer: string, message: RegExp][] = [
  ['a non-retryable error', '-ERR no such thing\r\n', /refused the join: ERR no such thing$/],
  [
    'a NOAUTH error',
    '-NOAUTH Authentication required.\r\n',
    /NOAUTH Authentication required; the user "default" was refused; .* -user; .* -password-file$/,
  ],
];

for (const [what, answer, message] of refusals) {
  test(`a join fails without retrying when the member replies with ${what}`, async (t) => {
    const { address, asked } = await member(t, answer);
    const refused = { code: 'LETO_NODE_STATE', message };
    await assert.rejects(askToJoin(address, joiner, limits), refused);
    await assert.rejects(askForCluster(address, limits), refused);
    assert.equal(asked.length, 2);
  });
}

test('a joining node that gets NOPERM says which ACL rules it needs, and joins once they are granted', async (t) => {
  const { address } = await member(t, '-NOPERM no\r\n', '+OK\r\n');
  const reasons: string[] = [];
  await askToJoin(address, joiner, { ...limits, onRetry: (reason) => reasons.push(reason) });
  assert.match(reasons.join(), /^NOPERM no; the user "default" needs the ACL rules .*\+join/);
});

test('a joining node with a password sends AUTH before JOIN', async (t) => {
  const { address, asked } = await member(t, '+OK\r\n');
  await askToJoin({ ...address, password: 'sesåme' }, joiner, limits);
  assert.equal(asked[0], '*2\r\n$4\r\nauth\r\n$7\r\nsesåme\r\n');
  assert.equal(asked[1], `*3\r\n${bulks('join', '127.0.0.1:15380', 'id2')}`);
});

for (const answer of ['-WRONGPASS invalid password\r\n', '-ERR AUTH without any password\r\n']) {
  test(`a join fails without retrying when AUTH gets ${answer.trim()}`, async (t) => {
    const { address, asked } = await member(t, answer);
    const asking = askToJoin({ ...address, password: 'sesame' }, joiner, limits);
    await assert.rejects(asking, (error: Error) => {
      assert.match(error.message, /refused the join: (WRONGPASS|ERR) /);
      return !error.message.includes('sesame');
    });
    assert.equal(asked.length, 1);
  });
}

test('a standalone leto node refuses to join a cluster started by the leto-cluster command, and suggests `leto-cluster add`', async (t) => {
  const { address } = await member(t, supervised);
  const message = /use `leto-cluster add`$/;
  await assert.rejects(askForCluster(address, limits), { code: 'LETO_NODE_STATE', message });
});

/** An address where no program listens. */
async function nowhere(t: TestContext): Promise<MemberEndpoint> {
  const server = endWithTest(t, createServer());
  const port = await listen(server, { host: '127.0.0.1', port: 0, flag: '-listen' });
  await new Promise((resolve) => server.close(resolve));
  return { host: '127.0.0.1', port, password: null, tls: null };
}

test('a join that keeps failing times out with exit code 4 and the last error', async (t) => {
  const asking = askToJoin(await nowhere(t), joiner, { retryMsMax: 3000, signal });
  await assert.rejects(asking, (error: Error) => {
    assert.match(error.message, /timed out .*ECONNREFUSED/);
    return exitCodeOf(error) === 4;
  });
});

test('a join that wakes up just before its deadline reports the last real failure, and does not try again', async (t) => {
  let nowMs = 0;
  t.mock.method(performance, 'now', () => nowMs);
  skipPauses(t, () => {
    nowMs = limits.retryMsMax - 1;
  });
  const reasons = ['it has no leader', 'it did not answer in time'];
  const attempt = async () => ({ retryReason: reasons.shift() ?? '' });
  const { address } = await member(t);
  await assert.rejects(retryUntilDeadline(address, limits, attempt), /it has no leader/);
});

test('an aborted join fails with AbortError instead of retrying or waiting for a reply', async (t) => {
  for (const answer of [null, '']) {
    const stop = new AbortController();
    const { address } = await member(t, answer);
    const asking = askToJoin(address, joiner, { retryMsMax: 60_000, signal: stop.signal });
    stop.abort();
    await assert.rejects(asking, { name: 'AbortError' });
  }
});

test('a join times out when the contacted member never replies', async (t) => {
  const { address } = await member(t, '');
  const asking = askToJoin(address, joiner, { retryMsMax: 200, signal });
  await assert.rejects(asking, { code: 'LETO_TIMED_OUT' });
});

test('a node that cancels its join removes its id from the cluster only if that id is a learner at its own address', async (t) => {
  for (const [role, raft, isRemoved] of [
    ['learners', '127.0.0.1:15380', true],
    ['learners', '127.0.0.1:15381', false],
    ['voters', '127.0.0.1:15380', false],
  ] as const) {
    const status = `*4\r\n${bulks(role)}*1\r\n${bulks('id2', 'addresses')}*2\r\n${bulks('id2', raft)}`;
    const { address, asked } = await member(t, ':0\r\n', status, '+OK\r\n');
    assert.equal(await withdrawJoin(address, joiner, signal), isRemoved);
    assert.deepEqual(asked.slice(2), isRemoved ? [`*2\r\n${bulks('leave', 'id2')}`] : []);
  }
});
