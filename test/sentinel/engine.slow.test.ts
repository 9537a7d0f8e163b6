/** The engine `sentinel` on a real Redis, through the library. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readlinkSync } from 'node:fs';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, type TestContext, test } from 'node:test';
import { Redis } from 'ioredis';
import { type StartOptions, startCluster } from 'leto-cluster';
import type { Status } from '../../src/control/index.js';
import { connectTo, turn } from '../helpers/load.js';
import { holdPort } from '../helpers/ports.js';
import { Program } from '../helpers/program.js';
import { atEnd, endWithTest, temporaryFolder } from '../helpers/resources.js';
import { missing, redisCli } from '../helpers/tools.js';

const skip = missing('redis-server') || (!existsSync('/proc/self/cwd') && 'it needs /proc');

function start(t: TestContext, options: StartOptions = {}) {
  const electionTimeoutMs = [1000, 1600] as const;
  return endWithTest(t, startCluster({ engine: 'sentinel', electionTimeoutMs, ...options }));
}

function processesIn(folder: string): string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readlinkSync(`/proc/${pid}/cwd`).startsWith(folder);
    } catch {
      return false;
    }
  });
}

async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await holds())) await turn();
}

describe('the engine sentinel', { skip, concurrency: 2 }, () => {
  for (const [engine, expected] of [
    ['sentinel', { isAcknowledged: true, balance: '100' }],
    ['raft', { isAcknowledged: false, balance: '100' }],
  ] as const) {
    test(`on ${engine}, a write to an isolated leader is ${expected.isAcknowledged ? 'acknowledged and lost' : 'not acknowledged'}`, async (t) => {
      const cluster = await start(t, { engine });
      const old = await cluster.leader();
      const others = cluster.status().nodes.filter(({ id }) => id !== old.id);
      const valuesOfOthers = () =>
        Promise.all(others.map(({ respPort }) => redisCli(respPort ?? 0, 'get', 'balance')));
      await cluster.client().set('balance', 100);
      await until(async () => (await valuesOfOthers()).every((value) => value === '100'));
      const isAcknowledged = await cluster.during(cluster.isolate(old.id), async () => {
        const reply = await redisCli(old.port, 'set', 'balance', '250');
        await cluster.waitForLeader({ not: old });
        assert.deepEqual(await valuesOfOthers(), ['100', '100']);
        return reply === 'OK';
      });
      await cluster.waitForReady();
      const balance = await redisCli(old.port, 'get', 'balance');
      assert.deepEqual({ isAcknowledged, balance }, expected);
    });
  }

  test('a cut stops replication and the Sentinels in both directions, and no client', async (t) => {
    const cluster = await start(t);
    const [master, , cut] = cluster.status().nodes;
    const downAt = async (port = 0) => {
      const lists = ['replicas', 'sentinels'].map((kind) =>
        redisCli(port, 'sentinel', kind, 'mymaster'),
      );
      const flags = [...(await Promise.all(lists)), await redisCli(port, 'sentinel', 'masters')];
      return flags.join('\n').match(/^s_down,/gm)?.length ?? 0;
    };
    await cluster.isolate('n3');
    const client = connectTo(t, master?.respPort ?? 0);
    await client.set('a', 'new');
    assert.equal(await client.wait(1, 0), 1);
    // n3 loses two servers and two Sentinels, and n1 loses one of each.
    await until(async () => (await downAt(cut?.sentinelPort)) === 4);
    await until(async () => (await downAt(master?.sentinelPort)) === 2);
    // A new connection of the replica is cut as well.
    await redisCli(cut?.respPort ?? 0, 'client', 'kill', 'type', 'master');
    const attempts = async () =>
      (await cluster.ask({ type: 'lines', node: 'n3' })).lines.filter((line) =>
        /replied to PING/.test(line),
      );
    await until(async () => (await attempts()).length > 1);
    assert.equal(await client.wait(2, 300), 1);
    assert.equal(await redisCli(cut?.respPort ?? 0, 'exists', 'a'), '0');
    await assert.rejects(cluster.transfer('n3'), { message: /n3 reaches no majority/ });
    await cluster.heal();
    await until(async () => (await redisCli(cut?.respPort ?? 0, 'get', 'a')) === 'new');
  });

  test('clients follow a kill, a pause and a transfer, and the data survives a kill of all', async (t) => {
    const cluster = await start(t, { masterName: 'orders' });
    const own = endWithTest(t, new Redis({ name: 'orders', sentinels: cluster.sentinels }));
    own.on('error', () => {});
    const client = cluster.client();
    const write = async (value: string) => {
      await client.set('step', value);
      assert.equal((await client.wait(1, 0)) > 0, true);
    };
    await write('first');
    const first = await cluster.leader();
    await first.kill();
    await assert.rejects(first.kill(), { message: 'n1 is already dead' });
    const second = await cluster.waitForLeader({ not: first });
    assert.ok(second.status().term > first.status().term);
    await write('second');
    assert.equal(await own.get('step'), 'second');
    await first.restart();
    await cluster.waitForReady();
    await cluster.during(second.pause(), () => cluster.waitForLeader({ not: second }));
    await cluster.waitForReady();
    await cluster.transfer(second.id);
    assert.deepEqual(
      cluster
        .status()
        .nodes.filter(({ role }) => role === 'leader')
        .map(({ id }) => id),
      [second.id],
    );
    await cluster.waitForReady();
    await write('last');
    await cluster.kill('all');
    await cluster.restart('all');
    await cluster.waitForReady();
    assert.equal(await client.get('step'), 'last');
    const { pairs } = await cluster.ask({ type: 'keys', node: second.id, prefix: 's', max: 5 });
    assert.deepEqual(pairs, [{ key: 'step', value: 'last' }]);
    assert.ok(cluster.view().events.some((event) => /has promoted n\d to master/.test(event.text)));
  });

  test('the rest is refused by name, a shutdown shows, and closing leaves nothing', async (t) => {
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

  test('a port in use is an error that leaves nothing', async (t) => {
    const program = Program.create(t);
    const port = String(await holdPort(t));
    const { code, stderr } = await program.run('up', '--engine', 'sentinel', '-n', '1', '-p', port);
    assert.match(`${code} ${stderr}`, /^[1-9] .*is in use by another program/);
  });

  test('Redis ends with a process that is killed, and a forgotten cluster lets it exit', async (t) => {
    const folder = temporaryFolder(t);
    const run = (rest: string) => {
      const code = `require('leto-cluster').startCluster({ engine: 'sentinel', nodes: 2 }).then(async (cluster) => { await cluster.pause('n2'); console.log('up'); ${rest} })`;
      const child = spawn(process.execPath, ['-e', code], {
        env: { ...process.env, TMPDIR: folder },
      });
      atEnd(t, () => child.kill('SIGKILL'));
      return child;
    };
    const killed = run('setInterval(() => {}, 1000);');
    await once(killed.stdout, 'data');
    assert.ok(processesIn(folder).length >= 5);
    killed.kill('SIGKILL');
    await until(() => processesIn(folder).length === 0);
    assert.deepEqual(await once(run(''), 'exit'), [0, null]);
    assert.deepEqual([processesIn(folder), readdirSync(folder)], [[], []]);
  });

  test('check finds the writes that an isolated master loses', async (t) => {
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
});
