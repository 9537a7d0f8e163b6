/**
 * Tests that a copy either fails or warns about anything that it cannot read or verify, however the
 * server words its errors.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { missing } from '../../helpers/tools.ts';
import {
  copy,
  denying,
  openServer,
  type Rewrite,
  startProgram,
  startProxy,
  startRedis,
} from './servers.ts';

const skip = missing('redis-server');
const exact = /^copied 2$/;
const changed = /it changed while .* --allow-inexact .*; the target (was not changed|holds an inc)/;
const refused = (why: string) => new RegExp(`${why}.*; the target was not changed$`);
const library = "#!lua\tname=shop\nredis.register_function('one',function()end)";

interface Case {
  /**
   * `source` and `target` are commands to run on those servers before the copy. `meanwhile` runs on the source during
   * the copy.
   */
  readonly source?: string;
  readonly target?: string;
  readonly meanwhile?: string;
  readonly proxy?: Rewrite;
  readonly says: RegExp;
}

const otherDatabase = 'MOVE a 3';
const cases: Record<string, Case> = {
  'gives no warning when the source runs SAVE during the copy but no data changes': {
    meanwhile: 'SAVE',
    says: exact,
  },
  'fails after a concurrent write to the source even if SAVE follows the write': {
    meanwhile: 'SET a 2; SAVE',
    says: changed,
  },
  'fails after a concurrent write even after SAVE and CONFIG RESETSTAT': {
    meanwhile: 'SET a 2; SAVE; CONFIG RESETSTAT',
    says: changed,
  },
  'fails after a concurrent write when INFO commandstats is denied': {
    meanwhile: 'SET a 2',
    proxy: denying(/^INFO c/),
    says: changed,
  },
  'verifies a source that saves when COMMAND is denied': {
    meanwhile: 'SAVE',
    proxy: denying(/^COMMAND/),
    says: exact,
  },
  'verifies a source when INFO is denied': {
    proxy: denying(/^INFO/),
    says: exact,
  },
  'fails because the source may be a replica when INFO and HELLO are denied': {
    proxy: denying(/^(INFO|HELLO)/),
    says: refused('whether it is a replica'),
  },
  'succeeds when all optional commands are denied': {
    proxy: denying(/^(RAFT|HELLO|CONFIG|SELECT|FUNCTION|FT|HPTTL|PEXPIRETIME|TIME|MEMORY|COMMAND)/),
    says: exact,
  },
  'fails when a database with keys cannot be selected': {
    source: otherDatabase,
    proxy: denying(/^SELECT [^0]/),
    says: refused('"db3"'),
  },
  'fails when SELECT and INFO are denied': {
    source: otherDatabase,
    proxy: denying(/^(SELECT|INFO)/),
    says: refused('databases from 1 on'),
  },
  'fails when the source has functions but denies FUNCTION': {
    source: `FUNCTION LOAD ${library}`,
    proxy: denying(/^FUNCTION/),
    says: refused('functions'),
  },
  'fails when the source has hash field TTLs but denies HPTTL': {
    proxy: (line) =>
      line === 'INFO' ? ['ECHO', 'db0:keys=2,expires=0,subexpiry=1'] : denying(/^HPTTL/)(line),
    says: refused('TTLs of hash fields'),
  },
  'fails when SCAN is denied': { proxy: denying(/^SCAN/), says: refused('refused SCAN') },
  'fails when LLEN is denied': { proxy: denying(/^LLEN/), says: refused('refused LLEN') },
  'fails when SCAN hides some keys': {
    proxy: (line) => (line.startsWith('SCAN') ? [...line.split(' '), 'MATCH', 'a'] : null),
    says: refused('did not yield all'),
  },
  'fails when XRANGE returns only part of a stream': {
    source: 'DEL b; XADD b * f 1; XADD b * f 2',
    proxy: (line) => (line.startsWith('XRANGE') ? line.split(' ').with(-1, '1') : null),
    says: changed,
  },
  'skips an expired key without a warning': {
    source: 'DEBUG SET-ACTIVE-EXPIRE 0; SET c 1 PX 1; DEBUG SLEEP 0.01',
    says: exact,
  },
  'fails when a new run_id shows that the source restarted during the copy': {
    proxy: (line) => (line === 'INFO' ? ['ECHO', `run_id:${process.hrtime.bigint()}`] : null),
    says: refused('restarted'),
  },
  'fails when the ACL of the source denies a key': {
    source: 'ACL SETUSER default resetkeys ~a',
    says: refused('NOPERM'),
  },
  'fails when the ACL of the target denies a key': {
    target: 'ACL SETUSER default resetkeys ~a',
    says: refused('DEL of "b"'),
  },
  'fails when the ACL of the target denies a command': {
    target: 'ACL SETUSER default -rpush',
    says: refused('RPUSH of "b"'),
  },
  'fails when the data exceeds maxmemory on the target': {
    source: 'SETRANGE a 9000000 x',
    target: 'CONFIG SET maxmemory 8mb',
    says: refused('maxmemory'),
  },
};

for (const [name, { source, target, meanwhile, proxy, says }] of Object.entries(cases)) {
  test(`copying data between Redis servers ${name}`, { skip }, async (t) => {
    const [from, to] = [await startRedis(t, '--enable-debug-command', 'yes'), await startRedis(t)];
    const run = async ({ client }: typeof from, lines = 'PING') => {
      for (const [command = '', ...words] of lines.split('; ').map((line) => line.split(' ')))
        await client.call(command, ...words);
    };
    await run(from, 'SET a 1; RPUSH b 1');
    await Promise.all([run(from, source), run(to, target)]);
    let scans = 0;
    const port = await startProxy(t, from.port, async (line) => {
      if (line.startsWith('SCAN') && ++scans === 2) await run(from, meanwhile);
      return proxy?.(line) ?? null;
    });
    const outcome = await copy(t, port, to.port);
    assert.match(outcome, says);
    if (!outcome.includes('incomplete copy'))
      assert.equal(await to.client.dbsize(), outcome.startsWith('copied') ? '2' : '0');
  });
}

test('copying data from a replica succeeds only if it shows that it hears from its master', {
  skip,
}, async (t) => {
  const master = await startRedis(
    t,
    '--repl-diskless-sync',
    'no',
    '--repl-ping-replica-period',
    '1',
  );
  const [replica, to] = [await startRedis(t), await startRedis(t)];
  const deadPort = await reservePorts(1);
  await master.client.set('a', 1);
  await replica.client.replicaof('127.0.0.1', deadPort);
  assert.match(await copy(t, replica.port, to.port), refused('master is down'));
  await replica.client.replicaof('127.0.0.1', master.port);
  await until(async () => (await replica.client.info()).includes('master_link_status:up'));
  assert.match(await copy(t, replica.port, to.port), /^copied 1$/);
  const silent = await startProxy(t, replica.port, denying(/^(INFO|ROLE)/));
  assert.match(await copy(t, silent, to.port), refused('whether it is up to date'));
  const breaking = await startProxy(t, replica.port, async (line) => {
    if (line.startsWith('SCAN')) await replica.client.replicaof('127.0.0.1', deadPort);
    return null;
  });
  assert.match(await copy(t, breaking, to.port), refused('master is down'));
});

test('copying data from a Redis Cluster node is refused, even if that node denies INFO and HELLO', {
  skip,
}, async (t) => {
  const busPort = `${await reservePorts(1)}`;
  const shard = await startRedis(t, '--cluster-enabled', 'yes', '--cluster-port', busPort);
  const port = await startProxy(t, shard.port, denying(/^(INFO|HELLO)/));
  await assert.rejects(openServer(t, port), /node of a Redis Cluster/);
});

test('copying data from a leto follower never yields stale data, even if the cluster is configured to allow stale reads', {
  skip,
}, async (t) => {
  const { succeeds, cluster, secondPort } = await startProgram(t, '--reads', 'local');
  const to = await startRedis(t);
  await succeeds('transfer', 'n1');
  await cluster.client.mset('a', 1, 'b', 1);
  assert.match(await copy(t, secondPort, to.port), exact);
  await succeeds('isolate', 'n2');
  await cluster.client.set('c', 1);
  assert.match(await copy(t, secondPort, to.port), /^copied 3$|the target was not changed$/);
});

test('an import of many small keys that exceed --max-memory is rejected before anything is written', {
  skip,
}, async (t) => {
  const { cluster } = await startProgram(t, '-n', '1', '--max-memory', '1mb');
  const from = await startRedis(t, '--enable-debug-command', 'yes');
  await from.client.call('debug', 'populate', 7400);
  assert.equal(await copy(t, from.port, cluster.port), 'copied 7400');
  await from.client.call('debug', 'populate', 7700);
  assert.match(await copy(t, from.port, cluster.port), refused('--max-memory'));
});
