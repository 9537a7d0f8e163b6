/**
 * Starts a three-node cluster on each engine that accepts user actions such as `kill`, behind one interface so that the
 * same tests can run on all of them.
 */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import {
  type ClusterHandle,
  planCluster,
  type Telemetry,
} from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { attachToMembers } from '../../../src/engines/remote/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { LiveLab } from '../../../src/lab/grader/live/live-lab.ts';
import { LetoNodes, until } from '../../helpers/leto.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTimeouts } from '../../helpers/timing.ts';

export interface Subject extends Pick<ClusterHandle, 'view' | 'dispatch'> {
  /** Lets time pass until the condition holds. */
  until(holds: () => boolean, what: string): Promise<void>;
  /** Every change to the cluster's view that has been reported so far. */
  readonly changes: Telemetry[];
}

const simulatedMsMax = 60_000;

function inRealTime(cluster: ClusterHandle): Subject {
  const changes: Telemetry[] = [];
  cluster.watch((change) => changes.push(change));
  return {
    changes,
    dispatch: (intent) => cluster.dispatch(intent),
    view: () => cluster.view(),
    until: (holds, what) => until(holds).catch(() => assert.fail(`timed out: ${what}`)),
  };
}

export const engines = {
  async threads(t: TestContext) {
    const options = { ...steadyTimeouts, ...(await clusterPorts()) };
    return inRealTime(await endWithTest(t, LocalCluster.start(options)));
  },

  async sentinel(t: TestContext) {
    const options = { ...steadyTimeouts, engine: 'sentinel', port: 0 } as const;
    return inRealTime(await endWithTest(t, LocalCluster.start(options)));
  },

  async remote(t: TestContext) {
    const { nodes } = await LetoNodes.three(t);
    const address = { host: '127.0.0.1', port: nodes.respPort(1) };
    const engine = await attachToMembers(address, {
      password: null,
      tls: null,
    });
    return inRealTime(endWithTest(t, new LocalCluster(engine)));
  },

  async lab(t: TestContext) {
    const folder = temporaryFolder(t);
    await Program.create(t).run('lab', 'init', folder, '--solution');
    const plan = planCluster(await clusterPorts());
    const lab = new LiveLab([process.execPath, join(folder, 'raft.mjs')], plan, folder);
    atEnd(t, () => lab.close());
    assert.equal(await lab.start(), null);
    void lab.keepRunning();
    return inRealTime(lab);
  },

  async world(): Promise<Subject> {
    const world = createWorld();
    const changes: Telemetry[] = [];
    return {
      changes,
      dispatch: async (intent) => world.act(intent),
      view: () => world.view,
      until: async (holds, what) => {
        for (let ms = 0; ms < simulatedMsMax; ms += 10) {
          changes.push(...world.takeChanges());
          if (holds()) return;
          world.advance(10);
        }
        assert.fail(`timed out: ${what}`);
      },
    };
  },
};
