/** Runs `npm run bench:peers` at a tiny size, and checks only the shape of its tables. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { thisBuild } from '../../../tools/peers/builds.ts';
import { sweepRows } from '../../../tools/peers/sweep-rows.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from '../redis/peers.ts';

const script = fileURLToPath(new URL('../../../tools/peers/run-peers.ts', import.meta.url));
const tinySize = ['--rounds', '1', '--seconds', '0.01', '--keys', '100'];
/**
 * The benchmark's sections, split between two runs that execute concurrently. That distorts the figures, but this test
 * does not check their values.
 */
const halves = [
  ['start', 'test', 'failover'],
  ['first', 'throughput', 'bullmq', 'restart', 'value'],
];
const skip = missing('redis-server') || missing('etcd');

test('the bench:peers benchmark prints a figure for leto-cluster and for a competing server in every row, and leaves no files behind', {
  skip,
}, async (t) => {
  const folder = temporaryFolder(t);
  const options = { env: { ...process.env, TMPDIR: folder }, signal: t.signal };
  const runs = halves.map((sections) =>
    promisify(execFile)(process.execPath, [script, ...tinySize, '--only', ...sections], options),
  );
  const stdout = (await Promise.all(runs)).map((run) => run.stdout).join('\n');
  const tables = stdout.split('\n\n').filter((block) => block.startsWith('|'));
  const bodies = tables.map((table) => table.trim().split('\n').slice(2));
  assert.deepEqual(
    bodies.map((rows) => rows.length),
    [4, 6, 2, 2, 16, 16, 2, 6, 3],
  );
  for (const row of bodies.flat()) {
    const [label = '', ...cells] = row.slice(2, -2).split(' | ');
    const figures = cells.map((cell) => Number(cell.replaceAll(',', '')));
    assert.ok(figures.length >= 3, row);
    // The "Still held" row is the growth in memory use that remains after a DEL. It may be zero, and then the row has
    // no ratio.
    if (label.startsWith('Still held')) assert.ok(figures.slice(0, 2).every(Number.isFinite), row);
    // For so few jobs, redis-server may use less CPU time than Linux can measure.
    else if (label.startsWith('CPU time of the server')) assert.ok(Number(figures[0]) > 0, row);
    else assert.ok(Math.min(...figures) >= 0 && Math.min(...figures.slice(0, 2)) > 0, row);
  }
  assert.deepEqual(readdirSync(folder), []);
});

test('the bench:peers benchmark runs the library and the program of the build passed with --baseline', async (t) => {
  const baseline = temporaryFolder(t);
  const calls = join(baseline, 'calls');
  const record = (word: string) =>
    `import { appendFileSync } from 'node:fs'; appendFileSync(${JSON.stringify(calls)}, ${word} + '\\n');`;
  const manifest = { name: 'leto-cluster', type: 'module', exports: './index.js' };
  writeFileSync(join(baseline, 'package.json'), JSON.stringify(manifest));
  writeFileSync(
    join(baseline, 'index.js'),
    `${record('"library"')} export * from '${thisBuild.libraryUrl}';`,
  );
  mkdirSync(join(baseline, 'bin'));
  writeFileSync(join(baseline, 'bin/leto-cluster.js'), record('process.argv[2]'));
  const flags = [...tinySize, '--baseline', baseline, '--only', 'start', 'lab'];
  const run = await promisify(execFile)(process.execPath, [script, ...flags], { signal: t.signal });
  assert.match(run.stdout, /\| leto-cluster \| baseline \| Ratio to baseline \|/);
  assert.match(run.stdout, /^\| All six stages, in JavaScript( \| [\d,.]+){3} \|$/m);
  assert.match(readFileSync(calls, 'utf8'), /^--version\nlibrary\n(lab\n)+$/);
});

test('the bench:peers benchmark refuses a --baseline that is not a build', async (t) => {
  const run = promisify(execFile)(process.execPath, [script, '--baseline', temporaryFolder(t)]);
  await assert.rejects(run, /Give a clone of leto-cluster/);
});

test('the BullMQ benchmark deletes its jobs from an external server, and prints a dash for a server that cannot run them', {
  skip: missing('redis-server'),
}, async (t) => {
  const able = await RedisPeer.start(t);
  const unable = await RedisPeer.start(t);
  await unable.ask([['acl', 'setuser', 'default', '-@scripting']]);
  const against = Object.entries({ able, unable }).map(
    ([name, { port }]) => `--against=${name}=127.0.0.1:${port}`,
  );
  const options = { env: { ...process.env, TMPDIR: temporaryFolder(t) }, signal: t.signal };
  const flags = [...tinySize, ...against, '--only', 'bullmq'];
  const run = await promisify(execFile)(process.execPath, [script, ...flags], options);
  assert.match(run.stdout, /^\| Jobs per second( \| [\d,.]+){3} \| - \|/m);
  assert.match(run.stderr, /unable did not complete the jobs of BullMQ/);
  assert.deepEqual(await able.ask([['dbsize']]), [{ line: ':0' }]);
});

test('every call of the sweep has work to do and gets no error, on leto-cluster and on Redis', {
  skip: missing('redis-server'),
}, async (t) => {
  const flags = [...tinySize, '--elements', '20', '--only', 'sweep'];
  const run = await promisify(execFile)(process.execPath, [script, ...flags], { signal: t.signal });
  const rows = run.stdout.match(/^\| `.+( \| [\d,.]+){2} \| (yes|no) \|/gm);
  assert.equal(rows?.length, sweepRows.length);
});
