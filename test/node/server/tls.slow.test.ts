import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect as connectPlain, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { type TestContext, test } from 'node:test';
import { type ConnectionOptions, connect } from 'node:tls';
import type { TlsSettings } from '../../../src/core/control/index.ts';
import { toTlsDialOptions } from '../../../src/node/runtime/index.ts';
import { Authority } from '../../helpers/certificates.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { HttpNode } from './http-node.ts';
import { startElected } from './test-cluster.ts';
import { startLeader } from './test-node.ts';

const openssl = { skip: missing('openssl') };

async function identity(t: TestContext): Promise<TlsSettings> {
  return (await Authority.create(t)).identity('node');
}

/** Resolves with the bytes that a socket receives until it is closed. */
function readUntilClosed(t: TestContext, socket: Socket): Promise<string> {
  let heard = '';
  socket.on('data', (chunk) => {
    heard += chunk;
  });
  socket.on('error', () => {});
  t.after(() => socket.destroy());
  return new Promise((resolve) => socket.once('close', () => resolve(heard)));
}

function sendPlain(t: TestContext, port: number, text: string): Promise<string> {
  const socket = endWithTest(t, connectPlain(port, '127.0.0.1'));
  socket.write(text);
  return readUntilClosed(t, socket);
}

function sendOverTls(t: TestContext, port: number, text: string, options: ConnectionOptions) {
  const settings = { port, host: '127.0.0.1', rejectUnauthorized: false, ...options };
  const socket = endWithTest(t, connect(settings));
  socket.write(text);
  return readUntilClosed(t, socket);
}

test(
  "a RESP port with TLS serves only clients that present a certificate signed by the node's CA",
  openssl,
  async (t) => {
    const tls = await identity(t);
    const { port } = await startLeader(t, { settings: { tls } });
    assert.equal(
      await sendOverTls(t, port, 'PING\r\nQUIT\r\n', toTlsDialOptions(tls)),
      '+PONG\r\n+OK\r\n',
    );
    const foreign = toTlsDialOptions(await identity(t));
    for (const options of [{}, { ...foreign, ca: tls.ca }, { maxVersion: 'TLSv1.1' as const }]) {
      assert.equal(await sendOverTls(t, port, 'PING\r\n', options), '');
    }
    assert.ok(!(await sendPlain(t, port, 'PING\r\nPING\r\n')).includes('PONG'));
    assert.equal(
      await sendOverTls(t, port, 'PING\r\nQUIT\r\n', toTlsDialOptions(tls)),
      '+PONG\r\n+OK\r\n',
    );
  },
);

/** Starts a TLS client that sends only its first handshake message until `finishHandshake` is called. */
async function beginHandshake(t: TestContext, port: number, tls: TlsSettings) {
  const wire = endWithTest(
    t,
    connectPlain(port, '127.0.0.1').on('error', () => {}),
  );
  const socket = new Duplex({ read() {}, write: (chunk, _, done) => wire.write(chunk, done) });
  endWithTest(
    t,
    connect({ socket, ...toTlsDialOptions(tls) }).on('error', () => {}),
  );
  await once(wire, 'readable');
  return { wire, finishHandshake: () => wire.on('data', (chunk) => socket.push(chunk)) };
}

test(
  'a node can stop while TLS handshakes are abandoned or still in progress',
  openssl,
  async (t) => {
    const tls = await identity(t);
    const node = await startLeader(t, { settings: { tls } });
    const begin = () => beginHandshake(t, node.port, tls);
    const [abandoned, late] = await Promise.all([begin(), begin()]);
    const closed = [abandoned, late].map(({ wire }) => new Promise((end) => wire.on('close', end)));
    abandoned.wire.resume().end();
    const stopped = node.stop();
    late.finishHandshake();
    await Promise.all([stopped, ...closed]);
    assert.deepEqual([abandoned.wire.destroyed, late.wire.destroyed], [true, true]);
  },
);

test('a TLS client on a plain RESP port is disconnected', async (t) => {
  const { port } = await startLeader(t);
  assert.equal(await sendOverTls(t, port, 'PING\r\n', {}), '');
  assert.equal(await sendPlain(t, port, 'PING\r\nQUIT\r\n'), '+PONG\r\n+OK\r\n');
});

const close = 'Host: localhost\r\nConnection: close\r\n';

test(
  "an HTTPS port serves clients that present a certificate signed by the node's CA",
  openssl,
  async (t) => {
    const tls = await identity(t);
    const { port } = await HttpNode.start(t, await startLeader(t, { settings: { tls } }));
    const get = `GET /healthz HTTP/1.1\r\n${close}\r\n`;
    assert.match(await sendOverTls(t, port, get, toTlsDialOptions(tls)), /^HTTP\/1.1 200 OK\r\n/);
    assert.equal(await sendOverTls(t, port, get, {}), '');
    assert.ok(!(await sendPlain(t, port, get)).includes('200 OK'));
    const own = `GET /db/a HTTP/1.1\r\n${close}Origin: https://localhost\r\n\r\n`;
    assert.match(await sendOverTls(t, port, own, toTlsDialOptions(tls)), /^HTTP\/1.1 404 /);
  },
);

test(
  'a follower with TLS redirects to https and forwards commands over TLS',
  openssl,
  async (t) => {
    const tls = await identity(t);
    const { nodes } = await startElected(t, { settings: { tls } });
    const [leader, follower] = nodes;
    const http = await HttpNode.start(t, follower);
    http.server.addresses.set(leader.id, { host: '127.0.0.1', port: 1 });
    const put = `PUT /db/a HTTP/1.1\r\n${close}Content-Length: 0\r\n\r\n`;
    const answer = await sendOverTls(t, http.port, put, toTlsDialOptions(tls));
    assert.match(answer, /\r\nlocation: https:\/\/127\.0\.0\.1:1\/db\/a\r\n/i);
    const proxied = 'RAFT FOLLOWER PROXY\r\nSET a 1\r\nQUIT\r\n';
    assert.equal(
      await sendOverTls(t, follower.port, proxied, toTlsDialOptions(tls)),
      '+OK\r\n+OK\r\n+OK\r\n',
    );
  },
);

test('a TLS client on a plain HTTP port is disconnected', async (t) => {
  const { port } = await HttpNode.start(t, await startLeader(t));
  assert.equal(await sendOverTls(t, port, 'GET / HTTP/1.1\r\n\r\n', {}), '');
});
