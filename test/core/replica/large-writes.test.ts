/** Tests writes that are too large for one entry of the log. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodePart } from '../../../src/core/kv/index.ts';
import type { LogIndex } from '../../../src/core/raft/index.ts';
import type { ReplicaOptions, RequestClient } from '../../../src/core/replica/index.ts';
import type { Cluster } from '../raft/cluster.ts';
import { n1, n2, n3 } from '../raft/node.ts';
import { connection, notLeader, ok, type ReplicaNode, threeReplicas } from './replica-node.ts';

/**
 * In these tests a log entry holds at most 100 bytes of a command, so a write of this value is split across about 20
 * entries.
 */
const large = 'x'.repeat(2000);

function clusterWithParts(options: Partial<ReplicaOptions> = {}): Cluster<ReplicaNode> {
  return threeReplicas({ commandBytesPerEntryMax: 100, ...options });
}

/** For each log entry after the first no-op, returns which part of a split command it holds, or -1 if it holds none. */
function partNumbers({ state: { log } }: ReplicaNode): number[] {
  const entries = log.slice(2 as LogIndex, log.lastIndex, Number.POSITIVE_INFINITY);
  return entries.map(({ data }) => decodePart(data)?.number ?? -1);
}

test('a write that is split across many log entries is acknowledged, and its value is stored on all nodes', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  const request = leader.send(connection(), `set k ${large}`);
  cluster.settle();
  assert.deepEqual(leader.outcome(request), ok);
  cluster.advance(100);
  for (const node of cluster.members) assert.equal(node.value('k'), large);
  const parts = partNumbers(leader);
  assert.ok(parts.length >= 20);
  assert.deepEqual(
    parts,
    parts.map((_, at) => at),
  );
});

test('a command is split across several log entries only if it exceeds the maximum entry size', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  leader.send(connection(), `set k ${'x'.repeat(99)}`);
  cluster.settle();
  assert.deepEqual(partNumbers(leader), [-1]);
  leader.send(connection(), `set k ${'x'.repeat(100)}`);
  cluster.settle();
  assert.deepEqual(partNumbers(leader), [-1, 0, 1]);
});

test('writes of other clients are committed between the log entries into which a large write is split', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  const first = leader.send(connection(), `set k ${large}`);
  cluster.collect();
  const small = leader.send(connection(), 'set other v');
  while (leader.outcome(small) === undefined) cluster.deliver();
  assert.equal(leader.outcome(first), undefined);
  cluster.settle();
  assert.deepEqual(leader.outcome(first), ok);
  const parts = partNumbers(leader);
  assert.ok(parts.indexOf(-1) > 0 && parts.indexOf(-1) < parts.length - 1, String(parts));
});

test('a leader that splits a large write into log entries appends at most four while it cannot commit any', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  cluster.isolate(n1);
  leader.send(connection(), `set k ${large}`);
  leader.run();
  assert.equal(partNumbers(leader).length, 4);
});

test('requests that follow a large write on one connection run after that write', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  const client = connection();
  const requests = [
    leader.send(client, `set k ${large}`),
    leader.send(client, 'append k !'),
    leader.send(client, `append k ${large}`),
    leader.send(client, 'strlen k'),
  ];
  cluster.settle();
  assert.deepEqual(
    requests.map((request) => leader.outcome(request)),
    [
      ok,
      { type: 'integer', value: 2001 },
      { type: 'integer', value: 4001 },
      { type: 'integer', value: 4001 },
    ],
  );
});

test('the large writes of several clients are appended one after the other', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  const requests = ['a', 'b', 'c'].map((key) => leader.send(connection(), `set ${key} ${large}`));
  cluster.settle();
  for (const request of requests) assert.deepEqual(leader.outcome(request), ok);
  const parts = partNumbers(leader);
  assert.equal(parts.filter((number) => number === 0).length, 3);
  for (const key of ['a', 'b', 'c']) assert.equal(leader.value(key), large);
});

test('a leader deposed midway through a large write rejects the write, and it never takes effect', () => {
  const cluster = clusterWithParts();
  const old = cluster.leader;
  const client = connection();
  old.send(client, 'set k before');
  cluster.settle();
  const request = old.send(client, `set k ${large}`);
  const behind = old.send(client, 'set k after');
  cluster.collect();
  cluster.deliver();
  cluster.isolate(n1);
  cluster.elect(n2);
  cluster.heal();
  cluster.advance(100);
  for (const each of [request, behind]) assert.equal(old.outcome(each)?.type, 'notLeader');
  assert.ok(partNumbers(cluster.member(n2)).includes(0), 'the new leader has parts of the write');
  for (const node of cluster.members) {
    assert.equal(node.value('k'), 'before');
    assert.deepEqual(node.replica.machine.parts.unfinished, []);
  }
  const next = cluster.member(n2).send(connection(), `set k ${large}`);
  cluster.settle();
  assert.deepEqual(cluster.member(n2).outcome(next), ok);
});

test('a leader replies "outcome unknown" if it is deposed after appending, but not committing, all log entries of a large write', () => {
  const cluster = clusterWithParts();
  const old = cluster.leader;
  cluster.isolate(n1);
  const request = old.send(connection(), `set k ${'x'.repeat(300)}`);
  cluster.collect();
  cluster.elect(n2);
  cluster.heal();
  cluster.advance(100);
  assert.equal(old.outcome(request)?.type, 'uncertain');
});

test('a stalled large write is rejected after the timeout, along with the writes queued behind it', () => {
  const cluster = clusterWithParts({ checkQuorum: false, requestTimeoutMs: 2000 });
  const { leader } = cluster;
  const client = connection();
  cluster.isolate(n1);
  const requests = [
    leader.send(client, `set k ${large}`),
    leader.send(client, 'set k after'),
    leader.send(connection(), `set other ${large}`),
  ];
  const local = { ...connection('local') };
  leader.send(local, `set third ${large}`);
  const read = leader.send(local, 'get k');
  cluster.advance(1990);
  for (const request of requests) assert.equal(leader.outcome(request), undefined);
  cluster.advance(10);
  for (const request of requests) assert.deepEqual(leader.outcome(request), notLeader(null));
  assert.deepEqual(leader.outcome(read), { type: 'null' });
  cluster.heal();
  cluster.advance(1000);
  assert.equal(leader.value('k'), undefined);
});

test('when a large write times out, the write pipelined after it is rejected too, to preserve their order', () => {
  const cluster = clusterWithParts({ checkQuorum: false, requestTimeoutMs: 2000 });
  const { leader } = cluster;
  const client: RequestClient = { ...connection(), writeOrder: 'kept' };
  cluster.isolate(n1);
  const request = leader.send(client, `set k ${large}`);
  cluster.advance(1990);
  // The large write times out and the next write arrives before the leader has sent any reply, so the client cannot
  // have seen the rejection.
  leader.setClock(leader.state.nowMs + 10);
  leader.tick();
  const [next, other] = [leader.send(client, 'set k 1'), leader.send(connection(), 'set k 2')];
  leader.turn();
  for (const each of [request, next]) assert.equal(leader.outcome(each)?.type, 'notLeader');
  assert.equal(leader.outcome(other), undefined, 'it is in the log');
});

test('a large write does not time out as long as it makes progress', () => {
  const cluster = clusterWithParts({ requestTimeoutMs: 100 });
  const { leader } = cluster;
  const request = leader.send(connection(), `set k ${large.repeat(10)}`);
  cluster.collect();
  const startMs = cluster.nowMs;
  while (leader.outcome(request) === undefined) {
    cluster.nowMs += 20;
    for (const node of cluster.members) {
      node.setClock(cluster.nowMs);
      node.tick();
    }
    cluster.deliver();
  }
  assert.ok(cluster.nowMs - startMs > 100);
  assert.deepEqual(leader.outcome(request), ok);
});

test('a large write pauses during a leadership transfer, and resumes when the transfer fails', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  const request = leader.send(connection(), `set k ${large}`);
  cluster.collect();
  cluster.isolate(n3);
  leader.sendAdmin({ type: 'transfer', target: n3 });
  cluster.settle();
  const { lastIndex } = leader.state.log;
  assert.equal(leader.outcome(request), undefined);
  cluster.advance(200);
  assert.equal(leader.state.log.lastIndex, lastIndex);
  cluster.advance(2000);
  assert.deepEqual(leader.outcome(request), ok);
});

test('a large write is rejected as overloaded when 128 MiB of large writes are already queued', () => {
  const cluster = clusterWithParts();
  const { leader } = cluster;
  cluster.isolate(n1);
  const value = 'x'.repeat(64 * 1024 * 1024);
  const waiting = ['a', 'b'].map((key) => leader.send(connection(), `set ${key} ${value}`));
  const refused = leader.send(connection(), `set c ${large}`);
  leader.run();
  assert.deepEqual(leader.outcome(refused), { type: 'overloaded' });
  for (const request of waiting) assert.equal(leader.outcome(request), undefined);
});
