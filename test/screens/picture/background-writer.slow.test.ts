/** Tests the background writer and the leader timeline on real clusters. */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import {
  type ClusterHandle,
  leaderOf,
  planCluster,
  readClientLine,
} from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { LiveLab } from '../../../src/lab/grader/live/live-lab.ts';
import { withClient } from '../../../src/programs/cli/cluster/show/web-page.ts';
import { BackgroundWriter, noWrites, TimelineSampler } from '../../../src/screens/picture/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { until } from '../../helpers/leto.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTimeouts } from '../../helpers/timing.ts';

async function start(t: TestContext, engine: 'raft' | 'sentinel' | 'lab'): Promise<ClusterHandle> {
  if (engine !== 'lab')
    return endWithTest(t, LocalCluster.start({ ...steadyTimeouts, engine, port: 0 }));
  const folder = temporaryFolder(t);
  await Program.create(t).run('lab', 'init', folder, '--solution');
  const lab = new LiveLab(
    [process.execPath, join(folder, 'raft.mjs')],
    planCluster(await clusterPorts()),
    folder,
  );
  atEnd(t, () => lab.close());
  assert.equal(await lab.start(), null);
  void lab.keepRunning();
  return lab;
}

const sendTo = (cluster: ClusterHandle, node: string, line: string) =>
  withClient(cluster, {}).sendCommand(readClientLine(line, node, cluster.view()));

/**
 * Starts a background writer, and keeps an independent record of each acknowledged write. A test can delay the replies
 * to the writer by setting `state.held` to a pending promise.
 */
function write(t: TestContext, cluster: ClusterHandle) {
  const state = {
    cluster,
    tally: noWrites,
    held: Promise.resolve(),
    written: [] as (readonly string[])[],
  };
  const writer = new BackgroundWriter({
    view: () => state.cluster.view(),
    ask: (question) => state.cluster.ask(question),
    send: async (node, words) => {
      const { held } = state;
      const reply = await sendTo(state.cluster, node, words.join(' '));
      if (!reply.isFailure && words[0] !== 'SMISMEMBER') state.written.push(words);
      await held;
      return reply;
    },
    onChange: (tally) => {
      state.tally = tally;
    },
  });
  atEnd(t, () => writer.stop());
  writer.setRunning(true);
  const untilMore = (count: number) => {
    const goal = state.tally.acknowledged + count;
    return until(() => state.tally.acknowledged >= goal);
  };
  return { state, writer, untilMore };
}

for (const engine of ['raft', 'sentinel', 'lab'] as const) {
  const isRedis = engine === 'sentinel';
  test(`the UI's demo client counts exactly how many acknowledged writes are lost when the leader is isolated (${engine})`, {
    skip: isRedis && skip,
  }, async (t) => {
    const cluster = await start(t, engine);
    const { state, writer, untilMore } = write(t, cluster);
    const sampler = new TimelineSampler();
    const draw = () => sampler.leaderTimeline(cluster.view(), cluster.nowMs(), 70, state.tally);
    atEnd(t, cluster.watch(draw));
    await untilMore(10);
    const [old] = await cluster.dispatch({ type: 'isolate', target: 'leader' });
    let release = () => {};
    state.held = new Promise((resolve) => {
      release = resolve;
    });
    await until(() => (leaderOf(cluster.view())?.id ?? old) !== old);
    state.held = Promise.resolve();
    await untilMore(10);
    // Deliver the old leader's last replies only after the writer has read from the new leader.
    release();
    writer.setRunning(false);
    await until(
      () => state.tally.acknowledged === state.written.length && state.tally.unread === 0,
    );
    const { runs } = draw();
    let missing = 0;
    for (const [name, key, serial] of state.written) {
      const { lines } = await sendTo(
        cluster,
        'leader',
        name === 'SET' ? `GET ${key}` : `SISMEMBER ${key} ${serial}`,
      );
      if (![`"${serial}"`, '(integer) 1'].includes(lines.join())) missing += 1;
    }
    assert.equal(state.tally.lost, missing);
    assert.equal(missing > 0, isRedis);
    // An isolated Redis master keeps accepting writes, so its timeline has no leaderless gap.
    assert.equal(runs.at(-2)?.leader?.id, isRedis ? old : undefined);
  });
}

test("the UI's demo client resets its count of acknowledged writes when it switches to a new cluster", async (t) => {
  const first = await endWithTest(t, LocalCluster.start({ nodes: 1, port: 0 }));
  const { state, untilMore } = write(t, first);
  await untilMore(5);
  await first.close();
  state.cluster = await start(t, 'raft');
  await until(() => state.tally.acknowledged < 5);
  await untilMore(2);
  assert.equal(state.tally.lost, 0);
});
