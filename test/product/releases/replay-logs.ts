/**
 * A Raft log must replay to the same state in every later version. These logs were applied by earlier releases, and
 * each entry must still have the same reply and cost. If one differs, do not regenerate the fixture. The rules for
 * executing commands are versioned in src/core/kv/rule-sets.ts: keep the old behaviour in the old version, and add a
 * new version for the change.
 */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { decodeCommand } from '../../../src/core/kv/index.ts';
import { restore, slicesOf, stateOf } from '../../core/kv/machine-state.ts';
import { newMachine } from '../../helpers/machines.ts';
import { type AppliedLog, appliedLogsName, fixtures, replyText } from './applied-log.ts';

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
  test(`replaying Raft logs saved at git commit ${commit} still gives the same replies and final state`, () => {
    for (const { name, entries, snapshot, digest } of logs) {
      const machine = newMachine({ ruleSet: 1 });
      for (const [data, reply, steps] of entries) {
        const { spec, args } = decodeCommand(data);
        const entry = `${name}: ${spec.name} ${args.slice(0, 20).join(' ')}`;
        const today = { entry, reply: replyText(machine.apply(data)), steps: machine.takeSteps() };
        assert.deepEqual(today, { entry, reply, steps });
      }
      if (digest !== undefined) assert.equal(machine.digest(), digest, `the digest after ${name}`);
      // Restore both states from snapshots before comparing them, because the way a stream is split into chunks in
      // memory depends on how it was built.
      const replayed = restore(slicesOf(machine.beginSnapshot(), 65_536));
      assert.deepEqual(stateOf(replayed), stateOf(restore([snapshot])), name);
    }
  });
}
