/**
 * A log replays to the same state in every later version. These logs were applied by the releases, and each entry must
 * have the same reply and the same cost today. If one differs, do not write the fixture again: keep the old behaviour
 * for the old rule set, and add a new one in src/core/kv/rule-sets.ts.
 */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { decodeCommand, StateMachine } from '../../../src/core/kv/index.js';
import { restore, slicesOf, stateOf } from '../../core/kv/machine-state.js';
import { type AppliedLog, appliedLogsName, fixtures, replyText } from './applied-log.js';

export const logsByCommit = new Map(
  readdirSync(fixtures)
    .map((commit) => [commit, join(fixtures, commit, appliedLogsName)] as const)
    .filter(([, file]) => existsSync(file))
    .map(([commit, file]) => [
      commit,
      JSON.parse(`${brotliDecompressSync(readFileSync(file))}`) as AppliedLog[],
    ]),
);

export function testReplay(commit: string): void {
  const logs = logsByCommit.get(commit);
  assert.ok(logs, `${commit} has no applied logs`);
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
