import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { requestsPerSlice } from '../../../src/node/server/client/connection.ts';
import {
  ConnectionTurns,
  newClientsPerTurnMax,
  type TurnTaker,
  turnMsMax,
} from '../../../src/node/server/sockets/connection-turns.ts';
import { startLeader } from './test-node.ts';

/** Fake connections with long pipelines. Serving one slice of a pipeline takes one millisecond. */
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

test('the server defers requests to the next event loop turn once all connections together have used up the time budget', async () => {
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

test('connections are served round robin across event loop turns', async () => {
  const pipelines = new Pipelines();
  for (const name of names) pipelines.turns.serve(pipelines.newConnection(name, 10 * 32));
  while (pipelines.served.length < 24) await nextTurn();
  const counts = names.map((name) => pipelines.served.filter((each) => each === name).length);
  // Allow a difference of two, because a part of the first connection's pipeline was served before the other
  // connections arrived.
  assert.ok(Math.max(...counts) - Math.min(...counts) <= 2, counts.join(' '));
});

test('a client with one request is served before a long pipeline ends', async () => {
  const pipelines = new Pipelines();
  pipelines.turns.serve(pipelines.newConnection('a', 100_000));
  pipelines.turns.serve(pipelines.newConnection('b', 1));
  await nextTurn();
  assert.equal(pipelines.takeServed().slice(0, 3), 'aab');
});

test('a pipeline of slow commands is spread over several event loop turns', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  // Disable SLOWLOG, because this test counts commands by how often the client's name is read, and SLOWLOG reads it
  // too.
  await client.ask('config set slowlog-log-slower-than -1');
  // Each CLIENT LIST advances this mocked clock, which the scheduler reads, by 10 ms.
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

test('accepting a flood of new connections delays a long pipeline but does not starve it', async () => {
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

test("idle time does not count against the server's time budget for one event loop turn", () => {
  const pipelines = new Pipelines();
  pipelines.turns.serve(pipelines.newConnection('a', 1));
  pipelines.nowMs += 1000;
  pipelines.turns.serve(pipelines.newConnection('b', 1));
  assert.equal(pipelines.takeServed(), 'ab');
});
