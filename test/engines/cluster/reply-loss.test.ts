/** Which reply a fault of `loseNextReply` hits, when the relay reads it from a connection's bytes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { NodeView } from '../../../src/core/control/index.ts';
import type { Aim, FaultEnd } from '../../../src/engines/cluster/index.ts';
import { askSentinels } from '../../../src/engines/cluster/primary/ask-sentinels.ts';
import { ReplyLoss } from '../../../src/engines/cluster/primary/reply-loss.ts';
import { Tap } from '../../../src/engines/cluster/primary/tap.ts';
import { encodeReply, encodeRequest } from '../../../src/node/resp/index.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { fakeRedis, replyOf } from './fakes.ts';

const any: Aim = { commands: null, key: null };
const named = (...commands: string[]): Aim => ({ commands, key: null });
const consumer = (command: string): Aim => ({ ...named(command), consumer: true });
const onKey = (key: string): Aim => ({ commands: null, key });
const refusal = new Error('ERR no');

function tapped() {
  const loss = new ReplyLoss();
  const tap = new Tap(loss, 7);
  const send = (lines: string) => {
    for (const line of lines.split('; ')) tap.sent(Buffer.from(encodeRequest(line.split(' '))));
  };
  /** Returns what the client gets. */
  const reply = (value: unknown) =>
    tap.received(Buffer.from(encodeReply(replyOf(value), 2))).join('');
  const outcome = async (fault: Promise<FaultEnd>) => {
    tap.reportHit?.();
    loss.disarm(null, 'closed');
    const { hit, didNothing } = await fault;
    return Array.isArray(hit) ? `${hit.join(' ')}${didNothing ? ', in vain' : ''}` : null;
  };
  return { loss, tap, send, reply, outcome };
}

const queued = ['OK', 'QUEUED', 'QUEUED'];
const exchanges: readonly (readonly [
  Aim,
  commands: string,
  replies: unknown[],
  hit: string | null,
])[] = [
  [any, 'AUTH x; SELECT 1; PING; WATCH a; INCR a', ['OK', 'OK', 'OK', 'OK', 0], 'incr a'],
  [any, 'incr a; get b', [refusal, null], 'get b'],
  [named('ping', 'del'), 'incr a; ping', [1, 'PONG'], 'ping'],
  [onKey('b'), 'set a b; mset c 1 b 2', ['OK', 'OK'], 'mset c 1 b 2'],
  [onKey('b'), 'novel a b; novel b a', [1, 1], 'novel b a'],
  [{ commands: ['del'], key: 'b' }, 'del a; incr b; del b', [1, 1, 1], 'del b'],
  [{ ...any, port: 7 }, 'incr a', [1], 'incr a'],
  [{ ...any, port: 8 }, 'incr a; multi; incr a; exec', [1, 'OK', 'QUEUED', [2]], null],
  [any, 'setnx a 1', [0], 'setnx a 1, in vain'],
  [any, 'set reply off', ['OK'], 'set reply off'],
  [any, 'setnx a 1', [1], 'setnx a 1'],
  [any, 'set a get NX', [null], 'set a get NX, in vain'],
  [any, 'set a 1 GET', [null], 'set a 1 GET'],
  [any, 'set a 1 NX', ['OK'], 'set a 1 NX'],
  [named('lpop'), 'lpop a', [null], 'lpop a, in vain'],
  [any, 'zpopmin a', [[]], 'zpopmin a, in vain'],
  [any, 'blpop a 1', [null], 'blpop a 1, in vain'],
  [named('blpop'), 'blpop a 1', [null], 'blpop a 1, in vain'],
  [consumer('lpop'), 'lpop a; lpop b', [null, 'x'], 'lpop b'],
  [consumer('eval'), 'eval a 0; eval b 0; eval c 0', [null, [], 0], 'eval c 0'],
  [consumer('blpop'), 'blpop a 1; blpop b 1', [null, ['b', 'x']], 'blpop b 1'],
  [any, 'xread streams s 0', [[['s', []]]], 'xread streams s 0, in vain'],
  [any, 'xread streams s 0', [[['s', [['1-0', []]]]]], 'xread streams s 0'],
  [any, 'multi; incr a; incr b; exec', [...queued, [refusal, 1]], 'incr b'],
  [{ commands: ['exec'], key: 'b' }, 'multi; incr a; incr b; exec', [...queued, [1, 1]], 'exec'],
  [any, 'multi; incr a; incr b; exec', [...queued, null], null],
  [any, 'multi; incr a; discard; incr b', [...queued, 1], 'incr b'],
  [named('get'), 'monitor; get a', ['OK', 'x'], null],
  [named('get'), 'client reply skip; get a; ping', ['x', 'x'], null],
];

test('a fault hits the first command that fits its aim and takes effect, and knows whether it did anything', async () => {
  for (const [aim, commands, replies, hit] of exchanges) {
    const { loss, send, reply, outcome } = tapped();
    const fault = loss.arm(aim);
    send(commands);
    replies.forEach(reply);
    assert.equal(await outcome(fault), hit, commands);
  }
});

test('a command that was sent before the fault is hit only if it blocks, and the fault names it as a consumer', async () => {
  for (const [aim, command, isHit] of [
    [consumer('brpop'), 'brpop a 0', true],
    [named('brpop'), 'brpop a 0', false],
    [any, 'brpop a 0', false],
    [consumer('blpop'), 'brpop a 0', false],
    [consumer('rpop'), 'rpop a 2', false],
    [consumer('xread'), 'xread BLOCK 0 streams a 0', true],
    [consumer('xread'), 'xread streams a 0', false],
  ] as const) {
    const { loss, send, reply, outcome } = tapped();
    send(command);
    const fault = loss.arm(aim);
    reply([['a', ['x']]]);
    assert.equal(await outcome(fault), isHit ? command : null);
  }
});

test('a pipeline is answered completely or not at all, except while one of its commands blocks', () => {
  const { loss, tap, send, reply } = tapped();
  void loss.arm(named('del'));
  send('incr a; blpop a 0; del a');
  assert.deepEqual([1, 2, refusal].map(reply), [':1\r\n', '', ':2\r\n-ERR no\r\n']);
  send('incr a; del a; incr a');
  assert.deepEqual([[1, 2, 3].map(reply), tap.release()], [['', '', ''], []]);
  assert.equal(tap.isMidCommand, false);
  tap.sent(Buffer.from('*1\r\n$4\r\nPI'));
  assert.equal(tap.isMidCommand, true);
});

test('a pipeline that ends with WAIT is held back only while one of its replies may be lost', () => {
  const { loss, send, reply } = tapped();
  send('incr a; wait 1 0');
  assert.deepEqual([1, 2].map(reply), [':1\r\n', ':2\r\n']);
  void loss.arm(named('del'));
  send('incr a; del a; wait 1 0');
  assert.deepEqual([1, 2, 3].map(reply), ['', '', '']);
});

test("a subscriber's confirmations and messages are not taken for the replies to its later commands", () => {
  const { loss, tap, send, reply } = tapped();
  void loss.arm(named('ping'));
  send('subscribe a b; ping');
  for (const push of [
    ['subscribe', 'a', 1],
    ['subscribe', 'b', 2],
    ['message', 'a', 'hi'],
  ])
    reply(push);
  tap.received(Buffer.from('>1\r\n$10\r\ninvalidate\r\n'));
  assert.equal(loss.isArmed, true);
  reply(['pong', '']);
  assert.equal(loss.isArmed, false);
});

test('the oldest fault is used first, an owner disarms only its own, and a reset ends all', async () => {
  const { loss, tap, send, reply } = tapped();
  const faults = ['a', 'a', 'b'].map((owner) => loss.arm(any, owner));
  send('incr a');
  reply(1);
  tap.reportHit?.();
  loss.disarm('a', 'closed');
  loss.disarmAll();
  assert.deepEqual(await Promise.all(faults), [
    { hit: ['incr', 'a'], didNothing: false, port: 7 },
    { hit: 'closed' },
    { hit: 'reset' },
  ]);
  assert.equal(loss.isArmed, false);
});

test('the relay trusts the Sentinels only when all that run name the same running master', async (t) => {
  const sentinel = async (master: number) =>
    (await fakeRedis(t, () => ['127.0.0.1', `${master}`])).port;
  const [forN1, forN2] = [await sentinel(5379), await sentinel(5380)];
  const agreeing = ['n2', 'n3'].map((id) => nodeView(id, { sentinelPort: forN2 }));
  const ask = (state: NodeView['state']) =>
    askSentinels(clusterView(nodeView('n1', { state, sentinelPort: forN1 }), ...agreeing), 'main');
  assert.deepEqual([await ask('running'), await ask('paused')], [null, agreeing[0]]);
});
