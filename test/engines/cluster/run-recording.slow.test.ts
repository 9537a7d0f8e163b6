import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { openRecording } from '../../../src/programs/cli/cluster/show/open-recording.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

test("when two recordings of a cluster's events are started concurrently, the second is rejected", async (t) => {
  const folder = temporaryFolder(t);
  const cluster = await endWithTest(t, LocalCluster.start({ nodes: 1, port: 0 }));
  const record = (name: string) =>
    cluster.dispatch({ type: 'record', isOn: true, file: join(folder, name) });
  const first = record('a');
  await assert.rejects(record('b'), { code: 'LETO_NODE_STATE', message: /stop that first/ });
  await first;
  await cluster.close();
  assert.deepEqual(readdirSync(folder), ['a']);
});

test('a recording of a running cluster contains the events between its start and its stop, and no later ones', async (t) => {
  const file = join(temporaryFolder(t), 'run.jsonl');
  const cluster = await endWithTest(
    t,
    LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) }),
  );
  await cluster.waitForReady();
  const stop = () => cluster.dispatch({ type: 'record', isOn: false });
  await assert.rejects(stop(), { code: 'LETO_NODE_STATE', message: /nothing is being recorded/ });
  await cluster.dispatch({ type: 'record', isOn: true, file });
  assert.equal(cluster.status().faults.recording?.file, file);
  const again = cluster.dispatch({ type: 'record', isOn: true, file: `${file}2` });
  await assert.rejects(again, { code: 'LETO_NODE_STATE', message: /stop that first/ });
  assert.ok(!existsSync(`${file}2`));
  await cluster.kill('n2');
  await stop();
  assert.equal(cluster.status().faults.recording, null);
  await cluster.restart('n2');

  const recording = openRecording(file);
  t.after(() => recording.close());
  const events = [...recording.moments()].flatMap((moment) => moment.events);
  const killed = events.find(({ event }) => event.event === 'killed');
  assert.ok(killed && killed.t <= recording.durationMs);
  assert.ok(!events.some(({ event }) => event.event === 'restarted'));
  assert.equal(recording.viewAt(0).faults.recording?.file, file);
  assert.equal(recording.viewAt(recording.durationMs).lastAct?.verb, 'kill n2');
});
