/** Clients that flood the leader must not cause an election or make other clients' writes fail. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { type TestContext, test } from 'node:test';
import { connect as connectByTls } from 'node:tls';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { Authority } from '../../helpers/certificates.ts';
import { assertNoElection } from '../../helpers/lasting-leader.ts';
import { leaderIn, WriteLoad } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

const greedyClients = 20;
const pipelineLength = 4096;
const idleClients = 2000;
const handshakes = 1000;

async function connectTo(port: number, t: TestContext): Promise<Socket> {
  const socket = endWithTest(t, connect({ host: '127.0.0.1', port }));
  await once(socket, 'connect');
  return socket;
}

/** Sends the pipeline followed by `ECHO mark`, and resolves when the ECHO is answered. */
async function sendPipeline(socket: Socket, pipeline: string, mark: string): Promise<void> {
  socket.write(pipeline + encodeRequest(['echo', mark]), 'latin1');
  let tail = '';
  while (!tail.includes(mark)) {
    const [chunk] = (await once(socket, 'data')) as [Buffer];
    tail = (tail + chunk.toString('latin1')).slice(-2 * mark.length - chunk.length);
  }
}

const keys = Array.from({ length: 20 }, (_, at) => `key:0:${at}`);

const pipelines = {
  'unknown commands': encodeRequest(['nosuch', 'a', 'b']),
  'reads of one key': encodeRequest(['get', 'key:0:0']),
  'reads of 20 keys': encodeRequest(['mget', ...keys]),
  'small writes': encodeRequest(['set', 'a', 'b']),
  'empty lines': '\r\n'.repeat(20),
};

test('floods of pipelined commands and idle connections cause no election and no failed write', async (t) => {
  const options = { port: 0, electionTimeoutMs: [600, 1200] } as const;
  const cluster = await endWithTest(t, LocalCluster.start(options));
  await cluster.waitForReady();
  const load = new WriteLoad(leaderIn(cluster), 2);
  await load.acknowledged(100);
  const assertUndisturbedBy = (clientCount: number, use: (sockets: Socket[]) => Promise<unknown>) =>
    assertNoElection(cluster, async (port) => {
      const { unknown, refused } = load.tally;
      const connecting = Array.from({ length: clientCount }, () => connectTo(port, t));
      const sockets = await Promise.all(connecting);
      await use(sockets);
      for (const socket of sockets) socket.destroy();
      assert.deepEqual([load.tally.unknown, load.tally.refused], [unknown, refused]);
    });
  for (const [name, command] of Object.entries(pipelines)) {
    await t.test(`a flood of ${name} causes no election and no failed write`, async () => {
      const pipeline = command.repeat(pipelineLength);
      await assertUndisturbedBy(greedyClients, async (sockets) => {
        const sent = sockets.map((socket) => sendPipeline(socket, pipeline, `end of ${name}`));
        await Promise.all(sent);
        await load.acknowledged(10);
      });
    });
  }
  await t.test(
    'many idle connections to the leader cause no election and no failed write',
    async () => {
      await assertUndisturbedBy(idleClients, () => load.acknowledged(100));
    },
  );
  await load.stop();
});

/** Returns a TLS ClientHello, which is cheap to send and expensive for a server to answer. */
async function clientHello(t: TestContext): Promise<Buffer> {
  const server = endWithTest(t, createServer());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  endWithTest(t, connectByTls({ port, host: '127.0.0.1' })).on('error', () => {});
  const [socket] = (await once(server, 'connection')) as [Socket];
  const [hello] = (await once(endWithTest(t, socket), 'data')) as [Buffer];
  return hello;
}

test('1,000 concurrent TLS handshakes cause no election', {
  skip: missing('openssl'),
}, async (t) => {
  const tls = await (await Authority.create(t)).identity('nodes');
  const cluster = await endWithTest(t, LocalCluster.start({ port: 0, tls }));
  const hello = await clientHello(t);
  await assertNoElection(cluster, async (port) => {
    const connecting = Array.from({ length: handshakes }, () => connectTo(port, t));
    const sockets = await Promise.all(connecting);
    const answers = sockets.map((socket) => once(socket, 'data'));
    for (const socket of sockets) socket.write(hello);
    await Promise.all(answers);
    for (const socket of sockets) socket.destroy();
  });
});
