/** Tests the metrics for Prometheus, and that docs/operating/deploy.md lists them all. */

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { okReply } from '../../../src/core/base/index.ts';
import { loadHttp, Metrics, type NodeRequest } from '../../../src/node/server/index.ts';
import { stopTime } from '../runtime/stopped-time.ts';
import { HttpNode } from './http-node.ts';
import { assertFields } from './test-client.ts';
import { startFrozen, startLeader } from './test-node.ts';

/** Returns the `leto_*` metrics in `text` as rows of a Markdown table, in the order in which they are served. */
function rowsOf(text: string): string {
  const types = new Map(
    [...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name, type]) => [name, type]),
  );
  return [...text.matchAll(/^# HELP (leto_\S+) (.*)$/gm)]
    .map(([, name, help]) => `| \`${name}\` | ${types.get(name)} | ${help} |\n`)
    .join('');
}

test('docs/operating/deploy.md lists the metrics that a node serves', async (t) => {
  const http = await HttpNode.start(t, await startLeader(t));
  const { status, headers, text } = await http.ask('GET /metrics');
  assert.equal(status, 200);
  assert.match(String(headers['content-type']), /^text\/plain; version=0\.0\.4/);
  const document = await readFile('docs/operating/deploy.md', 'utf8');
  const [, table = ''] =
    /\| name \| type \| description \|\n\|[-|]+\|\n((?:\|.*\n)+)/.exec(document) ?? [];
  assert.equal(table, rowsOf(text));
});

test('/metrics and INFO report the same values', async (t) => {
  const [node, client] = await startFrozen(t);
  const http = await HttpNode.start(t, node);
  Object.assign(node.service.counters, {
    connectionsReceived: 21,
    connectionsRejected: 20,
    commandsProcessed: 30,
  });
  t.mock.getter(node.service.clientMemory, 'bytes', () => 40);
  const [info, { text }] = [String(await client.ask('info')), await http.ask('GET /metrics')];
  const pairs = [
    ['raft_current_term', 'leto_raft_term'],
    ['raft_commit_index', 'leto_raft_commit_index'],
    ['raft_last_applied', 'leto_raft_last_applied'],
    ['connected_clients', 'leto_clients'],
    ['total_commands_processed', 'leto_commands_total'],
    ['used_memory', 'leto_keys_bytes'],
    ['raft_last_log_index', 'leto_raft_last_log_index'],
    ['raft_snapshot_index', 'leto_raft_snapshot_index'],
    ['used_memory_log', 'leto_raft_log_bytes'],
    ['raft_synced_writes', 'leto_raft_synced_writes_total'],
    ['raft_messages_sent', 'leto_raft_messages_sent_total'],
    ['raft_messages_received', 'leto_raft_messages_received_total'],
    ['mem_clients_normal', 'leto_clients_bytes'],
    ['total_connections_received', 'leto_connections_received_total'],
    ['rejected_connections', 'leto_connections_rejected_total'],
  ];
  for (const [field, metric] of pairs) {
    const [, shown] = new RegExp(`^${field}:(.*)\r$`, 'm').exec(info) ?? [];
    const [, served] = new RegExp(`^${metric} (.*)$`, 'm').exec(text) ?? [];
    assert.ok(shown);
    assert.equal(served, shown, metric);
  }
});

test('each scrape shows the current role, and durations in seconds', async (t) => {
  const [node] = await startFrozen(t);
  const metrics = new Metrics(node.service, (await loadHttp({ httpPort: 0 })) ?? assert.fail());
  const scrape = async () => {
    const lines = [...(await metrics.text()).matchAll(/^leto_(\S+) (.*)$/gm)];
    return Object.fromEntries(lines.map(([, name, value]) => [name, Number(value)]));
  };
  assertFields(await scrape(), { raft_is_leader: 1, raft_has_leader: 1, disk_is_slow: 0, keys: 3 });
  Object.assign(node.replica.raftState, { role: 'follower' });
  assertFields(await scrape(), { raft_is_leader: 0, raft_has_leader: 1, keys: 3 });
  Object.assign(node.replica.raftState, { leaderId: null });

  const pass = stopTime(t);
  const [sampled, other] = [{} as NodeRequest, {} as NodeRequest];
  for (const request of [sampled, other]) {
    metrics.requestSubmitted(request);
    pass(100);
  }
  for (const requests of [[other], [other, sampled], [sampled]]) {
    metrics.requestsAnswered(
      requests.map((request) => ({ request, outcome: okReply, index: null })),
    );
    pass(50);
  }
  metrics.observeSync(4);
  assertFields(await scrape(), {
    raft_has_leader: 0,
    command_seconds_count: 1,
    command_seconds_sum: 0.25,
    disk_sync_seconds_sum: 0.004,
    'disk_sync_seconds_bucket{le="0.0025"}': 0,
    'disk_sync_seconds_bucket{le="0.005"}': 1,
  });
  assert.match(await metrics.text(), /^process_cpu_seconds_total /m);
});
