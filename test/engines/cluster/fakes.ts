/** Stand-ins for Redis servers, engines and pauses, with which the code around a cluster is tested without any node. */

import assert from 'node:assert/strict';
import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import timers from 'node:timers/promises';
import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../src/core/base/index.ts';
import {
  type NodeId,
  type NodeReport,
  type NodeView,
  nodeId,
  type Order,
} from '../../../src/core/control/index.ts';
import { Board, type ClusterEngine, LocalCluster } from '../../../src/engines/cluster/index.ts';
import { listen } from '../../../src/node/platform/index.ts';
import { encodeReply, RequestDecoder, requestLimits } from '../../../src/node/resp/index.ts';
import { clusterView, leaderReport, nodeView, report } from '../../core/control/fixtures.ts';
import { shortPause } from '../../helpers/load.ts';
import { atEnd, type CleanupScope, endWithTest } from '../../helpers/resources.ts';

/** Returns an object with only the members that the code under test uses. */
export function stub<T>(members: { readonly [Name in keyof T]?: unknown }): T {
  return members as T;
}

export const [n1, n2, n3, n4] = [nodeId('n1'), nodeId('n2'), nodeId('n3'), nodeId('n4')];

export function cutLink(from: NodeId, to: NodeId) {
  return { from, to, cut: true, drop: 0, delayMs: 0, jitterMs: 0 };
}

/** Returns a node of `clusterView()`, where n1 leads term 2, with some fields of its report changed. */
export function reporting(id: string, change: { [Name in keyof NodeReport]?: unknown }): NodeView {
  return nodeView(id, { report: (id === 'n1' ? leaderReport : report)(stub<NodeReport>(change)) });
}

/** An Error becomes an error reply, `OK` a status, and an object the list of its names and values. */
export function replyOf(value: unknown): Reply {
  if (value instanceof Error) return errorReply(value.message);
  if (value === undefined) return errorReply('ERR unknown command');
  if (value === null) return nullReply;
  if (typeof value === 'number') return integerReply(value);
  if (typeof value === 'string') return value === 'OK' ? okReply : bulkReply(value);
  return arrayReply((Array.isArray(value) ? value : Object.entries(value).flat()).map(replyOf));
}

/** Starts a server that replies with the `replyOf` what `answer` returns. `asked` receives each command. */
export async function fakeRedis(t: CleanupScope, answer: (line: string) => unknown) {
  const asked: string[] = [];
  const server = createServer({ noDelay: true }, (socket) => {
    const decoder = new RequestDecoder(requestLimits);
    socket.on('error', () => {});
    socket.on('data', (chunk: Buffer) => {
      const { requests, error } = decoder.decode(chunk);
      const lines = requests.map((words) => words.join(' '));
      asked.push(...lines);
      socket.write(lines.map((line) => encodeReply(replyOf(answer(line)), 2)).join(''), 'latin1');
      if (error !== null) socket.end();
    });
  });
  const host = '127.0.0.1';
  const port = await listen(endWithTest(t, server), { host, port: 0, flag: '--port' });
  return { host, port, asked };
}

/** Returns a cluster that shows `view`, and only lists the orders that its engine gets. */
export function fakeCluster(view = clusterView(), own: Partial<ClusterEngine> = {}) {
  const board = new Board(view);
  const orders: Order[] = [];
  const cluster = new LocalCluster({
    board,
    dataDir: '',
    isTemporary: true,
    carryOut: async (order) => {
      orders.push(order);
      return [];
    },
    answer: async () => ({ lines: [] }),
    close: async () => {},
    ...own,
  });
  return { cluster, board, orders };
}

/** Sets an environment variable until the test ends. */
export function setVariable(t: CleanupScope, name: string, value: string): void {
  const before = process.env[name];
  process.env[name] = value;
  atEnd(t, () => {
    if (before === undefined) delete process.env[name];
    else process.env[name] = before;
  });
}

/** Replaces a function of one of Node's modules until the test ends, also for those who import it by name. */
export function replaceBuiltIn<T extends object>(
  t: CleanupScope,
  module: T,
  name: keyof T,
  fake: unknown,
): void {
  const real = module[name];
  const set = (value: unknown) => {
    Object.assign(module, { [name]: value });
    syncBuiltinESMExports();
  };
  set(fake);
  atEnd(t, () => set(real));
}

/** Cuts the pauses of node:timers/promises short, and returns the list of the lengths that were asked for. */
export function skipPauses(t: CleanupScope, onPause = (_count: number) => {}): readonly number[] {
  const pausesMs: number[] = [];
  replaceBuiltIn(t, timers, 'setTimeout', async (ms: number, value: unknown) => {
    onPause(pausesMs.push(ms));
    await shortPause();
    return value;
  });
  return pausesMs;
}

/** Checks a condition every few milliseconds, also while `skipPauses` is in force. */
export async function eventually(holds: () => unknown): Promise<void> {
  const deadlineMs = performance.now() + 30_000;
  while (!(await holds())) {
    assert.ok(performance.now() < deadlineMs, `timed out waiting until ${holds}`);
    await shortPause();
  }
}
