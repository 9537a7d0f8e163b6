/** Tests of whole stress runs, against a fake cluster. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { LetoError } from '../../../src/core/base/errors.ts';
import {
  type ClusterEvent,
  type Intent,
  type Status,
  toStatus,
} from '../../../src/core/control/index.ts';
import { type ClusterUnderTest, runStress } from '../../../src/programs/check/index.ts';
import { exampleClusterEvent } from '../../core/control/example-events.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { FakeMember } from './fake-member.ts';
import { FakeNode } from './fake-node.ts';

const options = { entries: 40, clients: 2, batch: 8 };

/** Three fake nodes that hold what is written to n1, the leader; a fourth can be added. */
class FakeCluster implements ClusterUnderTest {
  readonly intents: string[] = [];
  readonly members: FakeMember[] = ['n1', 'n2', 'n3'].map((id) => new FakeMember(id));
  emit: (event: ClusterEvent) => void = () => {};
  /** Called with each action before it takes effect. */
  onIntent: (intent: Intent) => void = () => {};
  /** The id that an added node gets. */
  addedId = 'n4';
  readonly #folder: string;
  readonly #nodes = new Map<string, FakeNode>();

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async start(t: TestContext): Promise<FakeCluster> {
    const cluster = new FakeCluster(temporaryFolder(t));
    for (const member of cluster.members) await cluster.#listen(member);
    return cluster;
  }

  async status(): Promise<Status> {
    const [first, ...others] = clusterView().nodes;
    const nodes = this.members.map(({ id }, at) => {
      const { report } = (at === 0 ? first : others[0]) ?? { report: null };
      const respPort = this.#nodes.get(id)?.address.port ?? null;
      return nodeView(id, { report, respPort, dataDir: this.#folder });
    });
    return { ...toStatus({ ...clusterView(), nodes }, 0), ready: true };
  }

  async dispatch(intent: Intent) {
    const target = 'target' in intent ? ` ${intent.target}` : '';
    this.intents.push(`${intent.type}${target}`);
    this.onIntent(intent);
    if (intent.type === 'remove') {
      this.members.splice(
        this.members.findIndex(({ id }) => id === intent.target),
        1,
      );
    }
    if (intent.type === 'add') await this.#add();
    return [];
  }

  onEvent(listener: (event: ClusterEvent) => void) {
    this.emit = listener;
    return () => {};
  }

  get hasData(): boolean {
    return existsSync(this.#folder);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const node of this.#nodes.values()) await node.close();
  }

  async #add(): Promise<void> {
    const member = new FakeMember(this.addedId);
    for (const command of this.members[0]?.log ?? []) member.answer(splitCommand(command));
    this.members.push(member);
    await this.#nodes.get(member.id)?.close();
    await this.#listen(member);
  }

  /** Starts the server of a member. Every write is applied to all members immediately. */
  async #listen(member: FakeMember): Promise<void> {
    const react = (args: string[]) => {
      if (args[0] !== 'SET') return member.answer(args);
      const replies = this.members.map((each) => each.answer(args));
      return replies[0] ?? 'silence';
    };
    this.#nodes.set(member.id, await FakeNode.listen(react));
  }
}

/** Splits `SET key value`, where the value may have spaces. */
function splitCommand(command: string): string[] {
  const [name = '', key = '', ...value] = command.split(' ');
  return [name, key, value.join(' ')];
}

function run(cluster: FakeCluster, signal = new AbortController().signal) {
  return runStress(cluster, options, signal, () => {});
}

test("a stress run compares the nodes' data after inserting keys, after a restart, and after a disk is lost", async (t) => {
  await using cluster = await FakeCluster.start(t);
  const { insertion, stages, failures } = await run(cluster);
  assert.equal(insertion?.resent, 0);
  assert.deepEqual(failures, []);
  assert.deepEqual(
    stages.map(({ after, nodes, differences }) => [after, nodes.join(), differences.length]),
    [
      ['the inserts', 'n1,n2,n3', 0],
      ['a restart of all nodes', 'n1,n2,n3', 0],
      ['n2 lost its disk and n4 took its place', 'n1,n3,n4', 0],
    ],
  );
  assert.deepEqual(cluster.intents, ['kill all', 'restart all', 'kill n2', 'remove n2', 'add']);
  assert.equal(cluster.hasData, false);
});

test('a stress run stops and names the missing key when a node loses a key in a restart', async (t) => {
  await using cluster = await FakeCluster.start(t);
  cluster.onIntent = ({ type }) => {
    if (type === 'restart') cluster.members[2]?.machine.store.delete('entry:3');
  };
  const { stages } = await run(cluster);
  assert.deepEqual(
    stages.map(({ differences }) => differences),
    [[], ['n3: key entry:3 is missing', 'n3: 39 keys, not 40']],
  );
  assert.equal(cluster.hasData, true);
});

test('the stress run fails if a node rejoins under its old id after losing its disk', async (t) => {
  await using cluster = await FakeCluster.start(t);
  cluster.addedId = 'n2';
  const { stages, failures } = await run(cluster);
  assert.equal(stages.length, 2);
  assert.deepEqual(failures, [
    'n2 came back under its old id, although it lost its vote with its disk',
  ]);
});

test('failed cluster actions and node crashes are reported as failures of the stress run', async (t) => {
  await using cluster = await FakeCluster.start(t);
  cluster.onIntent = ({ type }) => {
    if (type !== 'add') return;
    cluster.emit(exampleClusterEvent(1, 'n3', 'crashed'));
    throw new LetoError('LETO_TIMED_OUT', 'no leader could addVoter in 60 s');
  };
  const { failures } = await run(cluster);
  assert.deepEqual(failures, ['n3 crashed: out of memory', 'no leader could addVoter in 60 s']);
});

test('an AbortSignal stops a stress run before its next step', async (t) => {
  await using cluster = await FakeCluster.start(t);
  const stopping = new AbortController();
  cluster.onIntent = () => stopping.abort(new Error('enough'));
  await assert.rejects(run(cluster, stopping.signal), { message: 'enough' });
  assert.ok(!cluster.intents.includes('kill n2'));
});

test('a stress run leaves the cluster alone if its nodes already differ after the inserts', async (t) => {
  await using cluster = await FakeCluster.start(t);
  cluster.members[1]?.machine.store.set('stray', 'x');
  const { stages } = await run(cluster);
  assert.deepEqual(
    [stages.map(({ differences }) => differences), cluster.intents],
    [[['n2: 41 keys, not 40']], []],
  );
});
