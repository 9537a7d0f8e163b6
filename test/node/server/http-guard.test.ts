import assert from 'node:assert/strict';
import type { IncomingMessage } from 'node:http';
import { test } from 'node:test';
import { refuseForeign } from '../../../src/node/server/http/http-guard.ts';
import { HttpNode } from './http-node.ts';
import { startLeader } from './test-node.ts';

const ownHosts = [
  'localhost',
  'LocalHost:80',
  '127.0.0.1',
  '127.0.0.1:1',
  '127.1.2.3:65535',
  '[::1]',
  '[::1]:8080',
];

const foreignHosts = [
  'example.com',
  'example.com:8080',
  'localhost.example.com',
  'localhost:x',
  'localhost@example.com',
  'example.com@localhost',
  '127.0.0.1.example.com',
  '127.0.0.1:80:80',
  '0.0.0.0',
  '192.168.0.1',
  '[::2]',
  '::1',
  ' ',
];

test('a request with an unknown Host header is rejected to prevent DNS rebinding', async (t) => {
  const node = await startLeader(t);
  const http = await HttpNode.start(t, node);
  for (const host of ownHosts) {
    assert.equal((await http.ask('PUT /db/a', 'x', { host })).status, 200, host);
  }
  for (const host of foreignHosts) {
    for (const line of ['PUT /db/b', 'GET /db/a', 'GET /status', 'GET /healthz', 'GET /x']) {
      assert.equal((await http.ask(line, '', { host })).status, 403, `${line} ${host}`);
    }
  }
  assert.equal(node.replica.machine.store.size, 1);
});

test("the HTTP server accepts the node's advertised hostname in the Host header", async (t) => {
  const raft = { host: '10.0.0.7', port: 15_379 };
  const advertised = { raft, respHost: '10.0.0.7', httpHost: 'DB.example' };
  const node = await startLeader(t, { settings: { advertised } });
  const http = await HttpNode.start(t, node);
  for (const [host, status] of [
    ['db.example:80', 200],
    ['DB.Example', 200],
    ['10.0.0.7', 403],
  ] as const) {
    assert.equal((await http.ask('GET /healthz', undefined, { host })).status, status);
  }
});

test('a request without a Host is refused', async (t) => {
  const http = await HttpNode.start(t, await startLeader(t));
  for (const [version, answer] of [
    ['1.1', /^HTTP\/1.1 400 /],
    ['1.0', /^HTTP\/1.1 403 /],
  ] as const) {
    const client = await http.connect();
    client.write(`GET /set?key=a&value=b HTTP/${version}\r\n\r\n`);
    assert.match(await client.closed(), answer);
  }
});

const foreignPages: readonly object[] = [
  { origin: 'http://example.com' },
  { origin: 'null' },
  { origin: '' },
  { origin: 'http://localhost:1' },
  { origin: 'https://localhost' },
  { origin: 'http://localhost, http://example.com' },
  { 'sec-fetch-site': 'cross-site' },
  { 'sec-fetch-site': 'same-site' },
];

const ownPages: readonly object[] = [
  {},
  { origin: 'http://localhost' },
  { origin: 'http://LOCALHOST' },
  { origin: 'http://localhost:80', host: 'localhost:80' },
  { 'sec-fetch-site': 'none' },
  { 'sec-fetch-site': 'same-origin', origin: 'http://localhost' },
];

test('cross-origin browser requests are rejected with 403 and change nothing', async (t) => {
  const node = await startLeader(t);
  const http = await HttpNode.start(t, node);
  for (const headers of foreignPages) {
    for (const line of ['GET /set?key=a&value=b', 'POST /db/a', 'GET /db/a', 'GET /status']) {
      const { status } = await http.ask(line, 'x', { host: 'localhost', ...headers });
      assert.equal(status, 403, `${line} ${JSON.stringify(headers)}`);
    }
  }
  assert.equal(node.replica.machine.store.size, 0);
  for (const headers of ownPages) {
    const { status } = await http.ask('POST /db/a', 'x', { host: 'localhost', ...headers });
    assert.equal(status, 200, JSON.stringify(headers));
  }
});

test('HTTP responses have no Access-Control-Allow-Origin header', async (t) => {
  const http = await HttpNode.start(t, await startLeader(t));
  const origin = 'http://localhost';
  const { headers } = await http.ask('GET /status', '', { host: 'localhost', origin });
  assert.equal(headers['access-control-allow-origin'], undefined);
});

const password = 'öpen: sesame';

function basic(text: string): string {
  return `Basic ${Buffer.from(text).toString('base64')}`;
}

const bytes = Buffer.from(password).toString('latin1');

const credentials: readonly (readonly [authorization: string, isIn: boolean])[] = [
  [basic(`default:${password}`), true],
  [basic(`:${password}`), true],
  [basic(`anyone:${password}`).replace('Basic', 'basic'), true],
  [`Bearer ${bytes}`, true],
  [`bearer ${bytes}`, true],
  [basic(password), false],
  [basic(`default:${password} `), false],
  [basic(`default:${password.toUpperCase()}`), false],
  [basic('default:'), false],
  [basic(''), false],
  ['Basic', false],
  ['Basic %%%', false],
  ['Bearer', false],
  [`Bearer ${bytes}x`, false],
  [`Digest ${bytes}`, false],
  [bytes, false],
];

test('a password-protected node answers 401 to HTTP requests without the right password', async (t) => {
  const node = await startLeader(t, { settings: { password } });
  const http = await HttpNode.start(t, node);
  for (const [authorization, isIn] of credentials) {
    for (const line of ['PUT /db/a', 'GET /status', 'GET /set?key=b&value=c']) {
      const { status, headers } = await http.ask(line, 'x', { authorization });
      assert.equal(status, isIn ? 200 : 401, `${line} ${authorization}`);
      assert.equal(
        headers['www-authenticate']?.startsWith('Basic realm='),
        isIn ? undefined : true,
      );
    }
  }
});

test('a request with two Host headers is rejected with 400', async (t) => {
  const http = await HttpNode.start(t, await startLeader(t));
  const client = await http.connect();
  const hosts = 'Host: localhost\r\nHost: example.com\r\n';
  client.write(`GET /db/a HTTP/1.1\r\n${hosts}Connection: close\r\n\r\n`);
  assert.match(await client.closed(), /^HTTP\/1.1 400 /);
});

test('every route except /healthz requires the password', async (t) => {
  const node = await startLeader(t, { settings: { password } });
  const http = await HttpNode.start(t, node);
  for (const line of [
    'PUT /db/a',
    'DELETE /db/a',
    'GET /set?key=a&value=b',
    'GET /status',
    'GET /x',
  ]) {
    assert.equal((await http.ask(line, 'x')).status, 401, line);
  }
  assert.equal(node.replica.machine.store.size, 0);
  assert.equal((await http.ask('GET /healthz')).text, 'ok');
});

test('on a public address, the Host header must name that address, unless the response is harmless', () => {
  for (const [localAddress, host, isHarmless, isAllowed] of [
    ['192.0.2.1', '192.0.2.1:80', false, true],
    ['::ffff:192.0.2.1', '192.0.2.1', false, true],
    ['2001:db8::1', '[2001:db8::1]', false, true],
    ['192.0.2.1', '192.0.2.2', false, false],
    ['192.0.2.1', 'example.com', true, true],
    ['::ffff:127.0.0.1', 'example.com', true, false],
    [undefined, 'example.com', true, false],
  ] as const) {
    const request = {
      headers: { host },
      headersDistinct: {},
      socket: { localAddress },
    } as IncomingMessage;
    const refusal = refuseForeign(request, { scheme: 'http', ownHosts: [], isHarmless });
    assert.equal(refusal === null, isAllowed, `${host} at ${localAddress}`);
  }
});

test('a readiness probe needs no password', async (t) => {
  const http = await HttpNode.start(t, await startLeader(t, { settings: { password: 'sesame' } }));
  assert.equal((await http.ask('GET /readyz')).status, 200);
});
