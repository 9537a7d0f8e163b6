/**
 * Runs `leto-cluster check` as a child process, both on a cluster that it starts itself and on one that is already
 * running.
 */

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { judge } from '../../../src/core/linearizability/index.ts';
import { runLongEnough } from '../../helpers/long-enough.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { readHistory } from '../../programs/check/read-history.ts';

const program = Program.create(fileScope());

const bounds = { configurationsMax: 2_000_000, isOverdue: () => false };

test('check reports a linearizable history while nodes are killed under load', async () => {
  const file = join(program.home, 'history.jsonl');
  const load = ['--seed', '11', '--probe', '--transport', 'tcp'];
  const flags = [...load, '--faults', 'kill', '--history', file, '--json'];
  const check = async (seconds: number) => {
    const { code, stdout, stderr } = await program.run(
      'check',
      '--seconds',
      `${seconds}`,
      ...flags,
    );
    assert.equal(code, 0, stderr + stdout);
    const report = JSON.parse(stdout);
    assert.equal(report.verdict, 'linearizable');
    return report;
  };
  const report = await runLongEnough(
    4,
    check,
    (it) => it.faults.kill >= 1 && it.operations.ok > 100,
  );
  assert.equal(report.seed, 11);
  assert.ok(report.longestMsWithoutWrite > 0);
  assert.ok(report.longestGapMsWithoutMajority <= report.longestMsWithoutWrite);
  const { ok, failed, unknown } = report.operations;
  const history = readHistory(await readFile(file, 'utf8'));
  assert.equal(history.length, ok + failed + unknown);
  assert.equal(judge(history, bounds).type, 'linearizable');
});

test("`check --reads local` reports that reads from a node's local state are not linearizable", async () => {
  const flags = ['--faults', 'none', '--reads', 'local', '--probe'];
  const check = (seconds: number) => program.run('check', '--seconds', `${seconds}`, ...flags);
  const { code, stdout } = await runLongEnough(3, check, (it) => it.code !== 0);
  assert.equal(code, 1, stdout);
  assert.match(stdout, / ms\n {2}a majority existed throughout\n/);
  assert.match(stdout, /\nverdict: NOT linearizable\n$/);
  assert.match(stdout, /no order of these operations explains their answers.*:\n {2}\d+\.\d+ to /);
});

test('the load of `check` follows --seconds, --clients, --keys, --seed and --probe', async () => {
  const file = join(program.home, 'load.jsonl');
  const loadWith = async (flags: string, seconds = 1) => {
    const words = `check --faults none --seconds ${seconds} --clients 1 --keys 9 --json ${flags}`;
    const { stdout } = await program.run(...words.split(' '), '--history', file);
    assert.equal(JSON.parse(stdout).seconds, seconds);
    return readHistory(await readFile(file, 'utf8'));
  };
  type History = Awaited<ReturnType<typeof loadWith>>;
  const firstChoice = ([first]: History) => `${first?.op} ${first?.key}`;
  const firstWrite = (history: History) => history.findIndex(({ op, ok }) => ok && op !== 'get');

  const plain = await loadWith('-n 1 --seed 5');
  assert.equal(new Set(plain.map(({ key }) => key.split('.')[0])).size, 9);
  assert.ok(plain.every(({ startNs }, at) => startNs >= (plain[at - 1]?.endNs ?? 0)));
  assert.equal(firstChoice(await loadWith('-n 1 --seed 5')), firstChoice(plain));

  const probed = await runLongEnough(
    1,
    (seconds) => loadWith('-n 2 --seed 6 --probe', seconds),
    (history) => firstWrite(history) >= 0,
  );
  assert.notEqual(firstChoice(probed), firstChoice(plain));
  const [write, next] = probed.slice(firstWrite(probed));
  assert.deepEqual([next?.op, next?.key], ['get', write?.key]);
  assert.notEqual(next?.process, write?.process);
});

test('check --attach tests a running cluster, and leaves all nodes running afterwards', async () => {
  const port = String(await reservePorts(3));
  assert.equal((await program.run('up', '-d', '--port', port)).code, 0);
  const flags = ['--seconds', '3', '--faults', 'kill,pause', '--clients', '3'];
  const { code, stdout, stderr } = await program.run('check', '--attach', ...flags);
  assert.equal(code, 0, stderr + stdout);
  assert.match(stdout, /\nverdict: linearizable\n$/);
  const status = JSON.parse((await program.run('status', '--json')).stdout) as Status;
  assert.deepEqual(
    status.nodes.map(({ state }) => state),
    ['running', 'running', 'running'],
  );
  assert.equal((await program.run('down')).code, 0);
});

const usageErrors: readonly (readonly [args: string[], code: number, says: RegExp])[] = [
  [['--faults', 'flood'], 2, /some of kill,stop,pause/],
  [['--clients', '0'], 2, /whole number from 1 to 100/],
  [['--seconds', 'long'], 2, /must be a number/],
  [['--attach', '--reads', 'local'], 2, /--reads does not go with --attach/],
  [['--attach'], 3, /no cluster named default is running/],
];

for (const [args, expected, says] of usageErrors) {
  test(`"leto-cluster check ${args.join(' ')}" exits with code ${expected} and a one-line error`, async () => {
    const { code, stdout, stderr } = await program.run('check', ...args);
    assert.equal(code, expected, stderr);
    assert.match(stderr, says);
    assert.match(stderr, /^leto-cluster: .*\n$/);
    assert.equal(stdout, '');
  });
}
