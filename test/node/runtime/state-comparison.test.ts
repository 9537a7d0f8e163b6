/** Tests that nodes detect when their data differs, by exchanging checksums (digests) of it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { NodeId } from '../../../src/core/raft/index.ts';
import { StateComparison } from '../../../src/node/runtime/state-comparison.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { connection, threeReplicas } from '../../core/replica/replica-node.ts';

function comparedCluster(peersRunSameVersion = true) {
  const cluster = threeReplicas({ peersRunSameVersion }, 1);
  for (const peer of [n2, n3])
    cluster.member(n1).replica.handle({ type: 'peerRuleSet', peer, ruleSetMax: 1 });
  const warnings: string[] = [];
  const comparisons = new Map(
    [n1, n2, n3].map((id) => {
      const warn = (message: string) => warnings.push(`${id}: ${message}`);
      return [id, new StateComparison(cluster.member(id).replica, warn)];
    }),
  );
  const write = (line: string, afterMs = 100) => {
    cluster.member(n1).send(connection(), line);
    cluster.advance(afterMs);
  };
  const reportsOf = (id: NodeId) => comparisons.get(id)?.reports() ?? [];
  /** Makes the nodes exchange checksums of their data, and returns the errors of the nodes that stop as a result. */
  const compare = (senders = [n1, n2, n3]) =>
    senders
      .flatMap((id) => reportsOf(id))
      .flatMap((report) => {
        try {
          if (senders.includes(report.to)) comparisons.get(report.to)?.receive(report);
          return [];
        } catch (error) {
          const { code, message } = error as { code: string; message: string };
          return [`${report.to}: ${code}: ${message}`];
        }
      });
  const plant = (id: NodeId, value: string) =>
    cluster.member(id).replica.machine.store.set('k', value);
  write('set k right');
  return { cluster, comparisons, warnings, write, reportsOf, compare, plant };
}

test('nodes with equal state report no divergence, even while one lags behind', () => {
  const { cluster, write, compare, warnings } = comparedCluster();
  assert.deepEqual(compare(), []);
  cluster.isolate(n3);
  for (const value of ['a', 'b', 'c']) write(`set k ${value}`, 700);
  assert.deepEqual([compare(), warnings], [[], []]);
});

for (const [role, id, others] of [
  ['follower', n2, 'n1 and n3'],
  ['leader', n1, 'n2 and n3'],
] as const) {
  test(`a ${role} stops if its data differs from the majority's, and its error says how to replace the node`, () => {
    const { compare, plant } = comparedCluster();
    plant(id, 'wrong');
    const [error, ...more] = compare();
    assert.ok(
      error?.startsWith(
        `${id}: LETO_STATE_DIVERGED: its state at index 2 differs from that of the majority (${others})`,
      ),
      error,
    );
    assert.match(`${error}`, new RegExp(`add a new node, .* and then remove ${id}`));
    assert.deepEqual(more, []);
  });
}

test("a node detects that its data differs from its peers' even while writes keep arriving", () => {
  const { comparisons, write, reportsOf, plant } = comparedCluster();
  plant(n2, 'wrong');
  const hearAfterWrite = (id: NodeId) => {
    const report = reportsOf(id).find(({ to }) => to === n2) ?? assert.fail();
    write('incr n', 50);
    comparisons.get(n2)?.receive(report);
  };
  for (let count = 0; count < 12; count += 1) write('incr n');
  hearAfterWrite(n1);
  assert.throws(() => hearAfterWrite(n3), { code: 'LETO_STATE_DIVERGED' });
});

test('nodes warn once and keep running when their data differs and no majority agrees', () => {
  const two = comparedCluster();
  two.plant(n2, 'wrong');
  assert.deepEqual([...two.compare([n1, n2]), ...two.compare([n1, n2])], []);
  assert.deepEqual(
    two.warnings.map((warning) => warning.split(';')[0]),
    [
      'n2: its state at index 2 differs from that of n1',
      'n1: its state at index 2 differs from that of n2',
    ],
  );

  const three = comparedCluster();
  three.plant(n2, 'wrong');
  three.plant(n3, 'other');
  assert.deepEqual(three.compare(), []);
  assert.equal(three.warnings.length, 6);
});

test('a corrupted value causes no divergence error if it is overwritten before the nodes compare checksums', () => {
  const { write, compare, plant } = comparedCluster();
  // Planting counts as a write, and the count of writes is compared too.
  for (const id of [n1, n2, n3]) plant(id, id === n2 ? 'wrong' : 'right');
  for (let count = 0; count < 3; count += 1) write('incr n', 700);
  write('set k again');
  assert.deepEqual(compare(), []);
});

test('a node sends no data checksums under the first rule set', () => {
  const { reportsOf, write } = comparedCluster(false);
  write('set k v', 1500);
  const sizes = reportsOf(n1).map(({ digests }) => digests.size);
  assert.deepEqual(sizes, [0, 0]);
});
