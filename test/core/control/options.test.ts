import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterOptions, planCluster } from '../../../src/core/control/index.ts';

const mebibyte = 1024 ** 2;

test('a cluster defaults to three nodes, port 5379 and linearizable reads', () => {
  assert.deepEqual(planCluster({}), {
    preset: null,
    name: 'default',
    isSizeGiven: false,
    engine: 'raft',
    masterName: null,
    notifyKeyspaceEvents: '',
    ids: ['n1', 'n2', 'n3'],
    port: 5379,
    raftPort: 0,
    httpPort: null,
    primaryPort: null,
    keepConnections: false,
    transport: 'message-port',
    dataDir: null,
    flush: false,
    follower: 'error',
    reads: 'linearizable',
    electionTimeoutMsMin: 300,
    electionTimeoutMsMax: 600,
    heartbeatIntervalMs: 50,
    fastFailover: false,
    preVote: true,
    checkQuorum: true,
    oneEntryPerMessage: false,
    logTail: true,
    trustClocks: false,
    firstLeader: true,
    fixedSeeds: false,
    maxMemoryBytes: 512 * mebibyte,
    speed: 1,
    password: null,
    asksForNoPassword: false,
    tls: null,
    hideValues: false,
    record: null,
  });
});

test('cluster options passed to planCluster override the defaults', () => {
  const plan = planCluster({
    name: 'My_cluster-2',
    nodes: 5,
    port: 7000,
    raftPort: 8000,
    httpPort: 9000,
    primaryPort: 6379,
    transport: 'tcp',
    dataDir: '/data',
    follower: 'proxy',
    reads: 'lease',
    electionTimeoutMs: [100, 200],
    heartbeatMs: 20,
    failover: 'fast',
    preVote: false,
    checkQuorum: false,
    maxMemoryBytes: mebibyte,
    speed: 0.1,
    password: 'sesame',
    hideValues: true,
    record: 'run.jsonl',
  });
  assert.deepEqual(plan, {
    preset: null,
    keepConnections: false,
    name: 'My_cluster-2',
    isSizeGiven: true,
    engine: 'raft',
    masterName: null,
    notifyKeyspaceEvents: '',
    ids: ['n1', 'n2', 'n3', 'n4', 'n5'],
    port: 7000,
    raftPort: 8000,
    httpPort: 9000,
    primaryPort: 6379,
    transport: 'tcp',
    dataDir: '/data',
    flush: true,
    follower: 'proxy',
    reads: 'lease',
    electionTimeoutMsMin: 100,
    electionTimeoutMsMax: 200,
    heartbeatIntervalMs: 20,
    fastFailover: true,
    preVote: false,
    checkQuorum: false,
    oneEntryPerMessage: false,
    logTail: true,
    trustClocks: false,
    firstLeader: true,
    fixedSeeds: false,
    maxMemoryBytes: mebibyte,
    speed: 0.1,
    password: 'sesame',
    asksForNoPassword: false,
    tls: null,
    hideValues: true,
    record: 'run.jsonl',
  });
});

test('a cluster option set to undefined gets its default value', () => {
  const options = { nodes: undefined, port: undefined, dataDir: undefined };
  assert.deepEqual(planCluster(options as unknown as ClusterOptions), planCluster({}));
});

test('the preset managed-redis stands for five options on both engines, and a given option overrides it', () => {
  const preset = 'managed-redis';
  const spelledOut = {
    primaryPort: 0,
    keepConnections: true,
    follower: 'readonly',
    electionTimeoutMs: [1000, 2000],
    failover: 'fast',
  } as const;
  const overrides = [
    {},
    { engine: 'sentinel' },
    { keepConnections: false, follower: 'proxy' },
  ] as const;
  for (const given of overrides)
    assert.deepEqual(planCluster({ preset, ...given }), {
      ...planCluster({ ...spelledOut, ...given }),
      preset,
    });
  assert.throws(() => planCluster({ preset: 'managed' as never }), /must be one of managed-redis/);
});

test('keepConnections needs a primary port, and makes readonly the default of follower', () => {
  const options = { keepConnections: true, primaryPort: 0 };
  assert.equal(planCluster(options).follower, 'readonly');
  assert.equal(planCluster({ ...options, follower: 'error' }).follower, 'error');
  assert.throws(() => planCluster({ keepConnections: true }), /add --primary-port/);
});

test('with the TCP transport, the Raft port defaults to the Redis port plus 10,000, or to 0 for Redis port 0', () => {
  assert.equal(planCluster({ transport: 'tcp' }).raftPort, 15379);
  assert.equal(planCluster({ transport: 'tcp', port: 0 }).raftPort, 0);
  assert.equal(planCluster({ transport: 'tcp', raftPort: 0 }).raftPort, 0);
  assert.equal(planCluster({ raftPort: 8000 }).raftPort, 0, 'none without tcp');
});

const bounds: readonly ClusterOptions[] = [
  { nodes: 1 },
  { nodes: 9 },
  { port: 0 },
  { port: 1 },
  { port: 65533 },
  { port: 65535, nodes: 1 },
  { transport: 'tcp', port: 55533 },
  { transport: 'tcp', port: 7000, raftPort: 7003 },
  { transport: 'tcp', port: 7003, raftPort: 7000 },
  { httpPort: 0 },
  { httpPort: 65533 },
  { port: 7000, httpPort: 7003 },
  { port: 7003, httpPort: 7000 },
  { port: 0, httpPort: 7000 },
  { heartbeatMs: 1, electionTimeoutMs: [2, 3] },
  { heartbeatMs: 150 },
  { electionTimeoutMs: [59_999, 60_000] },
  { maxMemoryBytes: 1 },
  { maxMemoryBytes: 2 ** 50 },
  { speed: 0 },
  { speed: 0.01 },
  { speed: 1 },
  { name: 'a' },
  { name: 'x'.repeat(64) },
  { reads: 'local' },
  { follower: 'moved' },
  { notifyKeyspaceEvents: '' },
  { notifyKeyspaceEvents: 'Ag$lshzxeKEtmdn' },
  { notifyKeyspaceEvents: 'Ex', engine: 'sentinel' },
];

for (const options of bounds) {
  test(`planCluster accepts the options ${JSON.stringify(options).slice(0, 60)}`, () => {
    assert.doesNotThrow(() => planCluster(options));
  });
}

const nodes = 'it must be a whole number from 1 to 9';
const port = 'it must be a whole number from 0 to 65535';
const name = 'must consist of 1 to 64 letters, digits, - and _';
const speed = 'it must be 0 (time is stopped), or from 0.01 to 1 (real time)';
const timeout = 'it must be a whole number from 1 to 60000';
const events = 'as in Ex for expired keys, or KEA for all events';

const refusals: readonly [options: object, message: string][] = [
  [{ nodes: 0 }, `nodes is 0; ${nodes}`],
  [{ nodes: 10 }, `nodes is 10; ${nodes}`],
  [{ nodes: 2.5 }, `nodes is 2.5; ${nodes}`],
  [{ nodes: Number.NaN }, `nodes is NaN; ${nodes}`],
  [{ port: -1 }, `port is -1; ${port}`],
  [{ port: 65536 }, `port is 65536; ${port}`],
  [{ port: 65534 }, 'port 65534 leaves no room for 3 nodes; choose a lower one'],
  [{ transport: 'tcp', raftPort: 65536 }, `raft port is 65536; ${port}`],
  [{ raftPort: 65536 }, `raft port is 65536; ${port}`],
  [
    { transport: 'tcp', raftPort: 65534 },
    'raft port 65534 leaves no room for 3 nodes; choose a lower one',
  ],
  [
    { transport: 'tcp', port: 60_000 },
    'raft port is 70000, which is the port plus 10000; choose a --raft-port from 0 to 65535, or a port up to 55533',
  ],
  [
    { transport: 'tcp', port: 7000, raftPort: 7002 },
    'RESP ports from 7000 and raft ports from 7002 overlap',
  ],
  [
    { transport: 'tcp', port: 7002, raftPort: 7000 },
    'RESP ports from 7002 and raft ports from 7000 overlap',
  ],
  [{ httpPort: -1 }, `http port is -1; ${port}`],
  [{ httpPort: 1.5 }, `http port is 1.5; ${port}`],
  [{ httpPort: 65534 }, 'http port 65534 leaves no room for 3 nodes; choose a lower one'],
  [{ httpPort: 5381 }, 'RESP ports from 5379 and HTTP ports from 5381 overlap'],
  [{ httpPort: 5377 }, 'RESP ports from 5379 and HTTP ports from 5377 overlap'],
  [
    { transport: 'tcp', httpPort: 15381 },
    'raft ports from 15379 and HTTP ports from 15381 overlap',
  ],
  [
    { notifyKeyspaceEvents: 'EX' },
    `--notify-keyspace-events is "EX"; use only the letters Ag$lshzxeKEtmdn, ${events}`,
  ],
  [
    { notifyKeyspaceEvents: 'x' },
    `--notify-keyspace-events is "x"; add K or E to choose the channels, ${events}`,
  ],
  [
    { notifyKeyspaceEvents: 'KE' },
    `--notify-keyspace-events is "KE"; add a class of events, ${events}`,
  ],
  [{ transport: 'udp' }, 'transport is udp; it must be one of message-port, tcp'],
  [{ follower: 'leader' }, 'follower is leader; it must be one of error, readonly, moved, proxy'],
  [{ reads: 'stale' }, 'reads is stale; it must be one of linearizable, lease, local'],
  [{ failover: 'slow' }, 'failover is slow; it must be one of timeout, fast'],
  [{ electionTimeoutMs: [0, 600] }, `election timeout is 0; ${timeout}`],
  [
    { electionTimeoutMs: [300, 60_001] },
    'election timeout is 60001; it must be a whole number from 2 to 60000',
  ],
  [
    { electionTimeoutMs: [300, 300] },
    'election timeout 300-300: the first number must be lower than the second',
  ],
  [
    { electionTimeoutMs: [600, 300] },
    'election timeout 600-300: the first number must be lower than the second',
  ],
  [{ heartbeatMs: 0 }, `heartbeat is 0; ${timeout}`],
  [
    { heartbeatMs: 151 },
    'a heartbeat of 151 ms needs an election timeout of at least 302 ms, or followers would time out on a healthy leader',
  ],
  [{ maxMemoryBytes: 0 }, `max memory is 0; it must be a whole number from 1 to ${2 ** 50}`],
  [{ speed: -0.1 }, `speed is -0.1; ${speed}`],
  [{ speed: 0.009 }, `speed is 0.009; ${speed}`],
  [{ speed: 1.1 }, `speed is 1.1; ${speed}`],
  [{ speed: Number.NaN }, `speed is NaN; ${speed}`],
  [{ name: '' }, `the name "" ${name}`],
  [{ name: '../x' }, `the name "(hidden)" ${name}`],
  [{ name: 'a b' }, `the name "a b" ${name}`],
  [{ name: 'ä' }, `the name "ä" ${name}`],
  [{ name: 'x'.repeat(65) }, `the name "(hidden)" ${name}`],
  [{ dataDir: '' }, 'the data dir has an empty name; name a folder'],
  [{ password: '' }, 'the password is empty'],
];

for (const [options, message] of refusals) {
  test(`planCluster rejects the options ${JSON.stringify(options).slice(0, 60)}: ${message.slice(0, 60)}`, () => {
    assert.throws(() => planCluster(options as ClusterOptions), {
      name: 'LetoError',
      code: 'LETO_BAD_OPTION',
      message,
    });
  });
}

test('appendfsync is refused on the engine raft, and with a value other than always or no', () => {
  assert.throws(() => planCluster({ appendfsync: 'no' }), /only the engine sentinel/);
  assert.throws(
    () => planCluster({ engine: 'sentinel', appendfsync: 'everysec' as never }),
    /always/,
  );
});
