/**
 * Tests that every view (frame) of a cluster under writes, kills and partitions is a state that
 * Raft allows.
 */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { createRecordingFile } from '../../../src/engines/cluster/watch/recording-file.ts';
import { Recorder, type Recording } from '../../../src/engines/recording/index.ts';
import { openRecording } from '../../../src/programs/cli/cluster/show/open-recording.ts';
import { findImpossible } from '../../helpers/frames.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { leaderIn, WriteLoad } from '../../helpers/load.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { folderFor } from '../recording/fixtures.ts';
import { othersThan } from './fault-cluster.ts';

/** The number of cluster views to check. Set LETO_FRAMES to check more, which takes longer. */
const framesMin = Number(process.env.LETO_FRAMES ?? 1000);

/** Checks the cluster's view after every change, and remembers the first one that shows a state impossible in Raft. */
function watchFrames(cluster: LocalCluster) {
  const seen = { frames: 0, impossible: null as string | null };
  const look = (view: ClusterView) => {
    seen.frames += 1;
    seen.impossible ??= findImpossible(view);
  };
  cluster.onChange(() => look(cluster.view()));
  return seen;
}

const faults: readonly ((cluster: LocalCluster) => Promise<void>)[] = [
  async (cluster) => {
    const old = await leaderAfter(cluster, null);
    await cluster.kill(old);
    await leaderAfter(cluster, old);
    await cluster.restart('all');
  },
  async (cluster) => {
    const old = await leaderAfter(cluster, null);
    const [with_ = ''] = othersThan(cluster, old);
    await cluster.partition([old, with_], othersThan(cluster, old, with_));
    await leaderAfter(cluster, old);
    await cluster.heal();
  },
  async (cluster) => {
    const old = await leaderAfter(cluster, null);
    await cluster.pause(old);
    await leaderAfter(cluster, old);
    await cluster.resume('all');
  },
];

async function recordRun(t: TestContext, cluster: LocalCluster): Promise<() => Promise<Recording>> {
  const path = join(folderFor(t), 'frames.jsonl');
  const recorder = new Recorder(await createRecordingFile(path), () => {});
  recorder.begin(cluster, Date.now(), Date.now());
  return async () => {
    await recorder.close();
    const recording = openRecording(path);
    t.after(() => recording.close());
    return recording;
  };
}

test('while faults are injected, UIs never receive an impossible cluster state, such as a commit index beyond the last log entry', async (t) => {
  await using cluster = await LocalCluster.start({ nodes: 5, ...(await clusterPorts()) });
  await cluster.waitForReady();
  const endRecording = await recordRun(t, cluster);
  const seen = watchFrames(cluster);
  const load = new WriteLoad(leaderIn(cluster), 4);
  for (let round = 0; seen.frames < framesMin && seen.impossible === null; round += 1) {
    await load.acknowledged(20);
    await faults[round % faults.length]?.(cluster);
  }
  await load.stop();
  assert.equal(seen.impossible, null);
  const recording = await endRecording();
  for (const { view, t: ms } of recording.moments()) {
    assert.equal(findImpossible(view), null, `in the recording, at ${ms} ms`);
  }
});
