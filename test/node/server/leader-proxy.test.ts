import assert from 'node:assert/strict';
import { Socket } from 'node:net';
import { mock, type TestContext, test } from 'node:test';
import type { Reply } from '../../../src/core/base/index.ts';
import type { Address } from '../../../src/core/control/index.ts';
import type { SessionSerial } from '../../../src/core/kv/index.ts';
import { ForwardingSessions } from '../../../src/node/server/forward/forwarding-sessions.ts';
import { LeaderProxy, type ProxiedCommand } from '../../../src/node/server/forward/leader-proxy.ts';
import { ClientMemory } from '../../../src/node/server/sockets/client-memory.ts';
import { ConnectionTurns } from '../../../src/node/server/sockets/connection-turns.ts';
import { command } from '../runtime/requests.ts';
import { Changes } from '../transport/changes.ts';
import { FakeLeader } from './fake-leader.ts';

const noLeader: Reply = { type: 'error', text: 'CLUSTERDOWN no leader' };
const uncertain: Reply = {
  type: 'error',
  text: 'UNCERTAIN the connection to the leader was lost: the write may or may not happen',
};
const ok: Reply = { type: 'simple', text: 'OK' };

class Proxied implements ProxiedCommand {
  readonly words: readonly string[];
  readonly database: number;
  readonly protocol = 2;
  readonly mayHaveHappened = false;
  readonly isRepeatable: boolean;
  readonly session: SessionSerial | null;
  readonly replies: Reply[] = [];
  refusal = (): Reply | null => null;
  readonly #changes = new Changes();

  constructor(line: string, session: SessionSerial | null = null, database = 0) {
    const { spec, args } = command(line);
    this.words = [spec.name, ...args];
    this.isRepeatable = spec.kind === 'read';
    this.session = session;
    this.database = database;
  }

  settle(reply: Reply): void {
    this.replies.push(reply);
    this.#changes.happened();
  }

  async settled(): Promise<Reply> {
    await this.#changes.until(() => this.replies.length > 0);
    const [reply] = this.replies;
    assert.ok(reply);
    assert.equal(this.replies.length, 1, 'a command is answered twice');
    return reply;
  }
}

/** Creates a proxy that believes the leader is at `at`. */
function proxyTo(t: TestContext, at: Address | null, password: string | null = null) {
  const context = { leader: at };
  const memory = new ClientMemory(Number.POSITIVE_INFINITY);
  const leaderAddress = () => context.leader;
  const turns = new ConnectionTurns(() => 0);
  const sessions = new ForwardingSessions();
  const login = password === null ? null : ['auth', Buffer.from(password).toString('latin1')];
  const announcedUs: number[] = [];
  const proxy = new LeaderProxy({
    leaderAddress,
    login: () => login,
    tls: null,
    memory,
    turns,
    runLong: (estimatedUs, run) => {
      announcedUs.push(estimatedUs);
      setImmediate(run);
    },
    sessions,
  });
  t.after(() => proxy.close());
  const forward = (line: string, session: SessionSerial | null = null) => {
    const proxied = new Proxied(line, session);
    proxy.forward(proxied);
    return proxied;
  };
  return { context, proxy, forward, announcedUs, sessions };
}

/** Replaces `performance.now` with a clock that the test sets; timers stay real. */
function stopwatch(t: TestContext) {
  const watch = { ms: 1000 };
  mock.method(performance, 'now', () => watch.ms);
  t.after(() => mock.restoreAll());
  return watch;
}

test("a follower forwards a command to the leader and returns the leader's reply", async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward, proxy } = proxyTo(t, leader.address);
  const set = forward('set a b');
  assert.ok(proxy.isBusy);
  await leader.received(1);
  leader.answer('+OK\r\n');
  assert.deepEqual(await set.settled(), ok);
  assert.ok(!proxy.isBusy);
  assert.deepEqual(leader.commands, ['set a b']);
});

test('a follower forwards a large command to the leader in small socket writes, and no later command overtakes it', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  const write = t.mock.method(Socket.prototype, 'write');
  const lines = ['set a 1', `set b ${'xyz'.repeat(1_000_000)}`, 'set c 3'];
  for (const line of lines) forward(line);
  await leader.received(lines.length);
  assert.deepEqual(leader.commands, lines);
  for (const {
    arguments: [written],
  } of write.mock.calls)
    assert.ok(written.length <= 128 * 1024);
});

test('before relaying a 10 MB reply to a client, a follower warns the other nodes that it will be busy', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward, announcedUs } = proxyTo(t, leader.address);
  for (const [at, length] of [1_000_000, 10_000_000].entries()) {
    const getdel = forward('getdel a');
    await leader.received(at + 1);
    leader.answer(`$${length}\r\n${'x'.repeat(length)}\r\n`);
    await getdel.settled();
    assert.equal(announcedUs.length > 0, at === 1);
  }
});

test("a follower forwards a command to the leader together with the client's session id and serial number", async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  for (const serial of [7, 8]) {
    const incr = forward('incr n', { id: 'c', serial, owner: 3 });
    await leader.received(serial - 6);
    leader.answer(`:${serial}\r\n`);
    assert.deepEqual(await incr.settled(), { type: 'integer', value: serial });
  }
  assert.deepEqual(leader.greetings, [
    'raft follower error forwarder',
    'raft session c 7 3',
    'raft session c 8 3',
  ]);
});

const replies: readonly [bytes: string, reply: Reply][] = [
  ['$1\r\nb\r\n', { type: 'bulk', bytes: 'b' }],
  ['$-1\r\n', { type: 'null' }],
  [':7\r\n', { type: 'integer', value: 7 }],
  ['-ERR value is not an integer\r\n', { type: 'error', text: 'ERR value is not an integer' }],
  [
    '*2\r\n$1\r\nb\r\n$-1\r\n',
    { type: 'array', items: [{ type: 'bulk', bytes: 'b' }, { type: 'null' }] },
  ],
];

for (const [bytes, reply] of replies) {
  test(`the leader's reply ${JSON.stringify(bytes)} is passed through unchanged`, async (t) => {
    const leader = await FakeLeader.start(t);
    const sent = proxyTo(t, leader.address).forward('get a');
    await leader.received(1);
    leader.answer(bytes);
    assert.deepEqual(await sent.settled(), reply);
  });
}

test('a follower asks the presumed leader to reject forwarded commands rather than pass them on to a third node', async (t) => {
  const leader = await FakeLeader.start(t);
  proxyTo(t, leader.address).forward('get a');
  await leader.received(1);
  assert.deepEqual(leader.greetings, ['raft follower error forwarder']);
});

test('a follower authenticates with its own configured password when it forwards commands to the leader', async (t) => {
  const leader = await FakeLeader.start(t);
  proxyTo(t, leader.address, 'pässwörd').forward('get a');
  await leader.received(1);
  const password = Buffer.from('pässwörd').toString('latin1');
  assert.deepEqual(leader.greetings, [`auth ${password}`, 'raft follower error forwarder']);
});

test('forwarded commands are pipelined in order on one connection', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  const all = ['set a 1', 'incr n', 'get a'].map((line) => forward(line));
  await leader.received(3);
  leader.answer('+OK\r\n', ':1\r\n', '$1\r\n1\r\n');
  assert.deepEqual(await Promise.all(all.map((proxied) => proxied.settled())), [
    ok,
    { type: 'integer', value: 1 },
    { type: 'bulk', bytes: '1' },
  ]);
  assert.deepEqual(leader.commands, ['set a 1', 'incr n', 'get a']);
  assert.equal(leader.sockets.size, 1, 'on one connection');
});

test('a command that gets "not leader" from a former leader is sent to the new leader exactly once', async (t) => {
  const [deposed, leader] = [await FakeLeader.start(t), await FakeLeader.start(t)];
  const { context, forward } = proxyTo(t, deposed.address);
  const [set, get] = [forward('set a b'), forward('get a')];
  await deposed.received(2);
  context.leader = leader.address;
  deposed.answer('-not leader, leader is n2 at 127.0.0.1:1\r\n');
  await leader.received(1);
  leader.answer('+OK\r\n');
  assert.deepEqual(await set.settled(), ok);
  await leader.received(2);
  leader.answer('$1\r\nb\r\n');
  await get.settled();
  assert.deepEqual(deposed.commands, ['set a b', 'get a']);
  assert.deepEqual(leader.commands, ['set a b', 'get a']);
});

test('a follower resends a forwarded write after a disconnect with the same session id and serial number, for deduplication', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  const [incr, next] = [forward('incr n'), forward('set a b')];
  await leader.received(2);
  leader.hangUp();
  await leader.received(4);
  leader.answer(':1\r\n', '+OK\r\n');
  assert.deepEqual(await incr.settled(), { type: 'integer', value: 1 });
  assert.deepEqual(await next.settled(), ok);
  assert.deepEqual(leader.commands, ['incr n', 'set a b', 'incr n', 'set a b']);
  const [first, second, ...again] = leader.greetings.filter((line) => line.includes('session'));
  assert.notEqual(first, second);
  assert.deepEqual(again, [first, second]);
});

test('a follower retries a forwarded write on the new leader if the deposed leader reports its outcome as unknown', async (t) => {
  const [isolated, leader] = [await FakeLeader.start(t), await FakeLeader.start(t)];
  const { context, forward } = proxyTo(t, isolated.address);
  const [incr, set] = [forward('incr n'), forward('set a b')];
  await isolated.received(2);
  isolated.answer('-UNCERTAIN leadership lost\r\n');
  context.leader = leader.address;
  await leader.received(2);
  leader.answer(':1\r\n', '+OK\r\n');
  assert.deepEqual(await incr.settled(), { type: 'integer', value: 1 });
  assert.deepEqual(await set.settled(), ok);
});

/**
 * Errors that a leader returns before it checks whether a retried write has already run. They do not reveal whether the
 * first attempt took effect.
 */
const refusals = [
  "OOM command not allowed when used memory > 'maxmemory'.",
  'BUSY too many writes are waiting for a quorum; this one will not happen; try again',
  'ERR max number of clients reached',
];

for (const text of refusals) {
  test(`a follower reports a forwarded write's outcome as unknown if the connection drops and the retry gets "${text}"`, async (t) => {
    const leader = await FakeLeader.start(t);
    const { forward } = proxyTo(t, leader.address);
    const incr = forward('incr n');
    await leader.received(1);
    leader.hangUp();
    await leader.received(2);
    leader.answer(`-${text}\r\n`);
    assert.deepEqual(await incr.settled(), uncertain);
    const next = forward('incr n');
    await leader.received(3);
    leader.answer(`-${text}\r\n`);
    assert.deepEqual(await next.settled(), { type: 'error', text });
  });
}

test('a command sent to an unresponsive leader is retried on the next leader', async (t) => {
  const [hanging, leader] = [await FakeLeader.start(t), await FakeLeader.start(t)];
  const { context, forward } = proxyTo(t, hanging.address);
  const incr = forward('incr n');
  await hanging.received(1);
  context.leader = leader.address;
  await leader.received(1);
  leader.answer(':1\r\n');
  assert.deepEqual(await incr.settled(), { type: 'integer', value: 1 });
});

test('a follower resends a forwarded read after losing its connection to the leader', async (t) => {
  const leader = await FakeLeader.start(t);
  const get = proxyTo(t, leader.address).forward('get a');
  await leader.received(1);
  leader.hangUp();
  await leader.received(2);
  leader.answer('$1\r\nb\r\n');
  assert.deepEqual(await get.settled(), { type: 'bulk', bytes: 'b' });
});

test('the proxy reconnects to a leader that closed an idle connection', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  const first = forward('set a 1');
  await leader.received(1);
  leader.answer('+OK\r\n');
  await first.settled();
  leader.hangUp();
  await leader.connections(0);
  const second = forward('get a');
  await leader.received(2);
  leader.answer('$1\r\n1\r\n');
  assert.deepEqual(await second.settled(), { type: 'bulk', bytes: '1' });
});

test('a command waits until a leader is known', async (t) => {
  const leader = await FakeLeader.start(t);
  const { context, forward } = proxyTo(t, null);
  const set = forward('set a b');
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(set.replies.length, 0);
  context.leader = leader.address;
  await leader.received(1);
  leader.answer('+OK\r\n');
  assert.deepEqual(await set.settled(), ok);
});

test('a follower retries forwarding a command until it can connect to the leader', async (t) => {
  const leader = await FakeLeader.start(t);
  const { context, forward } = proxyTo(t, { host: '127.0.0.1', port: 1 });
  const set = forward('set a b');
  context.leader = leader.address;
  await leader.received(1);
  leader.answer('+OK\r\n');
  assert.deepEqual(await set.settled(), ok);
});

test('a command that waits 5 s for a leader is answered with CLUSTERDOWN', async (t) => {
  const watch = stopwatch(t);
  const { forward, proxy } = proxyTo(t, null);
  const [set, get] = [forward('set a b'), forward('get a')];
  watch.ms += 4999;
  const late = forward('set a c');
  await new Promise((resolve) => setTimeout(resolve, 50));
  assert.equal(set.replies.length, 0);
  watch.ms += 1;
  assert.deepEqual(await set.settled(), noLeader);
  assert.deepEqual(await get.settled(), noLeader);
  assert.equal(late.replies.length, 0, 'each waits for 5 s of its own');
  watch.ms += 4999;
  assert.deepEqual(await late.settled(), noLeader);
  assert.ok(!proxy.isBusy);
});

test('a follower replies CLUSTERDOWN once the presumed leader has answered a forwarded command with "not leader" for 5 s', async (t) => {
  const watch = stopwatch(t);
  const leader = await FakeLeader.start(t);
  const set = proxyTo(t, leader.address).forward('set a b');
  for (let count = 1; count <= 3; count += 1) {
    await leader.received(count);
    leader.answer('-not leader\r\n');
  }
  await leader.received(4);
  watch.ms += 5000;
  leader.answer('-not leader\r\n');
  assert.deepEqual(await set.settled(), noLeader);
});

/**
 * The errors that a client gets when its command was forwarded to the leader but the leader's reply can no longer
 * arrive.
 */
const finalErrors = [
  { line: 'set a b', reply: uncertain, errorName: 'UNCERTAIN' },
  { line: 'get a', reply: noLeader, errorName: 'CLUSTERDOWN' },
];

for (const { line, reply, errorName } of finalErrors) {
  test(`a forwarded "${line}" that gets no valid RESP reply within 5 s fails with ${errorName}`, async (t) => {
    const watch = stopwatch(t);
    const leader = await FakeLeader.start(t);
    const sent = proxyTo(t, leader.address).forward(line);
    await leader.received(1);
    watch.ms += 5000;
    leader.answer('HTTP/1.1 400 Bad Request\r\n\r\n');
    assert.deepEqual(await sent.settled(), reply);
  });

  test(`"${line}" sent to an unresponsive leader fails with ${errorName} if a new leader appears only after 5 s`, async (t) => {
    const watch = stopwatch(t);
    const [hanging, leader] = [await FakeLeader.start(t), await FakeLeader.start(t)];
    const { context, forward } = proxyTo(t, hanging.address);
    mock.timers.enable({ apis: ['setTimeout'] });
    t.after(() => mock.timers.reset());
    const sent = forward(line);
    await hanging.received(1);
    watch.ms += 5000;
    mock.timers.tick(5000);
    assert.equal(sent.replies.length, 0, 'the node still leads');
    context.leader = leader.address;
    mock.timers.tick(100);
    assert.deepEqual(sent.replies, [reply]);
    await hanging.connections(0);
    const next = forward('get b');
    await leader.received(1);
    leader.answer('$-1\r\n');
    assert.deepEqual(await next.settled(), { type: 'null' });
  });
}

test('closing the proxy disconnects from the leader and leaves pending commands unanswered', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward, proxy } = proxyTo(t, leader.address);
  const all = ['set a 1', 'get a'].map((line) => forward(line));
  await leader.received(1);
  proxy.close();
  await leader.connections(0);
  assert.deepEqual(
    all.flatMap((proxied) => proxied.replies),
    [],
  );
});

test('a write waits for a free session, which a reply or the closing of a proxy gives back', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward, proxy, sessions } = proxyTo(t, leader.address);
  for (let count = 0; count < 999; count += 1) sessions.take();
  for (const line of ['incr a', 'incr b']) forward(line);
  await leader.received(1);
  leader.answer(':1\r\n');
  await leader.received(2);
  assert.match(leader.greetings.join(), /,raft session (\S+) 1,raft session \1 2$/);
  proxy.close();
  assert.equal(sessions.take()?.serial, 3);
});

test('a forwarded write that has lost its permission is refused in its turn, and is UNCERTAIN if it was sent before', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  const denied: Reply = { type: 'error', text: 'NOPERM' };
  const [allowed, unsent, sent] = [forward('set a 1'), forward('set b 1'), forward('set c 1')];
  unsent.refusal = () => denied;
  await leader.received(1);
  leader.answer('+OK\r\n');
  await leader.received(2);
  sent.refusal = () => denied;
  leader.hangUp();
  assert.deepEqual(await sent.settled(), uncertain);
  assert.deepEqual([allowed.replies, unsent.replies], [[ok], [denied]]);
  assert.deepEqual(leader.commands, ['set a 1', 'set c 1']);
});

test('a follower that knows no leader any more waits 5 s for the reply of the last one', async (t) => {
  const watch = stopwatch(t);
  const leader = await FakeLeader.start(t);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { context, forward } = proxyTo(t, leader.address);
  const [early, late, unanswered] = [forward('set a 1'), forward('set b 1'), forward('set c 1')];
  await leader.received(3);
  context.leader = null;
  watch.ms += 4999;
  t.mock.timers.tick(100);
  leader.answer('+OK\r\n');
  assert.deepEqual(await early.settled(), ok);
  watch.ms += 1;
  leader.answer('-UNCERTAIN leadership lost\r\n');
  assert.deepEqual(await late.settled(), { type: 'error', text: 'UNCERTAIN leadership lost' });
  t.mock.timers.tick(100);
  assert.deepEqual(unanswered.replies, [uncertain]);
});

test('a follower notices a new leader whose address differs only in its host', async (t) => {
  const watch = stopwatch(t);
  const leader = await FakeLeader.start(t);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { context, forward } = proxyTo(t, leader.address);
  const set = forward('set a 1');
  await leader.received(1);
  context.leader = { ...leader.address, host: 'localhost' };
  watch.ms += 5000;
  t.mock.timers.tick(100);
  assert.deepEqual(set.replies, [uncertain]);
});

test('the writes behind one that a full leader has turned away do not count as UNCERTAIN', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  const text = 'ERR max number of clients reached';
  for (const [at, set] of [forward('set a 1'), forward('set b 1')].entries()) {
    await leader.received(2 + at);
    leader.answer(`-${text}\r\n`);
    assert.deepEqual(await set.settled(), { type: 'error', text });
  }
});

test('a follower goes on sending a large command when its full socket drains', async (t) => {
  const leader = await FakeLeader.start(t);
  const { forward } = proxyTo(t, leader.address);
  const { mock: writes } = t.mock.method(Socket.prototype, 'write');
  forward('set a 1');
  await leader.received(1);
  const socket = writes.calls.find((call) => `${call.arguments[0]}`.includes('forwarder'))?.this;
  assert.ok(socket instanceof Socket);
  socket.cork();
  const line = `set b ${'x'.repeat(300_000)}`;
  forward(line);
  await new Promise((resolve) => setImmediate(resolve));
  assert.ok(socket.writableNeedDrain);
  socket.uncork();
  await leader.received(2);
  assert.equal(leader.commands[1], line);
});
