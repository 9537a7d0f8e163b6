/** What `check` and `bench` report about a run. */

import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { HistoryVerdict, Operation } from '../../../src/core/linearizability/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import type { CheckOptions, CheckRun } from '../../../src/programs/check/index.ts';
import {
  type BenchReport,
  benchText,
} from '../../../src/programs/cli/cluster/measure/bench-report.ts';
import {
  checkText,
  toCheckReport,
} from '../../../src/programs/cli/cluster/measure/check-report.ts';
import { SavedFigures } from '../../../src/programs/cli/cluster/measure/saved-figures.ts';
import { exampleEvent } from '../../core/control/example-events.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import {
  eventually,
  fakeCluster,
  fakeRedis,
  n1,
  reporting,
  stub,
} from '../../engines/cluster/fakes.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { linesOf, programInProcess, serveToVerbs } from './in-process.ts';

const write = stub<Operation>({
  process: 3,
  op: 'set',
  value: 'v',
  ok: true,
  result: 'OK',
  startNs: 1_500_000,
  endNs: 12_345_000,
});

function checkLines(change: Partial<CheckRun>, verdict: HistoryVerdict = { type: 'linearizable' }) {
  const run = stub<CheckRun>({
    tally: { ok: 9, failed: 2, unknown: 1 },
    faults: {},
    gap: { longestMsWithoutWrite: 700, longestGapMsWithoutMajority: 0 },
    history: [write],
    crashes: [],
    unreadKeys: 0,
    ...change,
  });
  return linesOf(
    checkText(
      toCheckReport(run, stub<CheckOptions>({ seed: 7, seconds: 30, clients: 8 }), verdict),
    ),
  );
}

test('the report of `check` has the load, the faults, the longest outage, the crashes and the verdict', () => {
  assert.deepEqual(checkLines({}), [
    'seed 7: 8 clients for 30 s',
    'operations: 9 ok, 2 failed, 1 unknown',
    'faults: none',
    'longest time without an acknowledged write: 700 ms',
    'a majority existed throughout',
    'verdict: linearizable',
  ]);
  const gap = { longestMsWithoutWrite: 700, longestGapMsWithoutMajority: 1 };
  assert.deepEqual(
    checkLines({ gap, faults: { kill: 2, pause: 1 }, crashes: ['n1 crashed'] }).slice(2, 6),
    [
      'faults: kill 2, pause 1',
      'longest time without an acknowledged write: 700 ms',
      'no majority existed for 1 ms of it',
      'n1 crashed',
    ],
  );
});

test('the verdict is unknown without an acknowledged write, with an unread key, or after a search that gave up', () => {
  const history: Operation[] = [
    { ...write, op: 'get' },
    { ...write, ok: null },
    { ...write, ok: false },
  ];
  assert.equal(checkLines({ history }).at(-1), 'verdict: unknown (no write was acknowledged)');
  assert.match(
    checkLines({ unreadKeys: 1 }).join(),
    /verdict: unknown \(1 keys? could not be read/,
  );
  assert.match(
    checkLines({}, { type: 'unknown', keys: ['a', 'b'] }).join(),
    /verdict: unknown .* too long for a, b;/,
  );
});

test('a violation is reported with its first 50 operations, even if keys could not be read', () => {
  const shown = (operations: Operation[]) =>
    checkLines({ unreadKeys: 1 }, { type: 'NOT linearizable', key: 'k', operations }).slice(6);
  assert.deepEqual(
    shown([write, { ...write, ok: null }, { ...write, op: 'get', value: null, result: null }]),
    [
      '1.500 to 12.345 ms process 3: set v -> OK',
      '1.500 to ? ms process 3: set v -> unknown',
      '1.500 to 12.345 ms process 3: get -> null',
      'verdict: NOT linearizable',
    ],
  );
  assert.equal(shown(Array(50).fill(write))[50], 'verdict: NOT linearizable');
  assert.equal(shown(Array(51).fill(write))[50], 'and 1 more; --json shows all');
});

test('`check` ends its load at Ctrl-C, judges what it has, and writes the history in the order of time', async (t) => {
  const program = programInProcess(t);
  const cluster = await endWithTest(t, LocalCluster.start({ nodes: 1, port: 0 }));
  await serveToVerbs(t, program.clustersHome, cluster);
  await cluster.waitForReady();
  const file = join(program.home, 'history');
  const check = program.start(
    ...'check --attach --json --faults none --seed 0 --clients 2 --history'.split(' '),
    file,
  );
  await eventually(() => (cluster.status().nodes[0]?.commitIndex ?? 0) > 20).finally(
    check.interrupt,
  );
  const { code, stdout } = await check.ended;
  const { seed, seconds, clients, faults, verdict } = JSON.parse(stdout);
  assert.deepEqual(
    [code, seed, seconds, clients, faults, verdict],
    [0, 0, 30, 2, {}, 'linearizable'],
  );
  const history = linesOf(readFileSync(file, 'utf8')).map((line) => JSON.parse(line));
  assert.ok(history.length > 10 && history.every(({ key }) => key.startsWith('check:')));
  assert.deepEqual(
    history,
    history.toSorted((a, b) => a.start_ns - b.start_ns),
  );
});

const cell = {
  op: 'set',
  clients: 50,
  pipeline: 16,
  valueBytes: 64,
  opsPerSecond: 900,
  p50Ms: 1.5,
  p99Ms: 4,
  refused: 0,
} as const;
const figures = stub<BenchReport>({
  nodes: 3,
  transport: 'tcp',
  throughput: [cell],
  against: null,
  failover: { kills: 10, p50Ms: 350, maxMs: 600 },
  memory: { idleBytes: 100 * 2 ** 20, loadedBytes: 250.75 * 2 ** 20 },
  firstWriteMs: 210,
});

test('the report of `bench` has a row for each load, and the figures of failover, memory and start', () => {
  assert.deepEqual(linesOf(benchText(figures, null)), [
    '3 nodes over tcp, each write synced to every disk; requests go to the leader',
    'OP CLIENTS PIPELINE BYTES OPS/S P50 MS P99 MS',
    'SET 50 16 64 900 1.5 4',
    'failover: median 350 ms, maximum 600 ms of 10 kills',
    'memory: 100 MB idle, 251 MB after the load',
    'first acknowledged write: 210 ms after the start of the program',
  ]);
});

test('`bench` compares a load only with the same load of the other server and of the earlier run', () => {
  const others = [{ op: 'get' as const }, { clients: 1 }, { pipeline: 1 }, { valueBytes: 1 }];
  const against = [...others, { opsPerSecond: 1800 }].map((change) => ({ ...cell, ...change }));
  const throughput = [
    { ...cell, refused: 2 },
    { ...cell, clients: 7, p50Ms: null, p99Ms: null, refused: 3 },
  ];
  const before = { ...figures, throughput: [{ ...cell, opsPerSecond: 600 }] };
  assert.deepEqual(linesOf(benchText({ ...figures, throughput, against }, before)).slice(1, 5), [
    'OP CLIENTS PIPELINE BYTES OPS/S P50 MS P99 MS THEIR OPS/S OURS/THEIRS BEFORE NOW/BEFORE',
    'SET 50 16 64 900 1.5 4 1800 0.50 600 1.50',
    'SET 7 16 64 900 - - - - - -',
    '5 pipelines were refused, for example while the leader changed',
  ]);
});

test('`bench --save` compares with the last line of its file, appends a line, and leaves no empty file', async (t) => {
  const file = join(temporaryFolder(t), 'figures');
  await (await SavedFigures.open(file)).close();
  assert.equal(existsSync(file), false);
  const line = JSON.stringify(figures);
  writeFileSync(file, `{}\n${line}`);
  const saved = await SavedFigures.open(file);
  await saved.append(figures).finally(() => saved.close());
  assert.deepEqual(saved.latest, figures);
  assert.equal(readFileSync(file, 'utf8'), `{}\n${line}\n${line}\n`);
  writeFileSync(file, '{}');
  await assert.rejects(SavedFigures.open(file), { code: 'LETO_FILE_UNREADABLE' });
});

test('`check` exits with 1 if reads return what nobody wrote or a node crashes, and with 4 if no write succeeds', async (t) => {
  for (const [value, crashes, code, verdict] of [
    ['invented', false, 1, 'NOT linearizable'],
    [null, true, 1, 'unknown'],
    [null, false, 4, 'unknown'],
  ] as const) {
    const { port, asked } = await fakeRedis(t, (line) =>
      /^get /i.test(line) ? value : new Error('not leader'),
    );
    const { cluster, board } = fakeCluster({
      ...clusterView(),
      nodes: [{ ...reporting('n1', { voters: [n1] }), respPort: port }],
    });
    const { mock } = t.mock.method(LocalCluster, 'start', async () => cluster);
    const check = programInProcess(t).start(
      ...'check --faults none --seed 7 --clients 1'.split(' '),
    );
    atEnd(t, check.interrupt);
    await eventually(() => asked.length > 0);
    if (crashes) board.record(n1, exampleEvent('crashed'));
    const outcome = await check.interrupt();
    mock.restore();
    assert.ok(outcome.stdout.includes(`\nverdict: ${verdict}`), outcome.stdout + outcome.stderr);
    assert.match(outcome.stdout, /^seed 7: /m);
    assert.deepEqual([outcome.code, cluster.isClosed], [code, true]);
  }
});
