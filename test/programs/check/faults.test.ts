/** Tests that every fault is injected and undone, against a fake cluster. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/errors.ts';
import { Prng } from '../../../src/core/base/prng.ts';
import {
  type ClusterView,
  type Intent,
  type LinkIntent,
  type NodeState,
  resolveTarget,
  toStatus,
} from '../../../src/core/control/index.ts';
import { FaultRunner } from '../../../src/programs/check/fault-runner.ts';
import {
  defaultFaults,
  type FaultName,
  faultGenerators,
  faultNames,
  faultsFor,
} from '../../../src/programs/check/faults.ts';
import type { ClusterUnderTest } from '../../../src/programs/check/index.ts';
import { clusterView, faultyLinksAfter, nodeView } from '../../core/control/fixtures.ts';

/** For each action on a node: the states in which it is allowed, and the resulting state. */
const transitions: Readonly<Record<string, readonly [from: readonly NodeState[], to: NodeState]>> =
  {
    kill: [['running', 'paused'], 'dead'],
    stop: [['running'], 'dead'],
    restart: [['dead'], 'running'],
    pause: [['running'], 'paused'],
    resume: [['paused'], 'running'],
  };

const linkIntents: readonly string[] = ['cut', 'partition', 'isolate', 'heal', 'link'];

/**
 * A fake cluster whose reported state changes immediately with each action. It allows the same changes of node state as
 * a real cluster.
 */
class FakeCluster implements ClusterUnderTest {
  view: ClusterView = clusterView();
  members = 3;
  slowDisks = 0;
  readonly intents: Intent[] = [];

  async status() {
    return toStatus(this.view, 0);
  }

  async dispatch(intent: Intent) {
    this.intents.push(intent);
    const transition = transitions[intent.type];
    if (transition && 'target' in intent) this.#changeStates(intent, ...transition);
    else if (linkIntents.includes(intent.type)) this.#changeLinks(intent as LinkIntent);
    else if (intent.type === 'speed') this.view = { ...this.view, speed: intent.factor };
    else this.#count(intent);
    return [];
  }

  readonly onEvent = () => () => {};

  #changeStates(
    intent: Parameters<typeof resolveTarget>[1],
    from: readonly NodeState[],
    state: NodeState,
  ): void {
    const targets = resolveTarget(this.view, intent);
    const named = this.view.nodes.filter(({ id }) => targets.includes(id));
    const affected = named.filter((node) => from.includes(node.state));
    if (affected.length === 0) throw new LetoError('LETO_NODE_STATE', `can't ${intent.type} it`);
    const nodes = this.view.nodes.map((node) =>
      affected.includes(node) ? { ...node, state } : node,
    );
    this.view = { ...this.view, nodes };
  }

  #changeLinks(intent: LinkIntent): void {
    this.view = { ...this.view, links: faultyLinksAfter(this.view, intent) };
  }

  /** Keeps count of slow disks and of members, which this fake cluster's reported state does not include. */
  #count(intent: Intent): void {
    if (intent.type === 'disk') this.slowDisks += intent.fault.type === 'slow' ? 1 : -1;
    if (intent.type === 'add') this.members += 1;
    if (intent.type === 'remove') this.members -= 1;
  }
}

/** Injects faults without pauses until each kind was injected `times` times. */
async function runFaults(cluster: ClusterUnderTest, names: readonly FaultName[], times: number) {
  const stopping = new AbortController();
  const turn = async () => {
    await new Promise(setImmediate);
    if (Object.values(runner.counts).every((count) => count >= times)) stopping.abort();
  };
  const runner: FaultRunner = new FaultRunner(cluster, names, new Prng(1), turn);
  await runner.run(stopping.signal);
  return runner.counts;
}

function assertNoFaults({ view, members, slowDisks }: FakeCluster): void {
  assert.deepEqual(view, clusterView());
  assert.deepEqual({ members, slowDisks }, { members: 3, slowDisks: 0 });
}

test('starting the fault injector with all fault types causes no Node.js process warning', async (t) => {
  const warnings: Error[] = [];
  const take = (warning: Error) => warnings.push(warning);
  process.on('warning', take);
  t.after(() => process.off('warning', take));
  const stopping = new AbortController();
  const running = new FaultRunner(new FakeCluster(), faultNames, new Prng(1)).run(stopping.signal);
  stopping.abort();
  await running;
  await new Promise(setImmediate);
  assert.deepEqual(warnings, []);
});

for (const name of faultNames) {
  test(`the fault injector performs only the expected actions for "${name}" faults, and leaves no fault active`, async () => {
    const cluster = new FakeCluster();
    await runFaults(cluster, [name], 100);
    const types = new Set(cluster.intents.map(({ type }) => type));
    const expected: Record<FaultName, string[]> = {
      kill: ['kill', 'restart'],
      stop: ['restart', 'stop'],
      pause: ['pause', 'resume'],
      partition: ['cut', 'heal', 'isolate', 'partition'],
      link: ['link'],
      disk: ['disk'],
      transfer: ['transfer'],
      snapshot: ['snapshot'],
      member: ['add', 'remove'],
      speed: ['speed', 'step'],
      align: ['align', 'kill', 'pause', 'restart', 'resume'],
    };
    assert.deepEqual([...types].sort(), expected[name]);
    assert.ok(cluster.intents.length >= 100);
    assertNoFaults(cluster);
  });
}

test('the fault injector leaves no fault active after a run with all fault types', async () => {
  const cluster = new FakeCluster();
  const counts = await runFaults(cluster, faultNames, 50);
  assertNoFaults(cluster);
  assert.deepEqual(Object.keys(counts), faultNames);
});

test("the fault injector's totals exclude faults that the cluster refused to apply", async () => {
  const cluster = new FakeCluster();
  const refused = new Set<number>();
  cluster.dispatch = async (intent) => {
    cluster.intents.push(intent);
    if (intent.type !== 'pause' || cluster.intents.length % 2 === 0) return [];
    refused.add(cluster.intents.length);
    throw new LetoError('LETO_NODE_STATE', 'it has died');
  };
  const counts = await runFaults(cluster, ['pause'], 10);
  const pauses = cluster.intents.filter(({ type }) => type === 'pause').length;
  assert.ok(refused.size > 0);
  assert.equal(counts.pause, pauses - refused.size);
});

test('the fault injector includes a timed-out membership change in its fault totals, because the change may still take effect', async () => {
  const cluster = new FakeCluster();
  cluster.dispatch = async (intent) => {
    cluster.intents.push(intent);
    throw new LetoError('LETO_TIMED_OUT', 'no leader could do it');
  };
  const counts = await runFaults(cluster, ['member'], 5);
  assert.equal(cluster.intents.length, 2 * (counts.member ?? 0));
});

test('fault injection stops with an error when a killed node cannot restart', async () => {
  const cluster = new FakeCluster();
  cluster.dispatch = async ({ type }) => {
    if (type === 'restart') throw new LetoError('LETO_DATA_DAMAGED', 'n1 is damaged');
    return [];
  };
  await assert.rejects(runFaults(cluster, ['kill'], 10), { code: 'LETO_DATA_DAMAGED' });
});

test('the fault injector generates no pause when all nodes are dead, and no network fault in a single-node cluster', () => {
  const prng = new Prng(1);
  const dead = { state: 'dead', report: null } as const;
  const allDead = clusterView(...['n1', 'n2', 'n3'].map((id) => nodeView(id, dead)));
  assert.equal(faultGenerators.pause(prng, toStatus(allDead, 0)), null);
  const alone = { ...clusterView(), nodes: clusterView().nodes.slice(0, 1) };
  assert.equal(faultGenerators.partition(prng, toStatus(alone, 0)), null);
  assert.equal(faultGenerators.link(prng, toStatus(alone, 0)), null);
});

test('a fault that the engine lacks is left out by default, and refused if it is asked for', () => {
  const engine = { supports: ['kill', 'isolate', 'add'] } as const;
  assert.deepEqual(faultsFor({}, defaultFaults), ['kill', 'pause', 'partition', 'link']);
  assert.deepEqual(faultsFor(engine, defaultFaults), ['kill', 'partition']);
  assert.deepEqual(faultsFor(engine, ['member']), ['member']);
  assert.throws(() => faultsFor(engine, ['kill', 'pause']), /does not support pause/);
});

test('faults keep a cluster between two and seven nodes, and a partition splits all nodes into two groups', () => {
  const prng = new Prng(1);
  const drawn = (name: FaultName, size: number) => {
    const nodes = Array.from({ length: size }, (_, at) => nodeView(`n${at + 1}`));
    const status = toStatus({ ...clusterView(), nodes }, 0);
    return Array.from(
      { length: 50 },
      () => faultGenerators[name](prng, status)?.intents ?? [],
    ).flat();
  };
  const changes = (size: number) =>
    [...new Set(drawn('member', size).map(({ type }) => type))].sort().join();
  assert.deepEqual([2, 3, 6, 7].map(changes), ['add', 'add,remove', 'add,remove', 'remove']);
  const splits = drawn('partition', 3).flatMap((intent) =>
    intent.type === 'partition' ? intent.groups.map(({ length }) => length).join() : [],
  );
  assert.deepEqual(new Set(splits), new Set(['1,2', '2,1']));
});
