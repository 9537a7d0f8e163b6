import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { encodeRequest } from '../../../src/node/resp/index.js';
import { requestsPerSlice } from '../../../src/node/server/client/connection.js';
import {
  ConnectionTurns,
  newClientsPerTurnMax,
  type TurnTaker,
  turnMsMax,
} from '../../../src/node/server/client/connection-turns.js';
import { startLeader } from './test-node.js';

/** Connections with long pipelines, each slice of which takes one millisecond. */
class Pipelines {
  nowMs = 0;
  readonly served: string[] = [];
  readonly turns = new ConnectionTurns(() => this.nowMs);

  newConnection(name: string, requests: number): TurnTaker {
    let left = requests;
    return {
      takeSlice: () => {
        left -= Math.min(left, requestsPerSlice);
        this.served.push(name);
        this.nowMs += 1;
        return left > 0;
      },
    };
  }

  takeServed(): string {
    return this.served.splice(0).join('');
  }
}

const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

test('all connections together have one time budget a turn, and the rest waits', async () => {
  const pipelines = new Pipelines();
  for (const name of names) pipelines.turns.serve(pipelines.newConnection(name, 4096));
  let turns = 0;
  for (let requests = 4096 * names.length; requests > 0; turns += 1) {
    const slices = pipelines.takeServed().length;
    assert.ok(slices <= turnMsMax, `${slices} slices in one turn`);
    requests -= slices * requestsPerSlice;
    await nextTurn();
  }
  assert.ok(turns >= (4096 * names.length) / requestsPerSlice / turnMsMax);
});

test('connections are served round robin, over the end of a turn', async () => {
  const pipelines = new Pipelines();
  for (const name of names) pipelines.turns.serve(pipelines.newConnection(name, 10 * 32));
  while (pipelines.served.length < 24) await nextTurn();
  const counts = names.map((name) => pipelines.served.filter((each) => each === name).length);
  // The first connection had a slice before the others came.
  assert.ok(Math.max(...counts) - Math.min(...counts) <= 2, counts.join(' '));
});

test('a client with one request is served before a long pipeline ends', async () => {
  const pipelines = new Pipelines();
  pipelines.turns.serve(pipelines.newConnection('a', 100_000));
  pipelines.turns.serve(pipelines.newConnection('b', 1));
  await nextTurn();
  assert.equal(pipelines.takeServed().slice(0, 3), 'aab');
});

test('a command that takes long ends the turn, though its connection may send more', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  // SLOWLOG would ask for the name as well.
  await client.ask('config set slowlog-log-slower-than -1');
  // Each CLIENT LIST takes 10 ms by this clock, which the turns read.
  let nowMs = performance.now();
  t.mock.method(performance, 'now', () => nowMs);
  let listed = 0;
  const [connection] = node.service.connections;
  assert.ok(connection);
  const get = () => {
    listed += 1;
    nowMs += 10;
    return '';
  };
  Object.defineProperty(connection.client, 'name', { get });
  client.write(encodeRequest(['client', 'list']).repeat(100));
  while (listed < 100) {
    const before = listed;
    await nextTurn();
    assert.ok(listed - before <= 2, `${listed - before} commands in one turn`);
  }
});

test('a crowd of new clients gets in between two turns, but cannot keep the others from being served', async () => {
  const pipelines = new Pipelines();
  pipelines.turns.serve(pipelines.newConnection('a', 4096));
  pipelines.takeServed();
  let newClients = 0;
  for (; pipelines.served.length === 0; newClients += 1) {
    pipelines.turns.yieldToNewClients();
    await nextTurn();
  }
  assert.equal(newClients, newClientsPerTurnMax);
});

test('the time between two requests does not count against the budget', () => {
  const pipelines = new Pipelines();
  pipelines.turns.serve(pipelines.newConnection('a', 1));
  pipelines.nowMs += 1000;
  pipelines.turns.serve(pipelines.newConnection('b', 1));
  assert.equal(pipelines.takeServed(), 'ab');
});
