/** The default set-up of `startCluster` on real nodes, and the options whose effect one of its values could undo. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Redis } from 'ioredis';
import {
  type Cluster,
  type StartOptions,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { selfSigned } from '../../node/transport/self-signed.ts';

const tls = selfSigned();

/** Starts a cluster, and an application that has written through the primary port. */
async function start(t: TestContext, options: StartOptions = {}) {
  const cluster = await endWithTest(t, startCluster(options));
  const secure = options.tls && { tls: { ...options.tls, checkServerIdentity: () => undefined } };
  const app = endWithTest(t, new Redis(cluster.primaryUrl, { ...secure })).on('error', () => {});
  await app.set('a', '1');
  await cluster.waitForReady();
  return { cluster, app };
}

/** What the application's next write gets after a planned failover. */
const writesAfterTransfer: Record<string, readonly [StartOptions, RegExp]> = {
  'no option': [{}, /^READONLY/],
  'follower: error': [{ follower: 'error' }, /not leader/],
  'follower: moved': [{ follower: 'moved' }, /^MOVED/],
  'follower: proxy': [{ follower: 'proxy' }, /^OK$/],
  tls: [{ tls }, /^READONLY/],
  password: [{ password: 'sesame' }, /^READONLY/],
  'transport: tcp': [{ transport: 'tcp' }, /^READONLY/],
  'reads: lease': [{ reads: 'lease' }, /^READONLY/],
  'preVote: false': [{ preVote: false }, /^READONLY/],
  'checkQuorum: false': [{ checkQuorum: false }, /^READONLY/],
  heartbeatMs: [{ heartbeatMs: 200 }, /^READONLY/],
  speed: [{ speed: 0.5 }, /^READONLY/],
};

for (const [what, [options, reply]] of Object.entries(writesAfterTransfer)) {
  test(`with ${what}, a write on a connection that a transfer has left behind gets ${reply}`, async (t) => {
    const { cluster, app } = await start(t, options);
    await cluster.transfer();
    assert.match(await app.set('a', '2').catch(({ message }) => message), reply);
    assert.equal(await cluster.client().set('a', '3'), 'OK');
  });
}

test('with keepConnections: false, a transfer closes the connection, and the next write succeeds', async (t) => {
  const { cluster, app } = await start(t, { keepConnections: false });
  await Promise.all([once(app, 'close'), cluster.transfer()]);
  assert.equal(await app.set('a', '2'), 'OK');
});

test('with reads: lease, a leader that is cut off answers reads while its lease lasts', async (t) => {
  const { cluster, app } = await start(t, { reads: 'lease', electionTimeoutMs: [50_000, 60_000] });
  await cluster.isolate('leader');
  assert.equal(await app.get('a'), '1');
});

test('with preVote: false, a follower that is cut off raises its term', async (t) => {
  const { cluster } = await start(t, { preVote: false });
  const leader = await cluster.leader();
  const [id, term] = [leader.id === 'n2' ? 'n3' : 'n2', leader.status().term];
  await cluster.isolate(id);
  await cluster.waitFor(() => cluster.node(id).status().term !== term);
  assert.equal(cluster.node(id).status().role, 'candidate');
});

test('with checkQuorum: false, a leader that is cut off stays in office beside its successor', async (t) => {
  const { cluster } = await start(t, { checkQuorum: false });
  const old = await cluster.leader();
  await cluster.isolate(old.id);
  const next = await cluster.waitForLeader({ not: old });
  assert.deepEqual([old.status().role, next.status().role], ['leader', 'leader']);
});

/** Kills the leader, and returns the events until the next one serves. */
async function failOver(cluster: Cluster) {
  const old = await cluster.leader();
  const earlier = new Set(cluster.view().events);
  await old.kill();
  await cluster.waitForLeader({ not: old });
  await cluster.waitForQuorum();
  return cluster.view().events.filter((event) => !earlier.has(event));
}

test('only with failover: timeout do the followers of a killed leader wait for their timers', async (t) => {
  for (const options of [{}, { failover: 'timeout' }] as const) {
    const events = await failOver((await start(t, options)).cluster);
    const isFast = JSON.stringify(events).includes('connectionLost');
    assert.equal(isFast, !('failover' in options));
  }
});

test('align() splits the vote after a kill, although the failover is fast', async (t) => {
  const { cluster } = await start(t);
  await cluster.align();
  const events = await failOver(cluster);
  const term = events.find(({ event }) => event === 'becameCandidate')?.term;
  const count = (name: string) =>
    events.filter((one) => one.event === name && one.term === term).length;
  assert.deepEqual([count('becameCandidate'), count('becameLeader')], [2, 0]);
});

test('with dataDir, the primary port of the next cluster serves the same data', async (t) => {
  const dataDir = temporaryFolder(t);
  const first = await start(t, { dataDir });
  await first.app.set('kept', 'yes');
  first.app.disconnect();
  await first.cluster.close();
  assert.equal(await (await start(t, { dataDir })).app.get('kept'), 'yes');
});

test('real Redis keeps connections too, even if TMPDIR is too long for a socket', {
  skip,
}, async (t) => {
  const long = join(temporaryFolder(t), 'x'.repeat(100));
  mkdirSync(long);
  setVariable(t, 'TMPDIR', long);
  const { cluster, app } = await start(t, { engine: 'sentinel' });
  await cluster.transfer();
  await assert.rejects(app.set('a', '2'), /READONLY/);
});
