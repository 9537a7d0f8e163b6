/** Tests the samples of requests, keys and sessions that a node sends to the screens. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  arrayReply,
  errorReply,
  integerReply,
  mapReply,
  okReply,
} from '../../../src/core/base/index.ts';
import { findCommand, type SessionSerial } from '../../../src/core/kv/index.ts';
import { ClientRequests, describeEnd } from '../../../src/core/telemetry/client-requests.ts';
import { ClientNews, findKeys } from '../../../src/core/telemetry/index.ts';
import { n2 } from '../raft/node.ts';
import { bulk, connection, missing, notLeader, ok, oneReplica } from '../replica/replica-node.ts';

function requestOf(line: string, session: SessionSerial | null = null) {
  const [name = '', ...args] = line.split(' ');
  return {
    command: { spec: findCommand(name) ?? assert.fail(name), args },
    client: connection(),
    session,
  };
}

function newRequests(): ClientRequests {
  let order = 0;
  return new ClientRequests(() => {
    order += 1;
    return order;
  }, false);
}

test('each end of a request is put into words, which show no value while values are hidden', () => {
  for (const [end, state, shown, hidden = shown] of [
    [{ type: 'forwarded' }, 'forwarded', 'passed to the leader'],
    [notLeader(n2), 'refused', 'not leader, try n2'],
    [notLeader(null), 'refused', 'not leader'],
    [{ type: 'uncertain', reason: '' }, 'uncertain', 'UNCERTAIN'],
    [{ type: 'overloaded' }, 'refused', 'BUSY'],
    [{ type: 'outOfMemory' }, 'refused', 'out of memory'],
    [errorReply('secret'), 'refused', 'secret', 'error'],
    [ok, 'done', 'OK'],
    [{ type: 'simple', text: 'secret' }, 'done', 'secret', '(hidden)'],
    [integerReply(7), 'done', '7', '(hidden)'],
    [bulk('on'), 'done', '"on"', '(hidden)'],
    [missing, 'done', '(nil)'],
    [arrayReply([okReply, okReply]), 'done', '(list of 2)'],
    [mapReply([[okReply, okReply]]), 'done', '(map of 1)'],
  ] as const) {
    assert.deepEqual(describeEnd(end, false), [state, shown]);
    assert.deepEqual(describeEnd(end, true), [state, hidden]);
  }
});

test('a request is reported once when it arrives, and once when it is answered', () => {
  const requests = newRequests();
  const request = requestOf('set lamp on', { id: 'me', serial: 7 });
  const note = { number: 1, command: 'SET lamp on', subject: 'set lamp', isWrite: true, serial: 7 };
  requests.add(request);
  assert.deepEqual(requests.takeSample(), {
    notes: [{ ...note, order: 1, state: 'waiting', reply: '' }],
    waitingCount: 1,
  });
  requests.end(request, ok);
  assert.deepEqual(requests.takeSample(), {
    notes: [{ ...note, order: 2, state: 'done', reply: 'OK' }],
    waitingCount: 0,
  });
  requests.end(request, ok);
  assert.equal(requests.takeSample(), null);
});

test('a sample has the latest answers for four keys, and the last four of up to 1,000 waiting requests', () => {
  const requests = newRequests();
  for (const [at, key] of [...'abcdede'.padStart(33, 'z')].entries()) {
    const request = requestOf(`set ${key} ${at}`);
    requests.add(request);
    requests.end(request, ok);
  }
  requests.takeSample();
  for (let at = 1; at <= 1001; at += 1) requests.add(requestOf(`get ${at}`));
  const sample = requests.takeSample();
  assert.equal(
    sample?.notes.map(({ command }) => command).join(', '),
    'SET b 27, SET c 28, SET d 31, SET e 32, GET 997, GET 998, GET 999, GET 1000',
  );
  assert.equal(sample?.waitingCount, 1000);
});

test('a sample has eight keys, the latest written first, and only those of a store with over 256 keys', () => {
  const node = oneReplica();
  const news = new ClientNews(node.replica, () => 0, false);
  const shownAfter = (...lines: string[]) => {
    for (const line of lines) node.send(connection(), line);
    node.run();
    return news
      .take()
      ?.store?.pairs.map(({ key, value }) => `${key}=${value}`)
      .join(' ');
  };
  for (let key = 353; key >= 100; key -= 1) node.replica.machine.store.set(`${key}`, '');
  assert.equal(
    shownAfter('set a 1', 'rpush b x y', 'del c'),
    'b=(list of 2) a=1 100= 101= 102= 103= 104= 105=',
  );
  assert.equal(news.take(), null);
  assert.equal(shownAfter('set c 2'), 'c=2 b=(list of 2) a=1');
  assert.equal(shownAfter('incr a'), 'a=2 c=2 b=(list of 2)');
  assert.equal(shownAfter(...Array<string>(15).fill('incr c')), 'c=17 a=2');
});

test('up to four sessions are shown, unless values are hidden', () => {
  const node = oneReplica();
  const sample = (hideValues: boolean) =>
    new ClientNews(node.replica, () => 0, hideValues).take()?.store;
  for (const id of 'abcd')
    node.send(connection(), id === 'd' ? 'getset k 9' : 'incr k', { id, serial: 5 });
  node.run();
  assert.deepEqual(
    sample(false)?.sessions?.map(({ id, serial, reply }) => `${id} ${serial} ${reply}`),
    ['a 5 1', 'b 5 2', 'c 5 3', 'd 5 (hidden)'],
  );
  assert.deepEqual(sample(true), { pairs: [{ key: 'k', value: '(hidden)' }], count: 1 });
  node.send(connection(), 'incr k', { id: 'e', serial: 1 });
  node.run();
  assert.deepEqual(sample(false), { pairs: [{ key: 'k', value: '10' }], count: 1 });
});

test('a search returns the lowest keys with a prefix, counts all of them, and pauses every 256 keys', () => {
  const { store } = oneReplica().replica.machine;
  const keys = Array.from({ length: 600 }, (_, at) => `${(at * 77) % 600}`);
  for (const key of keys) store.set(key, `v${key}`);
  const matches = keys.filter((key) => key.startsWith('3')).sort();
  for (const max of [1, 5, 200]) {
    const search = findKeys(store, '3', max);
    assert.deepEqual([search.next().done, search.next().done], [false, false]);
    const pairs = matches.slice(0, max).map((key) => ({ key, value: `v${key}` }));
    assert.deepEqual(search.next().value, { pairs, count: 111 });
  }
});
