/**
 * Tests that data stored by earlier builds loads completely in this one. data-fixture.ts describes
 * the fixtures.
 */

import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { createClusterData } from '../../../src/engines/cluster/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { describeData, restoreBackup } from '../../../src/node/runtime/index.ts';
import { clockMarkName } from '../../../src/node/storage/log/clock-mark-file.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { LetoNodes } from '../../helpers/leto.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { quickElections, steadyTiming } from '../../helpers/timing.ts';
import {
  backupName,
  type DataFixture,
  dataFixtures,
  dataName,
  readFiles,
  unpackFixture,
} from './data-fixture.ts';
import { readState, type StoredState, withConnection } from './stored-state.ts';
import { nodeFolders } from './stored-versions.ts';

export function unpack(t: TestContext, fixture: DataFixture): string {
  const folder = temporaryFolder(t);
  unpackFixture(fixture, folder);
  return folder;
}

/** Keeps the keys of a fixture from expiring as it gets older. */
function forgetDowntime(folder: string): void {
  for (const node of nodeFolders(folder))
    rmSync(join(node, 'raft-log', clockMarkName), { force: true });
}

/** Returns the data folder of a cluster of one node, restored from the fixture's backup, and the backup's date. */
export async function restoreFixture(t: TestContext, fixture: DataFixture) {
  const folder = unpack(t, fixture);
  const dataDir = join(folder, 'restored');
  let takenMs = 0;
  await createClusterData({ dataDir, nodes: 1 }, (clusterId, nodes) =>
    restoreBackup(join(folder, backupName), ({ takenAt }) => {
      takenMs = Date.parse(takenAt);
      return nodes.map((node) => ({ ...node, clusterId, voters: ['n1'] }));
    }),
  );
  return { dataDir, takenMs };
}

/** Asserts that the whole state of the leader at `port` equals `expected`. */
async function checkState(port: number, expected: StoredState): Promise<void> {
  assert.deepEqual(await readState(port, expected.probes), expected);
}

/**
 * Checks the leader's state, and then checks that it accepts a write. The written key is deleted first, so that this
 * function can run several times on the same data.
 */
async function checkAndWrite(port: number, expected: StoredState): Promise<void> {
  await withConnection(port, async (ask) => {
    await ask('del', 'today');
    await checkState(port, expected);
    await ask('set', 'today', 'written');
    assert.equal(await ask('get', 'today'), 'written');
  });
}

/** Returns the state after `checkAndWrite`. */
function withWrittenKey(state: StoredState): StoredState {
  const { size = 0, keys = {} } = state.databases[0] ?? {};
  const first = { size: size + 1, keys: { ...keys, today: ['string', null, 'written'] as const } };
  return { ...state, databases: { ...state.databases, 0: first } };
}

type Use = (port: number) => Promise<void>;

/** Runs a `leto`, and stops it cleanly after `use`. */
async function withLeto(t: TestContext, flags: readonly string[], use: Use): Promise<void> {
  const nodes = await LetoNodes.create(t);
  const node = nodes.run(1, ...flags);
  await node.waitForLog(/id1 is running/);
  await use(nodes.respPort(await nodes.leader(1)));
  // On Windows, a signal from another process always kills, so there is no exit code.
  assert.equal(await node.end('SIGTERM'), isWindows ? null : 0, node.log);
}

/** Starts a cluster on `dataDir`, makes each node in `leaders` the leader in turn, and calls `use` with its port. */
async function withCluster(dataDir: string, leaders: readonly string[], use: Use): Promise<void> {
  await using cluster = await startCluster({ ...steadyTiming, dataDir });
  for (const id of leaders) {
    if ((await cluster.leader()).id !== id) await cluster.transfer(id);
    await use(cluster.node(id).port);
  }
}

/** Checks that data which had a password is refused without one, and then takes the password off. */
async function dropPassword({ hadPassword }: DataFixture, dataDir: string): Promise<void> {
  if (!hadPassword) return;
  await assert.rejects(startCluster({ dataDir }), { message: /^clients needed a password/ });
  await (await startCluster({ ...quickElections, dataDir, password: false })).close();
}

function testData(fixture: DataFixture): void {
  const { commit, name, program, state } = fixture;
  // The fixtures named `leto` and `cluster` hold the data of a release. Each of the others covers one storage format
  // version, and is named after it.
  const isOfRelease = name === 'leto' || name === 'cluster';

  test(`data folder "${name}" written by commit ${commit} passes the integrity check, loads completely and accepts writes`, async (t) => {
    const data = join(unpack(t, fixture), dataName);
    const run = (leaders: readonly string[], use: Use) =>
      program === 'leto' ? withLeto(t, ['-raftdir', data], use) : withCluster(data, leaders, use);
    forgetDowntime(data);
    const files = readFiles(data);
    for (const node of nodeFolders(data)) {
      const lines = await describeData(node === data ? 'id1' : basename(node), node);
      assert.equal(lines.at(-1), 'ok');
    }
    assert.deepEqual(readFiles(data), files);
    await dropPassword(fixture, data);
    await run(state.voters, (port) => checkAndWrite(port, state));
    if (isOfRelease)
      await run(state.voters.slice(-1), (port) => checkState(port, withWrittenKey(state)));
  });
}

function testBackup(fixture: DataFixture): void {
  const { commit, name, state } = fixture;
  test(`backup "${name}" written by commit ${commit} restores completely and accepts writes`, async (t) => {
    const { dataDir } = await restoreFixture(t, fixture);
    forgetDowntime(dataDir);
    await dropPassword(fixture, dataDir);
    await withCluster(dataDir, ['n1'], (port) => checkAndWrite(port, { ...state, voters: ['n1'] }));
  });
}

/** Defines the tests for the fixtures whose commit matches `isChosen`. */
export function testDataFixtures(isChosen: (commit: string) => boolean): void {
  // Sort by cluster size, so that each cluster can reuse the threads of the previous one.
  const fixtures = dataFixtures()
    .filter(({ commit }) => isChosen(commit))
    .sort(
      (a, b) => a.program.localeCompare(b.program) || a.state.voters.length - b.state.voters.length,
    );
  assert.ok(fixtures.length > 0);
  for (const fixture of fixtures) testData(fixture);
  for (const fixture of fixtures) if (fixture.hasBackup) testBackup(fixture);
}
