/** Tests how the entries of the Raft log are described to people. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeCommand, encodePart, encodeTime, findCommand } from '../../../src/core/kv/index.ts';
import type { Entry } from '../../../src/core/raft/index.ts';
import { describeEntry, readLog } from '../../../src/core/telemetry/index.ts';
import { keysOfEntry } from '../../../src/core/telemetry/log-lines.ts';
import { n4 } from '../raft/node.ts';
import { connection, join, threeReplicas } from '../replica/replica-node.ts';

function encoded(line: string, database = 0, id?: string): string {
  const [name = '', ...args] = line.split(' ');
  const session = id ? { id, serial: 3 } : null;
  return encodeCommand(
    { spec: findCommand(name) ?? assert.fail(name), args, database },
    { logTimeMs: 0, session },
  );
}

test('an entry is described with its session and database, and without its values if they are hidden', () => {
  const sixteen = 'a b c d e f g h i j k l m n o p';
  for (const [data, keys, shown, hidden = shown] of [
    [encodeTime(70), '', 'time 70 ms'],
    [
      encodePart({ logTimeMs: 0, number: 1, count: 3, bytes: 'x' }),
      '',
      'part 2 of 3 of a large command',
    ],
    [encoded('mset a 1 b 2'), 'a b', 'MSET a 1 b 2', 'MSET a (hidden) b (hidden)'],
    [encoded('blpop a b 0'), 'a b', 'BLPOP a b 0', 'BLPOP a b (hidden)'],
    [encoded('eval x 1 a b c'), 'a', 'EVAL x 1 a b c', 'EVAL (hidden) a (hidden)'],
    [encoded('eval x 2 a'), '', 'EVAL x 2 a', 'EVAL (hidden)'],
    [encoded('incr a', 2, 'me'), '', 'session me #3: database 2: INCR a'],
    [encoded(`del ${sixteen}`), sixteen, `DEL ${sixteen}`],
    [encoded(`del ${sixteen} q`), sixteen, `DEL ${sixteen} (and 1 more)`],
    [encoded('user_set secret password ann on'), '', 'USER_SET (hidden)'],
    [
      encoded('transaction 0 4 user_set secret password ann 2 incr a'),
      '',
      'MULTI USER_SET (hidden); INCR a',
    ],
    [
      encoded('transaction 0 2 incr a 3 set b 1'),
      '',
      'MULTI INCR a; SET b 1',
      'MULTI INCR a; SET b (hidden)',
    ],
  ] as const) {
    const entry = { kind: 'command', data } as Entry;
    assert.equal(describeEntry(entry, false), shown);
    assert.equal(describeEntry(entry, true), hidden);
    assert.equal(keysOfEntry(entry).join(' '), keys, shown);
  }
});

test('a range of the log shows what each change of members did, and which entries are committed', () => {
  const cluster = threeReplicas();
  const { leader } = cluster;
  const first = leader.state.log.lastIndex + 1;
  join(cluster, n4);
  for (const type of ['addLearner', 'promote', 'remove'] as const) {
    leader.sendAdmin({ type, id: n4 });
    cluster.advance(500);
  }
  leader.send(connection(), 'incr a');
  leader.run();
  const read = (from: number, to: number | null) =>
    readLog(leader.replica, { type: 'log', node: 'n1', from, to }, false).entries;
  assert.deepEqual(
    read(first, null).map(({ command, change, committed, applied }) => [
      command,
      change,
      committed,
      applied,
    ]),
    [
      ['configuration: voters n1, n2, n3, learners n4', '+n4 learner', true, true],
      ['configuration: voters n1, n2, n3, n4', '+n4 voter', true, true],
      ['configuration: voters n1, n2, n3', '-n4', true, true],
      ['INCR a', undefined, false, false],
    ],
  );
  assert.deepEqual(
    read(2, 3).map(({ index }) => index),
    [2, 3],
  );
});
