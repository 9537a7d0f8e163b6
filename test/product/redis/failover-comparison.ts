/**
 * Stages the same scenes on Raft and on real Redis, both with the preset `managed-redis`, and compares what the clients
 * get. A difference fails the test unless the table of failovers in docs/reference/compatibility.md has a row for it.
 * The commands that differ even without a fault are the subject of the other tests in this folder.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Cluster,
  type ClusterNode,
  type StartOptions,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { describeDifference, differencesIn, keptDifferences } from './failover-differences.ts';
import { deletionIn, type Scene } from './failover-scenes.ts';
import { type Outcome, Stage } from './failover-stage.ts';

/** Each scene has a connection, which takes four file descriptors on Raft. */
const scenesPerFaultMax = 1000;
const shownDifferencesMax = 30;
/** Longer than any election timeout of the preset. */
const hangMs = 2500;
/** On Raft, a change of leader takes about a millisecond. Slow links stretch each of its phases to twice this time. */
const linkDelayMs = 120;

/** Returns what a scene came to on each engine. */
type Results = (scene: Scene) => readonly [raft: Outcome, redis: Outcome];

/** A fault. If it calls `play`, all scenes send their commands at that moment. */
type Fault = (cluster: Cluster, play: () => void) => Promise<unknown>;

const noFault: Fault = async () => {};
const transfer: Fault = (cluster) => cluster.transfer();

const hang: Fault = async (cluster, play) => {
  await cluster.pause('all');
  play();
  await sleep(hangMs);
  await cluster.resume('all');
};

const restart: Fault = async (cluster) => {
  await cluster.kill('all');
  await cluster.restart('all');
};

type Step = (cluster: Cluster, old: ClusterNode) => Promise<unknown>;

/** Returns a fault in which the leader is out of reach until another has taken over. */
function lossOfLeader(begin: Step, end: Step): Fault {
  return async (cluster) => {
    const old = await cluster.leader();
    await begin(cluster, old);
    await cluster.waitForLeader({ not: old });
    await end(cluster, old);
  };
}

const death = lossOfLeader(
  (_, old) => old.kill(),
  (_, old) => old.restart(),
);
const pause = lossOfLeader(
  (_, old) => old.pause(),
  (_, old) => old.resume(),
);
const isolation = lossOfLeader(
  (cluster, old) => cluster.isolate(old.id),
  (cluster) => cluster.heal(),
);

const startOfTransfer: Fault = (cluster, play) =>
  slowly(cluster, () => Promise.all([cluster.transfer(), sleep(0).then(play)]));

const middleOfTransfer: Fault = async (cluster, play) => {
  const old = await cluster.leader();
  const untilDeposed = () => cluster.waitFor(() => old.status().role !== 'leader');
  await slowly(cluster, () => Promise.all([cluster.transfer(), untilDeposed().then(play)]));
};

const deathOfSuccessor: Fault = async (cluster, play) => {
  await cluster.transfer();
  await cluster.waitForReady();
  const successor = await cluster.leader();
  await slowly(cluster, async () => {
    await successor.kill();
    play();
    await cluster.waitForLeader({ not: successor });
  });
  await successor.restart();
};

/** Runs `change` on slow links. Real Redis has no such fault, and takes long enough without it. */
async function slowly(cluster: Cluster, change: () => Promise<unknown>): Promise<void> {
  const isRaft = cluster.status().nodes.every(({ sentinelPort }) => !sentinelPort);
  const links = isRaft
    ? ([
        ['n1', 'n2'],
        ['n1', 'n3'],
        ['n2', 'n3'],
      ] as const)
    : [];
  for (const [from, to] of links) await cluster.link(from, to, { delayMs: linkDelayMs });
  await change();
  if (isRaft) await cluster.heal();
}

/** Splits the scenes into groups that share a fault. */
function batchesOf(scenes: readonly Scene[]): Scene[][] {
  return [...new Set(scenes.map(deletionIn))].flatMap((kind) => {
    const rest = scenes.filter((scene) => deletionIn(scene) === kind);
    const count = Math.ceil(rest.length / scenesPerFaultMax);
    return Array.from({ length: count }, () => rest.splice(0, scenesPerFaultMax));
  });
}

class Comparison {
  readonly #scope = fileScope();
  readonly #scenes: readonly Scene[];
  readonly #resultsAfter = new Map<Fault, Promise<Results>>();
  #stages: Promise<Stage>[] | undefined;

  constructor(scenes: readonly Scene[]) {
    this.#scenes = scenes;
  }

  async after(t: TestContext, fault: Fault): Promise<void> {
    await this.#judge(t, await this.#playAfter(fault), null);
  }

  /** A scene may miss its moment, and then be answered as after one of the `otherFaults`. */
  async during(t: TestContext, fault: Fault, otherFaults: readonly Fault[]): Promise<void> {
    const others: Results[] = [];
    for (const other of otherFaults) others.push(await this.#playAfter(other));
    const results = await this.#onBothEngines((stage, batch) =>
      stage.playDuring(batch, (play) => fault(stage.cluster, play)),
    );
    await this.#judge(t, results, others);
  }

  async #judge(t: TestContext, results: Results, others: readonly Results[] | null) {
    const plain = await this.#playAfter(noFault);
    const differences = this.#scenes.flatMap((scene) =>
      differencesIn(scene, results(scene), plain(scene), others?.map((of) => of(scene)) ?? null),
    );
    const unlisted = differences.filter(
      (difference) => !Object.values(keptDifferences).some((fits) => fits(difference)),
    );
    const [all, withoutRow] = [differences, unlisted].map(
      (some) => new Set(some.map(({ scene }) => scene)).size,
    );
    process.stdout.write(
      `${t.name}: ${all} of ${this.#scenes.length} scenes differ, ${withoutRow} without a row\n`,
    );
    assert.deepEqual(unlisted.slice(0, shownDifferencesMax).map(describeDifference), []);
  }

  #playAfter(fault: Fault): Promise<Results> {
    const results =
      this.#resultsAfter.get(fault) ??
      this.#onBothEngines((stage, batch) =>
        stage.playAfter(batch, () => fault(stage.cluster, () => {})),
      );
    this.#resultsAfter.set(fault, results);
    return results;
  }

  async #onBothEngines(
    play: (stage: Stage, batch: readonly Scene[]) => Promise<Outcome[]>,
  ): Promise<Results> {
    this.#stages ??= [this.#start({}), this.#start({ engine: 'sentinel', appendfsync: 'no' })];
    const plays = this.#stages.map(async (stage) => {
      const outcomes = new Map<Scene, Outcome | undefined>();
      for (const batch of batchesOf(this.#scenes)) {
        const played = await play(await stage, batch);
        for (const [at, scene] of batch.entries()) outcomes.set(scene, played[at]);
      }
      return outcomes;
    });
    // If one engine fails, the other must still finish before the next test uses it.
    await Promise.allSettled(plays);
    const [raft, redis] = await Promise.all(plays);
    return (scene) => [raft?.get(scene) ?? assert.fail(), redis?.get(scene) ?? assert.fail()];
  }

  async #start(options: StartOptions): Promise<Stage> {
    const all = { preset: 'managed-redis', notifyKeyspaceEvents: 'KA', ...options } as const;
    const cluster = await endWithTest(this.#scope, startCluster(all));
    return endWithTest(this.#scope, new Stage(cluster));
  }
}

const alike = (when: string, check: (t: TestContext) => Promise<void>) =>
  test(`the engines answer alike ${when}`, { skip }, check);

/** Like `compareEngines`, for the failovers that nobody has planned. */
export function compareLossesOfLeader(scenes: readonly Scene[]): void {
  const comparison = new Comparison(scenes);
  alike('after the death of the primary', (t) => comparison.after(t, death));
  alike('after a paused primary was replaced', (t) => comparison.after(t, pause));
  alike('after an isolated primary was replaced', (t) => comparison.after(t, isolation));
}

/** Defines one test for each fault. Call it at the top level of a test file. */
export function compareEngines(scenes: readonly Scene[]): void {
  const comparison = new Comparison(scenes);
  alike('on a demoted primary', (t) => comparison.after(t, transfer));
  alike('after a hang', (t) => comparison.after(t, hang));
  alike('after a restart', (t) => comparison.after(t, restart));
  alike('what was sent during a hang', (t) => comparison.during(t, hang, []));
  alike('as a transfer begins', (t) => comparison.during(t, startOfTransfer, [noFault, transfer]));
  alike('as a transfer deposes the primary', (t) =>
    comparison.during(t, middleOfTransfer, [transfer]),
  );
  // The demoted primary may be promoted again before it reads a command.
  alike('on a demoted primary whose successor dies', (t) =>
    comparison.during(t, deathOfSuccessor, [noFault, transfer]),
  );
}
