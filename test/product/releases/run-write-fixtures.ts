/**
 * Runs the build of a commit to write data folder and backup fixtures (data-fixture.ts):
 *
 *     node test/product/releases/run-write-fixtures.ts <commit> [<name of one fixture>]
 *
 * A commit that is not listed here counts as a release with all features of data-contents.ts. No `leto-cluster` or
 * `leto` is stopped cleanly: each fixture is the state after `kill -9`.
 */

import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Cleanups } from '../../helpers/resources.ts';
import {
  allFeatures,
  type FeatureName,
  largeValue,
  type Phase,
  probesOf,
  writesOf,
} from './data-contents.ts';
import { backupName, dataName, readFiles, saveFixture } from './data-fixture.ts';
import { EarlierBuild, leaderAmong } from './earlier-build.ts';
import { releaseBuild } from './release-build.ts';
import { raftStatus, readState, withConnection } from './stored-state.ts';
import { versionsIn } from './stored-versions.ts';

interface Recipe {
  readonly features: readonly FeatureName[];
  /**
   * What writes the fixture: `leto` processes, or a three-node `leto-cluster`. Both also change their membership. By
   * default, it is a one-node `leto-cluster`.
   */
  readonly nodes?: 'leto' | 'cluster';
  /**
   * When to take the snapshot: between two log entries of one large command, or never. By default, it is taken between
   * the two rounds of writes in data-contents.ts.
   */
  readonly snapshot?: 'inCommand' | 'never';
  readonly hasBackup?: boolean;
  /**
   * True if the build cannot reopen its own data, so the backup must be written before the kill.
   */
  readonly isUnreadable?: boolean;
  /** True to run the one-node `leto-cluster` once more, with a password, before its files are read. */
  readonly hadPassword?: true;
}

const basics: FeatureName[] = ['strings', 'lifetimes', 'sessions'];
const typed: FeatureName[] = [...basics, 'types'];
/** The features that commit 78518a3 and all later builds support, up to and including ACL users. */
const untilUsers: FeatureName[] = [...typed, 'scripts', 'databases', 'functions', 'users'];

function release(features: readonly FeatureName[], hasBackup: boolean): Record<string, Recipe> {
  return {
    leto: { features, hasBackup, nodes: 'leto' },
    cluster: { features, hasBackup, nodes: 'cluster' },
  };
}

/**
 * The fixtures to write, by commit and name. A build writes the lowest snapshot format version that can represent its
 * data, so the choice of features decides which version a fixture has.
 */
const recipes: Record<string, Record<string, Recipe>> = {
  '7d4de23': release([...basics, 'large'], false),
  d13269b: { 'snapshot-2': { features: basics, snapshot: 'inCommand' } },
  e8a33c9: { 'node-data-2': { features: [...basics, 'large'] } },
  '78518a3': {
    'snapshot-3': { features: [...basics, 'many'] },
    'snapshot-4': { features: typed },
    'snapshot-5': { features: [...typed, 'scripts'] },
    'snapshot-6': { features: [...typed, 'scripts', 'databases'] },
    'snapshot-7': { features: [...typed, 'scripts', 'databases', 'functions'] },
    'snapshot-8': { features: untilUsers, hasBackup: true },
  },
  fbc74b8: { 'chunk-file': { features: [...untilUsers, 'many', 'large'] } },
  '5805094': { 'snapshot-9': { features: [...basics, 'many'] } },
  eeee35a: {
    ...release([...untilUsers, 'many', 'large'], true),
    'awkward-users': { features: ['strings', 'awkward'], hasBackup: true, isUnreadable: true },
  },
  '833874d': {
    'entry-6': { features: basics, snapshot: 'never' },
    'snapshot-10': { features: allFeatures.filter((name) => name !== 'owners'), hasBackup: true },
  },
  '36c600c': { 'snapshot-12': { features: [...untilUsers, 'owners'], hasBackup: true } },
  '2579a94': { 'snapshot-13': { features: allFeatures, hasBackup: true } },
  '62227a6': { 'store-ids': { features: basics, nodes: 'leto' } },
  df695e8: { 'backup-2': { features: basics, hasBackup: true, hadPassword: true } },
};

/** The operations that differ between `leto` and `leto-cluster`. */
interface Nodes {
  readonly ports: readonly number[];
  start(): Promise<void>;
  /** Takes a snapshot on all nodes, with a membership change before and after it. */
  snapshot(): Promise<void>;
  /** Writes the backup after the kill. */
  backUp(): Promise<void>;
}

function letoNodes(build: EarlierBuild, port: number): Nodes {
  const flags = (number: number, folder: string) =>
    `-id id${number} -raftdir ${folder} -listen :${port + number} -raftbind :${port + 5 + number}`;
  return {
    ports: [port + 1],
    start: () => build.start('leto', flags(1, dataName), /id1 /),
    snapshot: async () => {
      await build.start('leto', `${flags(2, 'other')} -join :${port + 1}`, /has joined/);
      await withConnection(port + 1, async (ask) => {
        await ask('snapshot');
        await ask('leave', 'id2');
      });
    },
    backUp: () => build.run('leto', `-raftdir ${dataName} -backup ${backupName}`),
  };
}

function clusterNodes(build: EarlierBuild, port: number, count: number): Nodes {
  const verb = (line: string) => build.run('leto-cluster', line);
  // Use a long timeout, so that no election interrupts the writes even on a busy machine.
  const up = `up --headless --data-dir ${dataName} --port ${port} --election-timeout 2000-4000`;
  return {
    ports: [0, 1, 2, 3].map((at) => port + at),
    start: () => build.start('leto-cluster', `${up} -n ${count}`, /ready/),
    snapshot: async () => {
      if (count > 1) await verb('add');
      await verb('snapshot all');
      if (count > 1) await verb('remove n2');
    },
    backUp: async () => {
      await build.start('leto-cluster', up, /ready/);
      await verb(`backup ${backupName}`);
    },
  };
}

async function write(port: number, features: readonly FeatureName[], phase: Phase): Promise<void> {
  await withConnection(port, async (ask) => {
    for (const words of writesOf(features, phase)) await ask(...words);
    await until(async () => (await ask('exists', `${phase}:brief`)) === 0);
  });
}

/** Asks for the snapshot as soon as the first part of a large command is applied. */
async function snapshotWithinCommand(build: EarlierBuild, port: number): Promise<void> {
  await build.run('leto-cluster', 'disk n1 slow 300');
  await withConnection(port, async (ask) => {
    const applied = async () => (await raftStatus(ask)).lastApplied as number;
    const before = await applied();
    const written = withConnection(port, (other) => other('set', 'parts', largeValue(3072)));
    // Wait for two entries, because the first may be one that only advances the cluster's replicated clock.
    await until(async () => (await applied()) > before + 1);
    await Promise.all([ask('snapshot'), written]);
  });
  await build.run('leto-cluster', 'disk n1 ok');
}

/** Leaves the data as it is after a run with a password, and takes the backup during that run. */
async function backUpWithPassword(build: EarlierBuild, port: number): Promise<void> {
  writeFileSync(join(build.folder, 'password'), 'sesame', { mode: 0o600 });
  const up = `up --headless --data-dir ${dataName} --port ${port} --password-file password`;
  await build.start('leto-cluster', up, /ready/);
  await build.run('leto-cluster', `backup ${backupName} --password-file password`);
  await build.kill();
}

async function writeFixture(build: EarlierBuild, commit: string, name: string, recipe: Recipe) {
  const { features, snapshot, hasBackup = false, hadPassword } = recipe;
  const port = await reservePorts(10);
  const program = recipe.nodes === 'leto' ? 'leto' : 'leto-cluster';
  const nodes =
    program === 'leto' ? letoNodes(build, port) : clusterNodes(build, port, recipe.nodes ? 3 : 1);
  await nodes.start();
  await write(await leaderAmong(nodes.ports), features, 's');
  if (snapshot === 'inCommand') await snapshotWithinCommand(build, port);
  else if (snapshot !== 'never') await nodes.snapshot();
  const leader = await leaderAmong(nodes.ports);
  await write(leader, features, 't');
  const words = [...writesOf(features, 's'), ...writesOf(features, 't')].flat();
  const candidates = ['parts', ...words.filter((word) => word.length < 100)];
  const state = await readState(leader, probesOf(features), candidates);
  for (const { size, keys } of Object.values(state.databases)) {
    assert.ok(features.includes('many') || Object.keys(keys).length === size, 'a key was not read');
  }
  if (recipe.isUnreadable) await build.run('leto-cluster', `backup ${backupName}`);
  await build.kill();
  if (hadPassword) await backUpWithPassword(build, port);
  const files = new Map([...readFiles(build.folder)].filter(([path]) => path.startsWith(dataName)));
  const versions = [...(await versionsIn(join(build.folder, dataName)))].sort().join(', ');
  const backup = join(build.folder, backupName);
  if (hasBackup && !existsSync(backup)) await nodes.backUp();
  if (hasBackup) files.set(backupName, readFileSync(backup));
  for (const [path, file] of files) assert.ok(!file.includes(build.folder), `${path} holds a path`);
  saveFixture(
    { commit, name, program, hasBackup, ...(hadPassword && { hadPassword }), state },
    files,
  );
  process.stdout.write(`${commit} ${name}: ${versions}\n`);
}

const [commit = '', only] = process.argv.slice(2);
assert.match(commit, /^[0-9a-f]{7}$/, 'give the first seven digits of a commit');
const built = await releaseBuild(commit);
for (const [name, recipe] of Object.entries(recipes[commit] ?? release(allFeatures, true))) {
  if (only !== undefined && name !== only) continue;
  const cleanups = new Cleanups();
  await writeFixture(new EarlierBuild(cleanups, built), commit, name, recipe).finally(() =>
    cleanups.run(),
  );
}
