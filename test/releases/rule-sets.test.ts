/**
 * A log replays to the same state in every later version. These logs were applied by the releases, and each entry must
 * have the same reply and the same cost today. If one differs, do not write the fixture again: keep the old behaviour
 * for the old rule set, and add a new one in src/kv/rule-sets.ts.
 */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { allRuleSets, decodeCommand, StateMachine } from '../../src/kv/index.js';
import { restore, slicesOf, stateOf } from '../kv/machine-state.js';
import { type AppliedLog, appliedLogsName, fixtures, replyText } from './applied-log.js';

const logsByCommit = new Map(
  readdirSync(fixtures)
    .map((commit) => [commit, join(fixtures, commit, appliedLogsName)] as const)
    .filter(([, file]) => existsSync(file))
    .map(([commit, file]) => [
      commit,
      JSON.parse(`${brotliDecompressSync(readFileSync(file))}`) as AppliedLog[],
    ]),
);

for (const [commit, logs] of logsByCommit) {
  test(`the logs of ${commit} replay to the same replies, costs, state and digest`, () => {
    for (const { name, entries, snapshot, digest } of logs) {
      const machine = new StateMachine();
      for (const [data, reply, steps] of entries) {
        const { spec, args } = decodeCommand(data);
        const entry = `${name}: ${spec.name} ${args.slice(0, 20).join(' ')}`;
        const today = { entry, reply: replyText(machine.apply(data)), steps: machine.takeSteps() };
        assert.deepEqual(today, { entry, reply, steps });
      }
      if (digest !== undefined) assert.equal(machine.digest(), digest, `the digest after ${name}`);
      // Both are restored, because the parts of a stream are cut by how it was built.
      const replayed = restore(slicesOf(machine.beginSnapshot(), 65_536));
      assert.deepEqual(stateOf(replayed), stateOf(restore([snapshot])), name);
    }
  });
}

test('every rule set has applied logs', () => {
  const snapshots = [...logsByCommit.values()].map(([log]) => log?.snapshot ?? '');
  const applied = new Set(snapshots.map((snapshot) => restore([snapshot]).keyspace.rules));
  assert.deepEqual(applied, new Set(allRuleSets));
  allRuleSets.forEach(({ number }, at) => {
    assert.equal(number, at + 1);
  });
});

test('the rule sets keep the limits that are too large for a fixture', () => {
  assert.deepEqual(
    allRuleSets.slice(0, 2).map((rules) => [rules.grownBytesMax, rules.publishedBytesMax]),
    [
      [134_217_728, Number.POSITIVE_INFINITY],
      [134_217_728, 134_217_728],
    ],
  );
});
