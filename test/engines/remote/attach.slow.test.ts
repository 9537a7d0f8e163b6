import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { isReady, leaderOf } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { attachToMembers } from '../../../src/engines/remote/index.ts';
import type { MemberAccess } from '../../../src/engines/remote/member-connection.ts';
import { toTlsDialOptions } from '../../../src/node/transport/index.ts';
import { Authority } from '../../helpers/certificates.ts';
import { LetoNodes, secretFlags, until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { atEnd, endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

const open: MemberAccess = { password: null, tls: null };

async function attach(t: TestContext, port: number, access = open) {
  const engine = await attachToMembers({ host: '127.0.0.1', port }, access);
  const cluster = new LocalCluster(engine);
  atEnd(t, () => cluster.close());
  const states = () => cluster.view().nodes.map(({ id, state }) => `${id} ${state}`);
  return {
    cluster,
    shows: (...expected: string[]) => until(() => states().join() === expected.join()),
    reports: (text: RegExp) =>
      until(() => cluster.view().events.some((one) => text.test(one.text))),
  };
}

test('the view of a remote cluster updates as members join, fail and leave', async (t) => {
  const nodes = await LetoNodes.create(t);
  const first = nodes.run(1);
  await nodes.leader(1);
  const { cluster, shows, reports } = await attach(t, nodes.respPort(1));
  await Promise.all([nodes.join(2, 1), nodes.join(3, 1)]);
  await shows('id1 running', 'id2 running', 'id3 running');
  await reports(/^id3 (has joined as|is now) a voter$/);

  await until(() => isReady(cluster.view()));
  const id2Leads = () => leaderOf(cluster.view())?.id === 'id2';
  await cluster.dispatch({ type: 'transfer', target: 'id2' });
  await until(() => id2Leads() && isReady(cluster.view()));
  const { termStartIndex: from, term } = leaderOf(cluster.view())?.report ?? assert.fail();
  const { entries } = await cluster.ask({ type: 'log', node: 'id1', from, to: from });
  assert.deepEqual(
    entries.map((entry) => [entry.term, entry.command]),
    [[term, 'no-op']],
  );
  await cluster.dispatch({ type: 'snapshot', target: 'id3' });
  await reports(/^id3 has a snapshot up to index/);
  await assert.rejects(cluster.kill('id1'), { message: 'attach --join does not support kill' });

  await first.end('SIGKILL');
  await shows('id1 unreachable', 'id2 running', 'id3 running');
  await assert.rejects(cluster.dispatch({ type: 'snapshot', target: 'id1' }), /id1 is unreachable/);
  nodes.run(1);
  await reports(/^id1 has restarted$/);
  await nodes.command(2, 'leave', 'id1');
  await shows('id2 running', 'id3 running');
  await reports(/^id1 has left the cluster$/);
});

test("attaching to a cluster through a forwarded port reports that the members' advertised addresses are unreachable", async (t) => {
  const { nodes } = await LetoNodes.three(t);
  const closedPort = await reservePorts(1);
  // The forwarder imitates another network: it rewrites the members' advertised ports to a closed
  // one.
  const advertised = new RegExp(
    [1, 2, 3].map((number) => `\\b${nodes.respPort(number)}\\b`).join('|'),
    'g',
  );
  const forwarder = endWithTest(
    t,
    createServer((client) => {
      const member = endWithTest(t, connect(nodes.respPort(1), '127.0.0.1')).setEncoding('latin1');
      member.on('data', (text: string) =>
        client.write(text.replace(advertised, `${closedPort}`), 'latin1'),
      );
      client.pipe(member).on('error', () => client.destroy());
      client.on('error', () => {}).on('close', () => member.destroy());
    }),
  );
  await once(forwarder.listen(0, '127.0.0.1'), 'listening');
  const { shows, reports } = await attach(t, (forwarder.address() as AddressInfo).port);
  await shows('id1 running', 'id2 unreachable', 'id3 unreachable');
  await reports(/the addresses that they advertise do not work from here/);
});

test('attaching to a remote cluster with a missing or wrong password or TLS certificate fails with an error that says which', {
  skip: missing('openssl'),
}, async (t) => {
  const [authority, stranger] = await Promise.all([Authority.create(t), Authority.create(t)]);
  const { cert, key, ca } = await authority.sign('node');
  const nodes = await LetoNodes.create(t, { flags: secretFlags(t) });
  const [password, file] = ['a password that is long enough', join(nodes.folder, 'password')];
  await writeFile(file, password, { mode: 0o600 });
  nodes.run(1, '-password-file', file, '-tls-cert', cert, '-tls-key', key, '-tls-ca', ca);
  const [own, foreign] = [await authority.identity('me'), await stranger.identity('me')];
  const right = { ...open, password, tls: toTlsDialOptions(own) };
  const attempt = (access: Partial<MemberAccess>) =>
    attach(t, nodes.respPort(1), { ...right, ...access });
  await until(() =>
    attempt({}).then(
      () => true,
      () => false,
    ),
  );
  await assert.rejects(attempt({ password: null }), /NOAUTH .* --password-file$/);
  await assert.rejects(attempt({ password: 'wrong' }), /WRONGPASS .* --password-file$/);
  await assert.rejects(attempt({ tls: null }), /--tls-cert, --tls-key and --tls-ca/);
  await assert.rejects(
    attempt({ tls: toTlsDialOptions(foreign) }),
    /not signed by the CA of --tls-ca/,
  );
  await assert.rejects(
    attempt({ tls: toTlsDialOptions({ ...foreign, ca: own.ca }) }),
    /--tls-cert/,
  );
});
