/** Tests the metrics for Prometheus, and that docs/operating/deploy.md lists them all. */

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { HttpNode } from './http-node.js';
import { startLeader } from './test-node.js';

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
  const node = await startLeader(t);
  const http = await HttpNode.start(t, node);
  const client = await node.connect(t);
  await client.ask('set a 1');
  const [info, { text }] = [String(await client.ask('info')), await http.ask('GET /metrics')];
  const pairs = [
    ['raft_current_term', 'leto_raft_term'],
    ['raft_commit_index', 'leto_raft_commit_index'],
    ['raft_last_applied', 'leto_raft_last_applied'],
    ['connected_clients', 'leto_clients'],
    ['total_commands_processed', 'leto_commands_total'],
    ['used_memory', 'leto_keys_bytes'],
  ];
  for (const [field, metric] of pairs) {
    const [, shown] = new RegExp(`^${field}:(.*)\r$`, 'm').exec(info) ?? [];
    const [, served] = new RegExp(`^${metric} (.*)$`, 'm').exec(text) ?? [];
    assert.ok(shown);
    assert.equal(served, shown, metric);
  }
});
