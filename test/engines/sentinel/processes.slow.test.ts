/**
 * Tests how the processes of the `sentinel` engine start and exit, and the CLI commands that start
 * them.
 */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { until } from '../../helpers/leto.ts';
import { holdPort } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { redisCli } from '../../helpers/tools.ts';
import { skip, start } from './engine.ts';

function processesIn(folder: string): string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readlinkSync(`/proc/${pid}/cwd`).startsWith(folder);
    } catch {
      return false;
    }
  });
}

test('a Sentinel cluster rejects unsupported calls, reports a node as dead after SHUTDOWN, and leaves no process or folder when closed', {
  skip,
}, async (t) => {
  const cluster = await start(t);
  await assert.rejects(cluster.snapshot('n1'), {
    code: 'LETO_BAD_OPTION',
    message: /support snapshot/,
  });
  await assert.rejects(cluster.node('n1').log(), {
    code: 'LETO_BAD_OPTION',
    message: /support .*log/,
  });
  assert.equal(processesIn(cluster.dataDir).length >= 7, true);
  await redisCli(cluster.node('n3').port, 'shutdown');
  await cluster.waitFor(({ nodes }) => nodes[2]?.state === 'dead');
  assert.match(cluster.node('n3').status().error ?? '', /the server has ended/);
  await cluster.pause('n2');
  await cluster.close();
  assert.deepEqual([processesIn(cluster.dataDir), existsSync(cluster.dataDir)], [[], false]);
});

function setEnvironment(t: TestContext, variables: NodeJS.ProcessEnv): void {
  const { env } = process;
  atEnd(t, () => Object.assign(process, { env }));
  process.env = { ...env, ...variables };
}

for (const engine of ['sentinel', 'raft'] as const) {
  test(`the ${engine} engine starts despite a broken loader in NODE_OPTIONS and an invalid locale`, {
    skip,
  }, async (t) => {
    setEnvironment(t, {
      NODE_OPTIONS: '--import no-such-loader',
      LETO_THREAD_OPTIONS: '--require ./package.json',
      LC_ALL: 'xx_YY.UTF-8',
    });
    const cluster = await start(t, { engine, nodes: 1, failover: 'fast' });
    assert.equal(await cluster.client().ping(), 'PONG');
    // Redis 7.0 starts even with an invalid locale, so also check that the locale was not passed to Redis or to the
    // helper process that runs it.
    const hasLocale = (pid: string) => readFileSync(`/proc/${pid}/environ`).includes('xx_YY');
    assert.deepEqual(processesIn(cluster.dataDir).filter(hasLocale), []);
  });
}

test('if the helper process that launches Redis crashes, the startup error includes the cause of the crash', {
  skip,
}, async (t) => {
  setEnvironment(t, { LETO_THREAD_OPTIONS: '--require ./missing.cjs' });
  await assert.rejects(start(t), { message: /has ended: .*Cannot find module '.\/missing.cjs'$/ });
});

test('if redis-server exits during startup, the error quotes the last line that redis-server printed', {
  skip,
}, async (t) => {
  const PATH = temporaryFolder(t);
  const script = '#!/bin/sh\n[ $1 = --version ] && echo v=7.2.0 && exit\necho no memory; exit 1';
  writeFileSync(join(PATH, 'redis-server'), script, { mode: 0o755 });
  setEnvironment(t, { PATH });
  await assert.rejects(start(t), { message: /exited with code 1 after: no memory$/ });
});

test('starting a Redis Sentinel cluster from the command line fails if the port is in use', {
  skip,
}, async (t) => {
  const program = Program.create(t);
  const port = String(await holdPort(t));
  const { code, stderr } = await program.run('up', '--engine', 'sentinel', '-n', '1', '-p', port);
  assert.match(`${code} ${stderr}`, /^[1-9] .*is in use by another program/);
});

test('Redis exits when the process that started it is killed, and a cluster left open does not keep that process alive', {
  skip,
}, async (t) => {
  const folder = temporaryFolder(t);
  const run = (rest: string) => {
    const code = `require('leto-cluster').startCluster({ engine: 'sentinel', nodes: 2 }).then(async (cluster) => { await cluster.pause('n2'); console.log('up'); ${rest} })`;
    const env = { ...process.env, TMPDIR: folder };
    return endWithTest(t, spawn(process.execPath, ['-e', code], { env }));
  };
  const killed = run('setInterval(() => {}, 1000);');
  await once(killed.stdout, 'data');
  assert.ok(processesIn(folder).length >= 5);
  killed.kill('SIGKILL');
  await until(() => processesIn(folder).length === 0);
  assert.deepEqual(await once(run(''), 'exit'), [0, null]);
  assert.deepEqual([processesIn(folder), readdirSync(folder)], [[], []]);
});

test('the linearizability checker reports a violation when an isolated Redis master loses writes', {
  skip,
}, async (t) => {
  const program = Program.create(t);
  const up = program.start('up', '--engine', 'sentinel', '--port', '0', '--headless');
  await once(up.stdout ?? up, 'data');
  const status = async () => JSON.parse((await program.run('status', '--json')).stdout) as Status;
  const checked = program.start('check', '--attach', '--faults', 'none', '--seconds', '600');
  const output = text(checked.stdout ?? Readable.from([]));
  const { leader, nodes } = await status();
  const port = nodes.find(({ id }) => id === leader)?.respPort ?? 0;
  await until(async () => Number(await redisCli(port, 'dbsize')) > 3);
  await program.run('isolate', 'leader');
  await until(async () => (await status()).leader !== leader);
  await program.run('heal');
  await until(async () => (await status()).ready);
  checked.kill('SIGINT');
  assert.match(await output, /verdict: NOT linearizable/);
  const own = await program.run('check', '--engine', 'sentinel', '--seconds', '1', '--json');
  assert.deepEqual(Object.keys(JSON.parse(own.stdout).faults), ['kill', 'pause', 'partition']);
  assert.equal((await program.run('down')).code, 0);
});
