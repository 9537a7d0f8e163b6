/** How the keeper configures, reads and controls Redis servers and their Sentinels, which are all fakes here. */

import assert from 'node:assert/strict';
import childProcess from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { type TestContext, test } from 'node:test';
import timers, { setImmediate as nextTurn } from 'node:timers/promises';
import { type NodeId, nodeId } from '../../../src/core/control/index.ts';
import { Board } from '../../../src/engines/cluster/index.ts';
import { sentinelConfig, sentinelIdOf } from '../../../src/engines/keeper/config-files.ts';
import { Keeper } from '../../../src/engines/keeper/keeper.ts';
import { scanKeys } from '../../../src/engines/keeper/key-search.ts';
import { describeLogLine } from '../../../src/engines/keeper/log-events.ts';
import { RelayedNetwork } from '../../../src/engines/keeper/network.ts';
import type { RedisHost } from '../../../src/engines/keeper/redis-host.ts';
import { RedisRoles } from '../../../src/engines/keeper/roles.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { shortPause } from '../../helpers/load.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import {
  cutLink,
  eventually,
  fakeRedis,
  n1,
  n2,
  n3,
  n4,
  replaceBuiltIn,
  replyOf,
  stub,
} from '../cluster/fakes.ts';

const member = (id: NodeId, port: number) => ({
  id,
  port,
  sentinelPort: 10 * port,
  downAfterMs: 300,
  askPeriodMs: 600,
});
const members = [member(n1, 1), member(n2, 2), member(n3, 3), member(n4, 4)] as const;
const plan = {
  program: 'redis-server',
  masterName: 'main',
  notifyKeyspaceEvents: 'Ex',
  flush: true,
  keepConnections: false,
  nodes: members,
};

test("a Sentinel's config names the master, a majority as the quorum, all replicas and the other Sentinels", () => {
  const [, own] = members;
  const lines = sentinelConfig(own, members, plan).filter((line) =>
    /announce-port|monitor|down-after|known/.test(line),
  );
  assert.deepEqual(lines, [
    'sentinel announce-port 20',
    'sentinel monitor main 127.0.0.1 1 3',
    'sentinel down-after-milliseconds main 300',
    ...[2, 3, 4].map((port) => `sentinel known-replica main 127.0.0.1 ${port}`),
    ...[1, 3, 4].map(
      (n) => `sentinel known-sentinel main 127.0.0.1 ${n}0 ${sentinelIdOf(nodeId(`n${n}`))}`,
    ),
  ]);
  assert.ok(
    sentinelConfig(own, members.slice(0, 3), plan).includes('sentinel monitor main 127.0.0.1 1 2'),
  );
});

test('a master leads once a Sentinel names it, and a replica follows only while its link is up', () => {
  const roles = new RedisRoles(() => members);
  const read = (id: NodeId, masterPort: number | null, isLinkUp = false) =>
    roles.updateServer(id, { masterPort, isLinkUp, offset: 0, keys: 0 });
  const seen = () =>
    [n1, n2]
      .map((id) => roles.reportOf(id))
      .map((one) => `${one?.role} ${one?.term} ${one?.leader}`);
  read(n1, null);
  read(n2, 1);
  roles.updateSentinel({ port: 2, epoch: 9 });
  assert.deepEqual(seen(), ['candidate 1 null', 'follower 1 null']);
  for (const epoch of [4, 3]) roles.updateSentinel({ port: 1, epoch });
  read(n2, 1, true);
  assert.deepEqual(seen(), ['leader 4 n1', 'follower 4 n1']);
  read(n2, null);
  read(n1, 2);
  assert.deepEqual(seen(), ['follower 4 null', 'candidate 4 null']);
});

test("the lines of a failover in Sentinel's log are explained with the names of the nodes", () => {
  const master = 'main 127.0.0.1 1';
  const replica = `slave 127.0.0.1:2 127.0.0.1 2 @ ${master}`;
  const explain = (line: string) => describeLogLine(n3, `7:X # ${line}`, (port) => `n${port}`);
  for (const [event, subject, sentence] of [
    ['+sdown', `master ${master}`, 'gets no reply from the master n1'],
    ['-sdown', `master ${master}`, 'hears the master n1 again'],
    ['+odown', `master ${master}`, 'has a quorum that n1 is down'],
    ['+promoted-slave', replica, 'has promoted n2 to master'],
    ['+switch-master', `${master} 127.0.0.1 2`, 'now sends clients to n2'],
    ['+convert-to-slave', replica, 'makes the old master n2 a replica of n1'],
  ])
    assert.deepEqual(explain(`${event} ${subject}`), {
      kind: event,
      message: `n3's Sentinel ${sentence} (${event})`,
      ...(event === '+sdown' && { master: 'n1' }),
    });
  assert.equal(explain(`+sdown ${replica}`), null);
});

test('a search lists the first keys of all pages in order, and takes its prefix literally', async () => {
  const replies: Record<string, unknown> = {
    'SCAN 0 MATCH \\** COUNT 1000': ['7', ['d', 'b']],
    'SCAN 7 MATCH \\** COUNT 1000': ['0', ['b', 'c', 'a']],
    'TYPE a': 'list',
    'TYPE b': 'none',
    'TYPE c': 'string',
    'GETRANGE c 0 64': 'text',
  };
  const ask = async (_: string, commands: string[][]) =>
    commands.map((words) => replyOf(replies[words.join(' ')]));
  const host = stub<RedisHost>({ id: n1, state: 'running', ask });
  assert.deepEqual(await scanKeys(host, '*', 3), {
    pairs: [
      { key: 'a', value: '(list)' },
      { key: 'c', value: 'text' },
    ],
    count: 4,
  });
  await assert.rejects(scanKeys(host, 'other', 3), /n1 is busy/);
  host.state = 'paused';
  await assert.rejects(scanKeys(host, '*', 3), /n1 is paused/);
});

/** Three Redis servers and their Sentinels. Each is a port of this process, and `log` lists what was done to them. */
class FakeServers {
  readonly log: string[] = [];
  readonly ports = new Map<string, number>();
  readonly children = new Map<string, EventEmitter & { stdout: PassThrough }>();
  isLocked = false;
  /** The masters that the next failovers end with, whichever Sentinel is asked. */
  readonly nextMasters: NodeId[] = [];
  #master = n1;
  #epoch = 1;

  spawn(name: string) {
    const child = Object.assign(new EventEmitter(), {
      stdout: new PassThrough(),
      stderr: new PassThrough(),
    });
    const kill = (signal: string) => {
      this.log.push(`${name} ${signal}`);
      if (signal === 'SIGKILL') child.emit('close', null, signal);
    };
    this.log.push(`${name} starts`);
    this.children.set(name, child);
    return Object.assign(child, { kill });
  }

  answer(id: NodeId, line: string): unknown {
    const port = this.ports.get(`${this.#master} server`);
    const replica = `role:slave master_port:${port} master_link_status:up slave_repl_offset:40`;
    const info = `${id === this.#master ? 'role:master' : replica} master_repl_offset:50 db0:keys=2 db10:keys=30 `;
    if (/^(ACL|CONFIG SET|SENTINEL FAILOVER)/.test(line)) this.log.push(`${id} ${line}`);
    if (line === 'SENTINEL FAILOVER main')
      [this.#master, this.#epoch] = [this.nextMasters.shift() ?? id, this.#epoch + 1];
    if (line.startsWith('ACL') && this.isLocked) return new Error('NOPERM');
    const replies: Record<string, unknown> = {
      'INFO replication keyspace': info.replaceAll(' ', '\r\n'),
      'SENTINEL GET-MASTER-ADDR-BY-NAME main': ['127.0.0.1', `${port}`],
      'SENTINEL MASTER main': { 'config-epoch': `${this.#epoch}` },
      'SENTINEL REPLICAS main': [
        {
          port: `${this.ports.get(`${id} server`)}`,
          'slave-priority': '1',
          flags: id === this.#master ? 'master' : 'slave',
          'master-link-status': 'ok',
        },
      ],
    };
    return replies[line] ?? 'OK';
  }
}

async function startKeeper(t: TestContext) {
  const redis = new FakeServers();
  const before = process.cwd();
  process.chdir(temporaryFolder(t));
  atEnd(t, () => process.chdir(before));
  const partIn = (text: string) => (text.includes('sentinel') ? 'sentinel' : 'server');
  replaceBuiltIn(
    t,
    childProcess,
    'spawn',
    (_: string, [, flag = '']: string[], { cwd }: { cwd: string }) =>
      redis.spawn(`${cwd} ${partIn(flag)}`),
  );
  // Polls come at once, and time limits never.
  replaceBuiltIn(t, timers, 'setTimeout', (ms: number) =>
    ms < 1000 ? shortPause() : new Promise(() => {}),
  );
  t.mock.method(
    RelayedNetwork.prototype,
    'open',
    async (id: NodeId, wanted: number, path: string) => {
      const port = wanted || (await fakeRedis(t, (line) => redis.answer(id, line))).port;
      redis.ports.set(`${id} ${partIn(path)}`, port);
      return { port, server: { close() {} } };
    },
  );
  const board = new Board(clusterView());
  const keeper = new Keeper((news) => {
    if (news.type === 'node') board.publish(news);
    if (news.type === 'event') board.record(news.id, news.event);
  });
  await keeper
    .carryOut({ type: 'start', plan: { ...plan, nodes: [n1, n2, n3].map((id) => member(id, 0)) } })
    .finally(() => atEnd(t, () => keeper.carryOut({ type: 'close' })));
  const standings = () =>
    board.view.nodes.map(({ report: one }) =>
      [one?.role, one?.term, one?.lastLogIndex, one?.keys].join(' '),
    );
  return { redis, board, keeper, standings, starts: redis.log.splice(0) };
}

test('the keeper starts the master, its replicas and then the Sentinels, and reports what they say', async (t) => {
  const { redis, board, standings, starts } = await startKeeper(t);
  assert.deepEqual(
    starts,
    ['server', 'sentinel'].flatMap((part) => [n1, n2, n3].map((id) => `${id} ${part} starts`)),
  );
  assert.deepEqual(standings(), ['leader 1 50 32', 'follower 1 40 32', 'follower 1 40 32']);
  assert.deepEqual(
    board.view.nodes.flatMap((node) => [node.respPort, node.sentinelPort]),
    [...redis.ports.values()],
  );
  const [master, own] = [redis.ports.get('n1 server'), redis.ports.get('n2 server')];
  const config = (id: string) => readFileSync(join(id, 'server.conf'), 'utf8');
  assert.doesNotMatch(config(n1), /replicaof/);
  for (const line of [
    `replicaof 127.0.0.1 ${master}`,
    `replica-announce-port ${own}`,
    'appendonly yes',
    'appendfsync always',
    'notify-keyspace-events "Ex"',
  ])
    assert.ok(config(n2).includes(`\n${line}\n`), line);
  redis.children.get('n2 sentinel')?.stdout.write(`# +odown master main 127.0.0.1 ${master}\n`);
  await eventually(() => board.view.events.at(-1)?.text.includes('a quorum that n1 is down'));
});

test('a server and its Sentinel are paused, killed and restarted together, and one does not outlive the other', async (t) => {
  const { redis, board, keeper } = await startKeeper(t);
  for (const [type, effect, state, event] of [
    ['pause', 'SIGSTOP', 'paused', 'paused'],
    ['resume', 'SIGCONT', 'running', 'resumed'],
    ['kill', 'SIGKILL', 'dead', 'killed'],
    ['restart', 'starts', 'running', 'restarted'],
  ] as const) {
    await keeper.carryOut({ type, id: n2 });
    await assert.rejects(keeper.carryOut({ type, id: n2 }), { code: 'LETO_NODE_STATE' });
    assert.deepEqual(redis.log.splice(0), [`n2 server ${effect}`, `n2 sentinel ${effect}`]);
    assert.deepEqual([board.node(n2)?.state, board.view.events.at(-1)?.event], [state, event]);
  }
  redis.children.get('n3 server')?.stdout.write('bye\n\n');
  await nextTurn();
  redis.children.get('n3 server')?.emit('close', 1, null);
  await eventually(() => board.node(n3)?.state === 'dead');
  assert.equal(board.node(n3)?.error, 'the server has ended: it exited with code 1 after: bye');
  assert.ok(redis.log.includes('n3 sentinel SIGKILL'));
});

test('a transfer prefers its target only for one failover, and needs a target that reaches a majority', async (t) => {
  const { redis, keeper, standings } = await startKeeper(t);
  const transfer = (id: NodeId) => keeper.carryOut({ type: 'transfer', id });
  await transfer(n1);
  await transfer(n2);
  assert.match(standings().join(), /^follower .*,leader 2 50 32,follower/);
  await keeper.carryOut({ type: 'refresh', id: n2 });
  assert.deepEqual(redis.log, [
    'n2 CONFIG SET replica-priority 1',
    'n2 SENTINEL FAILOVER main',
    'n2 CONFIG SET replica-priority 100',
  ]);
  await keeper.carryOut({ type: 'kill', id: n3 });
  await assert.rejects(transfer(n3), /n3 is dead/);
  await keeper.carryOut({ type: 'links', links: [cutLink(n1, n2)] });
  await assert.rejects(transfer(n1), /n1 reaches no majority/);
});

test('a transfer asks for another failover if Sentinel gives up, or promotes the wrong replica', async (t) => {
  const { redis, keeper, standings } = await startKeeper(t);
  redis.nextMasters.push(n1, n3);
  await keeper.carryOut({ type: 'transfer', id: n2 });
  assert.match(standings().join(), /^follower .*,leader 4 50 32,follower/);
});

test('a server is restarted without the rules of its default user only if it refuses to drop them', async (t) => {
  const { redis, keeper } = await startKeeper(t);
  const file = join(n1, 'server.conf');
  writeFileSync(file, 'user default off\nuser app on\nrequirepass x\n');
  for (const isLocked of [false, true]) {
    redis.isLocked = isLocked;
    await keeper.carryOut({ type: 'restoreDefaultUser', id: n1 });
    assert.match(redis.log[0] ?? '', /^n1 ACL SETUSER default on nopass/);
    assert.equal(redis.log.includes('n1 server starts'), isLocked);
  }
  assert.equal(readFileSync(file, 'utf8'), 'user app on\n');
});

test('a cut link silences the replica and the Sentinel of a node but no client, and healing it hangs up on them', async (t) => {
  const path =
    process.platform === 'win32' ? `\\\\.\\pipe\\${randomUUID()}` : join(temporaryFolder(t), 's');
  const echo = createServer((socket) => socket.on('error', () => {}).pipe(socket));
  await once(endWithTest(t, echo).listen(path), 'listening');
  const network = new RelayedNetwork(() => members);
  const { server, port } = await network.open(n1, 0, path);
  endWithTest(t, server);
  const say = (socket: Socket, line: string) => {
    socket.write(encodeRequest(line.split(' ')));
    return new Promise((resolve) =>
      socket.once('data', () => resolve('echo')).once('close', () => resolve('closed')),
    );
  };
  const greetings = [
    'REPLCONF listening-port 2',
    `CLIENT SETNAME sentinel-${sentinelIdOf(n2).slice(0, 8)}-cmd`,
    'REPLCONF listening-port 3',
    'PING',
  ];
  const sockets = greetings.map(() =>
    endWithTest(t, connect(port, '127.0.0.1')).on('error', () => {}),
  );
  await Promise.all(sockets.map((socket, at) => say(socket, greetings[at] ?? '')));
  network.setLinks([cutLink(n2, n1)]);
  const answers = sockets.map((socket) => say(socket, 'PING'));
  await answers.at(-1);
  network.setLinks([]);
  assert.deepEqual(await Promise.all(answers), ['closed', 'closed', 'echo', 'echo']);
});
