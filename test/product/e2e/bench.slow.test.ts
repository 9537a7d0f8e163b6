/** Runs `leto-cluster bench` as a child process. */

import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Address } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { benchText } from '../../../src/programs/cli/cluster/measure/bench-report.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';

const program = Program.create(fileScope());

test('bench reports throughput, failover time, memory and startup time, and compares throughput with a server given by --against', async (t) => {
  const other = await endWithTest(
    t,
    LocalCluster.start({ name: 'bench-other', port: 0, nodes: 1 }),
  );
  await other.waitForReady();
  const file = join(temporaryFolder(t), 'figures.jsonl');
  const { code, stdout, stderr } = await program.run(
    ...['bench', '--seconds', '0.1', '--rounds', '1', '--json', '--save', file],
    ...['--against', `127.0.0.1:${other.status().nodes[0]?.respPort}`],
  );
  assert.equal(code, 0, stderr);
  assert.equal(await readFile(file, 'utf8'), stdout);
  using connection = await ClientConnection.open(other.addresses()[0] as Address, 60_000);
  assert.deepEqual(await connection.ask(['KEYS', '*']), { type: 'array', items: [] });
  const report = JSON.parse(stdout);
  for (const throughput of [report.throughput, report.against]) {
    assert.equal(throughput.length, 16);
    for (const { op, clients, pipeline, valueBytes } of throughput) {
      assert.ok(['set', 'get'].includes(op) && [64, 1024].includes(valueBytes));
      assert.ok(clients >= 1 && pipeline >= 1);
    }
    // Require only one nonzero result. In such a short run, an election may fail every request of a single measurement.
    assert.ok(throughput.some(({ opsPerSecond }: { opsPerSecond: number }) => opsPerSecond > 0));
  }
  assert.equal(report.failover.kills, 10);
  assert.ok(report.failover.p50Ms > 0);
  assert.ok(report.failover.maxMs >= report.failover.p50Ms);
  assert.ok(report.memory.idleBytes > 0);
  assert.ok(report.firstWriteMs > 0);
  const lines = benchText(report, report).split('\n');
  const titles =
    'OP CLIENTS PIPELINE BYTES OPS/S P50 MS P99 MS THEIR OPS/S OURS/THEIRS BEFORE NOW/BEFORE';
  assert.equal(lines[1]?.replaceAll(/ +/g, ' '), titles);
  assert.match(lines[2] ?? '', /^SET +1 +1 +64 +\d+ /);
  assert.match(lines.join('\n'), /^SET +\d+ +\d+ +64 +\d+ .* \d+ +\d+\.\d\d +\d+ +1\.00$/m);
  assert.match(lines.join('\n'), /\nfailover: median \d+ ms, maximum \d+ ms of 10 kills\n/);
});

test('`bench --save` fails before measuring if the results file is unwritable or would overwrite an unrelated file', async (t) => {
  const folder = temporaryFolder(t);
  const unwritable = await program.run('bench', '--save', folder);
  assert.deepEqual([unwritable.code, unwritable.stdout], [1, '']);
  assert.match(unwritable.stderr, /can't write the figures to .* choose another --save\n$/);
  const foreign = join(folder, 'notes.txt');
  await writeFile(foreign, 'my notes\n');
  const { code, stderr } = await program.run('bench', '--save', foreign);
  assert.equal(code, 1);
  assert.match(stderr, /holds something else .* choose another --save\n$/);
  assert.equal(await readFile(foreign, 'utf8'), 'my notes\n');
});

test('bench exits with code 2 when --seconds is out of range', async () => {
  const { code, stderr } = await program.run('bench', '--seconds', '0');
  assert.equal(code, 2);
  assert.match(stderr, /^leto-cluster: .*a number from 0\.1 to 60, in seconds\.\n$/);
});
