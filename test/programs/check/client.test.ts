/** Tests how a client of the `check` subcommand finds the leader, and how it reads back its writes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bulkReply, errorReply, okReply } from '../../../src/core/base/index.ts';
import { Prng } from '../../../src/core/base/prng.ts';
import { toStatus } from '../../../src/core/control/index.ts';
import { Client } from '../../../src/programs/check/client.ts';
import { RespAddresses } from '../../../src/programs/check/cluster-under-test.ts';
import { HistoryRecorder } from '../../../src/programs/check/history-recorder.ts';
import { Workload } from '../../../src/programs/check/workload.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { fakeClock } from './fake-clock.ts';
import { FakeNode } from './fake-node.ts';

/**
 * A random number generator that always picks the maximum. Clients draw their timeouts from it, so none gives up before
 * a reply on a busy machine.
 */
class PatientPrng extends Prng {
  override between(_min: number, max: number): number {
    return max;
  }
}

/** Runs one client until it has performed `count` operations. */
async function runUntil(count: number, nodes: readonly FakeNode[], probesWrites: boolean) {
  const recorder = new HistoryRecorder();
  const stopping = new AbortController();
  const add = recorder.add.bind(recorder);
  recorder.add = (operation) => {
    add(operation);
    if (recorder.history.length >= count) stopping.abort();
  };
  const addresses = new RespAddresses();
  const views = nodes.map(({ address }, at) => nodeView(`n${at + 1}`, { respPort: address.port }));
  const status = async () => toStatus({ ...clusterView(), nodes: views }, 0);
  await addresses.refresh({ status, dispatch: async () => [], onEvent: () => () => {} });
  const workload = new Workload(1, '');
  const options = { nodes: addresses, workload, recorder, prng: new PatientPrng(1), probesWrites };
  await new Client(options).run(stopping.signal);
  return recorder;
}

function isWrite([name]: readonly string[]): boolean {
  return name !== 'GET';
}

test('a load-generating client sends all writes to the leader after being redirected once', async (t) => {
  fakeClock(t);
  await using leader = await FakeNode.listen(() => okReply);
  const { host, port } = leader.address;
  const redirect = errorReply(`not leader, leader is n1 at ${host}:${port}`);
  const follow = (args: string[]) => (isWrite(args) ? redirect : bulkReply('v'));
  await using follower = await FakeNode.listen(follow);
  // The client knows only the follower at first.
  await runUntil(60, [follower], false);
  assert.equal(follower.commands.filter(isWrite).length, 1);
  assert.ok(leader.commands.length > 5);
  assert.ok(leader.commands.every(isWrite));
});

test('a load-generating client spreads its reads over all nodes', async (t) => {
  fakeClock(t);
  await using one = await FakeNode.listen(() => okReply);
  await using other = await FakeNode.listen(() => okReply);
  await runUntil(60, [one, other], false);
  for (const node of [one, other]) assert.ok(node.commands.some(([name]) => name === 'GET'));
});

test("the consistency checker's client can read each acknowledged write back from another node", async (t) => {
  fakeClock(t);
  // The client sends one command at a time, so this list has the same order as the history.
  const receivers: string[] = [];
  const listen = (name: string) =>
    FakeNode.listen(() => {
      receivers.push(name);
      return okReply;
    });
  await using one = await listen('one');
  await using other = await listen('other');
  const { history } = await runUntil(60, [one, other], true);
  const writes = history.filter(({ op }) => op !== 'get').length;
  const probes = history.filter(({ process }) => process === 1);
  assert.ok(writes > 5);
  assert.equal(probes.length, writes);
  assert.equal(receivers.length, history.length);
  for (const [at, operation] of history.entries()) {
    if (operation.op === 'get') continue;
    const probe = history[at + 1];
    assert.deepEqual([probe?.op, probe?.key, probe?.process], ['get', operation.key, 1]);
    assert.notEqual(receivers[at + 1], receivers[at]);
  }
});

test('a load-generating client keeps sending commands after the server closes its connection', async (t) => {
  fakeClock(t);
  let count = 0;
  const react = () => {
    count += 1;
    return count % 3 === 0 ? 'hang up' : okReply;
  };
  await using node = await FakeNode.listen(react);
  const { tally } = await runUntil(30, [node], false);
  assert.deepEqual(tally, { ok: 20, failed: 0, unknown: 10 });
});
