/** A client of the control socket, against real nodes. */

import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { ControlClient, ControlServer, LocalCluster } from '../../../src/engines/cluster/index.ts';
import { until } from '../../helpers/leto.ts';
import { atEnd, endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { waitTimeoutMs } from './fault-cluster.ts';

const name = 'distant';
const ending = fileScope();
process.env.LETO_CLUSTER_HOME = temporaryFolder(ending);
let cluster: LocalCluster;
let server: ControlServer;
before(async () => {
  server = await ControlServer.claim(name, () => {});
  cluster = await endWithTest(ending, LocalCluster.start({ ...steadyTiming, port: 0, name }));
  await server.serve(cluster);
  await cluster.waitForReady(waitTimeoutMs);
});
atEnd(ending, () => server.release(false));

test("a client's view follows that of the cluster", async (t) => {
  const client = await endWithTest(t, ControlClient.connect(name));
  const distant = await client.watch();
  assert.equal(distant.view().cluster, name);
  let changes = 0;
  const stop = distant.subscribe(() => {
    changes += 1;
  });
  await until(() => distant.view().rates.length > 0 && distant.view().notes.length > 0);
  await client.dispatch({ type: 'kill', target: 'n2' });
  await until(() => distant.view().nodes[1]?.state === 'dead');
  await client.dispatch({ type: 'restart', target: 'n2' });
  await client.dispatch({ type: 'cut', from: 'n1', to: 'n2', oneWay: false });
  await until(() => distant.view().links.length === 2);
  assert.deepEqual(
    distant.view().events,
    cluster.view().events.slice(0, distant.view().events.length),
  );
  await client.dispatch({ type: 'heal' });
  await cluster.waitForReady(waitTimeoutMs);
  await until(() => distant.view().events.length === cluster.view().events.length);
  assert.deepEqual(distant.view().events, cluster.view().events);
  assert.ok(changes > 0);
  stop();
  client.close();
  await until(() => cluster.view().rates.length === 0);
});

test("a client can query a node and follow its log lines, and gets the cluster's errors", async (t) => {
  const client = await endWithTest(t, ControlClient.connect(name));
  const { entries } = await client.ask({ type: 'log', node: 'n1', from: 1, to: 1 });
  assert.equal(entries[0]?.command, 'no-op');
  const none = client.ask({ type: 'log', node: 'n9', from: null, to: null });
  await assert.rejects(none, { code: 'LETO_NO_SUCH_NODE' });
  await assert.rejects(
    client.lines('n9', () => {}),
    { code: 'LETO_NO_SUCH_NODE' },
  );
  const heard: string[] = [];
  const { lines } = await client.lines('n1', (more) => heard.push(...more));
  assert.match(lines[0] ?? '', /n1 started$/);
  await client.dispatch({ type: 'disk', target: 'n1', fault: { type: 'ok' } });
  await until(() => heard.some((line) => line.includes("n1's disk")));
  client.close();
});
