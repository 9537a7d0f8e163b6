import { connect } from 'node:net';
import { before, test } from 'node:test';
import { ControlServer, LocalCluster } from '../../../src/engines/cluster/index.ts';
import { unreadMax } from '../../../src/engines/cluster/socket/control-feed.ts';
import { socketPath } from '../../../src/engines/cluster/socket/home.ts';
import { shortPause } from '../../helpers/load.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { atEnd, endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { waitTimeoutMs } from './fault-cluster.ts';

const name = 'remote';
const file = fileScope();
let cluster: LocalCluster;
let server: ControlServer;
before(async () => {
  process.env.LETO_CLUSTER_HOME = temporaryFolder(file);
  server = await ControlServer.claim(name, () => {});
  atEnd(file, () => server.release(false));
  cluster = await endWithTest(
    file,
    LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()), name }),
  );
  await server.serve(cluster);
  await cluster.waitForReady(waitTimeoutMs);
});

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await shortPause();
}

test("the cluster's control socket disconnects a subscriber that stops reading its updates", async (t) => {
  const socket = endWithTest(t, connect(socketPath(name))).on('error', () => {});
  let isCut = false;
  socket.once('close', () => {
    isCut = true;
  });
  const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'watch' });
  socket.write(`Content-Length: ${request.length}\r\n\r\n${request}`);
  await until(() => cluster.view().rates.length > 0);
  socket.pause();
  // Each round sends the paused client one state change and one event, so its unread messages exceed the limit.
  for (let round = 0; round < unreadMax; round += 1) {
    await cluster.link('n1', 'n2', { delayMs: round % 2 });
    if (round % 100 === 0) await shortPause();
  }
  socket.resume();
  await until(() => isCut);
});
