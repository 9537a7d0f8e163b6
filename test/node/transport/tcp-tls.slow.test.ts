/** Tests TLS between peers: matching and mismatching certificates, and clients that are not cluster members. */

import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import { connect } from 'node:tls';
import type { Protection } from '../../../src/node/transport/index.ts';
import { helloTimeoutMs } from '../../../src/node/transport/tcp-pending-handshakes.ts';
import { Authority } from '../../helpers/certificates.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { watchTimers } from '../runtime/stopped-time.ts';
import { append, mebibyte, vote } from './messages.ts';
import { callingPair } from './pair.ts';
import { framed, frameOf, helloFrame, RawClient } from './raw-peer.ts';
import { host, open } from './tcp-network.ts';

const openssl = { skip: missing('openssl') };

async function protectionOf(authority: Authority): Promise<Protection> {
  return { secret: null, tls: await authority.identity('node') };
}

async function oneAuthority(t: TestContext): Promise<Protection> {
  return protectionOf(await Authority.create(t));
}

test('messages arrive over TLS, with and without a secret', openssl, async (t) => {
  const { tls } = await oneAuthority(t);
  for (const secret of [null, 'the secret of this test']) {
    const protection = { tls, secret };
    const { b, fromA, call } = await callingPair(t, protection, protection);
    call();
    const sent = [vote(1), append(4 * mebibyte, 2), vote(3)];
    fromA.send(sent);
    assert.deepEqual(await b.received(3), sent);
  }
});

const mismatches: readonly [
  what: string,
  protections: (t: TestContext) => Promise<[caller: Protection, called: Protection]>,
  why: RegExp,
][] = [
  [
    'without TLS',
    async (t) => [open, await oneAuthority(t)],
    /: it closes the connection; check that both nodes use TLS/,
  ],
  [
    'with TLS that dials a peer without TLS',
    async (t) => [await oneAuthority(t), open],
    /: it closes the connection; check that both nodes use TLS/,
  ],
  [
    'with a certificate of another CA',
    async (t) => [await oneAuthority(t), await oneAuthority(t)],
    /: the TLS handshake failed: .*certificate/,
  ],
  [
    'with a certificate that its peer does not accept',
    async (t) => {
      const [own, other] = [await oneAuthority(t), await oneAuthority(t)];
      assert.ok(own.tls && other.tls);
      // The caller trusts its peer's certificate, but the peer does not trust the caller's.
      return [{ ...own, tls: { ...own.tls, ca: other.tls.ca } }, other];
    },
    /: (it closes the connection; |the TLS handshake failed)/,
  ],
];

for (const [what, protections, why] of mismatches) {
  test(`a node ${what} fails to connect and reports the reason`, openssl, async (t) => {
    const { a, b, fromA, call } = await callingPair(t, ...(await protections(t)));
    call();
    fromA.send([vote(1)]);
    assert.match((await a.refused())[0] ?? '', why);
    assert.deepEqual(b.messages, []);
  });
}

test(
  'a client without a certificate is disconnected and its messages are ignored',
  openssl,
  async (t) => {
    const protection = await oneAuthority(t);
    const { b, port } = await callingPair(t, protection, protection);
    const stranger = endWithTest(t, connect({ host, port, rejectUnauthorized: false }));
    stranger.on('error', () => {});
    stranger.resume();
    const closed = new Promise((resolve) => stranger.once('close', resolve));
    stranger.write(helloFrame());
    stranger.write(framed(frameOf(vote(9))));
    await closed;
    assert.deepEqual(b.messages, []);
  },
);

test('an unfinished TLS handshake is aborted after 5 s', openssl, async (t) => {
  const protection = await oneAuthority(t);
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const { b, fromA, call, port } = await callingPair(t, protection, protection);
  const stranger = await RawClient.connect(t, port);
  stranger.write(Buffer.from('160301', 'hex'));
  call();
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  mock.timers.tick(5000);
  await stranger.closed();
  fromA.send([vote(2)]);
  await b.receivedTerm(2);
});

test('200 silent connections do not prevent a real peer from connecting over TLS', {
  ...openssl,
  timeout: 60_000,
}, async (t) => {
  const protection = await oneAuthority(t);
  // No timeout may close the silent connections, so that only the limit on their number does.
  watchTimers(t, helloTimeoutMs);
  const { b, fromA, call, port } = await callingPair(t, protection, protection);
  const strangers = await Promise.all(
    Array.from({ length: 200 }, () => RawClient.connect(t, port)),
  );
  call();
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  await Promise.all(strangers.slice(0, 100).map((stranger) => stranger.closed()));
  fromA.send([vote(2)]);
  await b.receivedTerm(2);
});
