import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate as turnOfTheLoop } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import type { ForcedEvent, StepReport } from '../../../src/core/control/index.ts';
import { defaultRaftOptions, type Message } from '../../../src/core/raft/index.ts';
import type { Replica } from '../../../src/core/replica/index.ts';
import { ClockReader } from '../../../src/node/runtime/clock-reader.ts';
import { forceEvent } from '../../../src/node/runtime/force-event.ts';
import type { FaultyTransport } from '../../../src/node/transport/index.ts';
import {
  appendEntries,
  appendEntriesReply,
  ofType,
  rejection,
  theOnly,
} from '../../core/raft/messages.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { connection } from '../../core/replica/replica-node.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { drive, lead, setSpeed, turns } from './driven-node.ts';
import { request } from './requests.ts';

test('requests that arrive in the same event loop turn are persisted in one disk write', async (t) => {
  const node = drive(t);
  await lead(node);
  const client = connection();
  for (let at = 0; at < 20; at += 1) node.driver.request(request(client, `set key${at} x`));
  assert.equal(node.handlers.persists.length, 0, 'nothing is done before the turn');
  await turns(2);
  assert.deepEqual(
    node.handlers.persists.map(({ entries }) => entries.length),
    [20],
  );
});

test('the replies to writes persisted together are delivered in one batch', async (t) => {
  const node = drive(t);
  await lead(node);
  const client = connection();
  for (let at = 0; at < 20; at += 1) node.driver.request(request(client, `set key${at} x`));
  await turns(2);
  node.handlers.sync();
  await turns(2);
  assert.deepEqual(
    node.handlers.batches.map((answers) => answers.length),
    [20],
  );
});

test('requests that arrive during a disk write are batched into the next write', async (t) => {
  const node = drive(t);
  await lead(node);
  const client = connection();
  for (const round of [1, 2, 3]) {
    node.driver.request(request(client, `set round ${round}`));
    await turns(2);
  }
  assert.deepEqual(
    node.handlers.persists.map(({ entries }) => entries.length),
    [1],
  );
  node.handlers.sync();
  await turns(2);
  assert.deepEqual(
    node.handlers.persists.map(({ entries }) => entries.length),
    [1, 2],
  );
  assert.equal(node.handlers.answers.length, 1);
  node.handlers.sync();
  await turns(2);
  assert.equal(node.handlers.answers.length, 3);
});

/** Submits `count` reads at once. A few thousand of them take far longer than the time budget of one event loop turn. */
function flood({ driver }: ReturnType<typeof drive>, count: number): void {
  const read = request(connection('local'), `mget ${'a '.repeat(50)}a`);
  for (let at = 0; at < count; at += 1) driver.request({ ...read });
}

/** Lets a millisecond pass whenever the clock is read, so that a few hundred requests are a flood on any machine. */
function slowDown(t: TestContext): void {
  let nowMs = 0;
  t.mock.method(performance, 'now', () => {
    nowMs += 1;
    return nowMs;
  });
}

test('a flood of requests is spread over several event loop turns', async (t) => {
  const node = drive(t);
  slowDown(t);
  flood(node, 500);
  await turns(2);
  const answered = node.handlers.answers.length;
  assert.ok(answered > 0);
  assert.ok(answered < 500, 'all were taken in one turn');
  while (node.handlers.answers.length < 500) await turnOfTheLoop();
  assert.ok(node.handlers.batches.length > 2);
});

test('requests spread over several event loop turns are handled in their order of arrival', async (t) => {
  const node = drive(t);
  const client = connection('local');
  slowDown(t);
  const sent = Array.from({ length: 500 }, () => request(client, 'get a'));
  for (const each of sent) node.driver.request(each);
  while (node.handlers.answers.length < sent.length) await turnOfTheLoop();
  assert.ok(node.handlers.answers.every((answer, at) => answer.request === sent[at]));
  assert.ok(node.handlers.batches.length > 2);
});

test('a leader sends its heartbeats during a flood of requests', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  await lead(node);
  flood(node, 50_000);
  node.clock.advance(defaultRaftOptions.heartbeatIntervalMs);
  while (node.handlers.messages.length === 0) await turnOfTheLoop();
  assert.equal(ofType(node.handlers.messages, 'AppendEntries').length, 2);
  assert.ok(node.handlers.answers.length < 40_000, 'the heartbeats waited for the requests');
});

test('a follower receives heartbeats during a flood of requests', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  flood(node, 50_000);
  node.driver.message(appendEntries(n2, n1, 1));
  while (node.replica.raftState.leaderId !== n2) await turnOfTheLoop();
  assert.ok(node.handlers.answers.length < 40_000, 'the heartbeat waited for the requests');
});

test('after the thread was blocked, heartbeats that arrived meanwhile are handled before the election timer fires', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  const { port1, port2 } = endWithTest(t, new MessageChannel());
  port1.on('message', (message: Message) => node.driver.message(message));
  node.driver.message(appendEntries(n2, n1, 1));
  await turns(3);
  node.handlers.sync();
  node.clock.advance(10_000);
  port2.postMessage(appendEntries(n2, n1, 1, { round: 2 }));
  stall(25);
  await turns(5);
  assert.equal(node.replica.raftState.role, 'follower');
  assert.ok(node.replica.raftState.electionDeadlineMs > 10_000, 'the heartbeat has been heard');
});

/** Blocks the thread, as a long garbage collection would. */
function stall(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

test('the election timer fires even when no input arrives', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  node.clock.advance(600);
  while (node.replica.raftState.role !== 'preCandidate') await turnOfTheLoop();
  await turns(1);
  assert.equal(ofType(node.handlers.messages, 'PreVote').length, 2);
  assert.deepEqual(
    node.handlers.events.map(({ type }) => type),
    ['becamePreCandidate'],
  );
});

test('a backlog of committed entries is applied in batches of at most applyEntriesMax', async (t) => {
  const node = drive(t);
  await lead(node);
  const client = connection();
  const count = 3 * defaultRaftOptions.applyEntriesMax;
  for (let at = 0; at < count; at += 1) node.driver.request(request(client, `set key${at} x`));
  while (node.handlers.answers.length < count) {
    node.handlers.sync();
    await turnOfTheLoop();
  }
  assert.ok(
    node.handlers.batches.every(({ length }) => length <= defaultRaftOptions.applyEntriesMax),
  );
});

test('the fastFailover option makes a follower treat its leader as gone as soon as their connection drops', async (t) => {
  const node = drive(t, [n1, n2, n3], { fastFailover: true });
  node.driver.message(appendEntries(n2, n1, 1));
  await turns(3);
  assert.equal(node.replica.raftState.leaderId, n2);
  node.driver.push({ type: 'peerLost', peer: n2 });
  await turns(3);
  assert.equal(node.replica.raftState.leaderId, null);
});

test("a request to take a snapshot is answered after the snapshot's last chunk is written", async (t) => {
  const node = drive(t, [n1], { snapshotChunkBytesMax: 8 });
  await lead(node);
  const request = { command: { type: 'snapshot' } } as const;
  node.driver.push({ type: 'admin', request });
  while (node.handlers.adminAnswers.length === 0) {
    await turnOfTheLoop();
    node.handlers.sync();
  }
  assert.deepEqual(node.handlers.adminAnswers, [{ request, outcome: { type: 'done' } }]);
  const chunks = node.handlers.persists.flatMap(
    ({ snapshot }) => snapshot?.chunks.map(({ isLast }) => isLast) ?? [],
  );
  assert.deepEqual(chunks, [...Array(chunks.length - 1).fill(false), true]);
});

test('a leader reads a snapshot chunk from disk and sends it to a lagging follower', async (t) => {
  const node = drive(t, [n1, n2, n3], { trailingBytesMax: 0 });
  await lead(node);
  node.driver.message(appendEntriesReply(n3, n1, 1, { match: 1 }));
  while (node.replica.raftState.lastApplied === 0) await turnOfTheLoop();
  node.driver.push({ type: 'admin', request: { command: { type: 'snapshot' } } });
  while (node.replica.raftState.snapshot.index === 0) {
    await turnOfTheLoop();
    node.handlers.sync();
  }
  const short = rejection(1, { term: null, index: 1 });
  node.driver.message(appendEntriesReply(n2, n1, 1, { rejection: short }));
  await turns(3);
  const [read] = node.handlers.chunkReads;
  assert.deepEqual(read?.request, { peer: n2, snapshotIndex: 1, number: 0 });
  assert.deepEqual(ofType(node.handlers.messages, 'InstallSnapshot'), []);
  const chunk = node.handlers.persists.at(-1)?.snapshot?.chunks[0];
  assert.ok(chunk);
  read?.onRead(chunk);
  await turns(3);
  assert.deepEqual(theOnly(node.handlers.messages, 'InstallSnapshot').chunk, chunk);
});

test("a node ignores all inputs after its driver's stop() is called", async (t) => {
  const node = drive(t);
  await lead(node);
  const client = connection();
  node.driver.request(request(client, 'set a b'));
  await turns(2);
  node.driver.request(request(client, 'set a c'));
  node.driver.stop();
  node.handlers.sync();
  node.driver.request(request(client, 'set a d'));
  node.driver.message(appendEntriesReply(n2, n1, 9));
  node.clock.advance(60_000);
  await turns(5);
  assert.equal(node.handlers.persists.length, 1);
  assert.equal(node.handlers.answers.length, 0);
});

test("pausing the cluster's clock stops a node's timers and holds its incoming Raft messages until the clock resumes", async (t) => {
  const node = drive(t, [n1, n2, n3]);
  setSpeed(node, 0);
  node.clock.advanceTo(10_000);
  node.driver.message(appendEntries(n2, n1, 1));
  node.driver.message(appendEntries(n3, n1, 2));
  stall(25);
  await turns(5);
  assert.equal(node.replica.raftState.role, 'follower');
  assert.equal(node.replica.raftState.currentTerm, 0);
  assert.deepEqual(
    node.held.first(9).map(({ message }) => message.from),
    [n2, n3],
  );
  setSpeed(node, 1);
  await turns(2);
  assert.equal(node.replica.raftState.leaderId, n3);
  assert.deepEqual(node.held.first(9), []);
});

test("a node still answers a client's write while the clock that drives its Raft timers is paused", async (t) => {
  const node = drive(t);
  await lead(node);
  setSpeed(node, 0);
  node.driver.request(request(connection(), 'set a b'));
  await turns(2);
  node.handlers.sync();
  await turns(2);
  assert.equal(node.handlers.answers[0]?.outcome.type, 'simple');
});

test('a forced election timeout starts exactly one PreVote round, without delay', async (t) => {
  const node = drive(t, [n1, n2]);
  setSpeed(node, 0);
  const { driver, replica } = node;
  const timed = {
    driver,
    replica,
    transport: { nextDueMs: Number.POSITIVE_INFINITY } as FaultyTransport,
    counts: { sent: new Map(), received: new Map() },
  };
  const report = new Promise((resolve) => {
    forceEvent(timed, { type: 'electionTimeout' }, resolve);
  });
  assert.equal(ofType(node.handlers.messages, 'PreVote').length, 1);
  await report;
  assert.equal(ofType(node.handlers.messages, 'PreVote').length, 1, 'it happens once');
});

test("forcing one node's election timeout notifies the other nodes that the cluster's timing was disturbed", async (t) => {
  const node = drive(t, [n1, n2]);
  const other = new ClockReader(node.clock);
  assert.ok(!other.hasNews);
  node.driver.electionTimeout();
  assert.ok(other.hasNews);
});

test('adjusting the clock signals a node to drop its leader lease, unless the node is configured to trust the clock', (t) => {
  const { clock } = drive(t, [n1, n2]);
  const heard = [false, true].map((isTrusted) => {
    const reader = new ClockReader(clock, Date.now, isTrusted);
    const types: string[] = [];
    clock.countChange();
    reader.update({ handle: ({ type }) => void types.push(type) } as Replica);
    return types;
  });
  assert.deepEqual(heard, [['clock', 'timeDisturbed'], ['clock']]);
});

test("the host's sleep counts for expiry, but a jump of the date alone does not", (t) => {
  const { clock } = drive(t, [n1, n2]);
  const host = { dateMs: 0, sleptMs: [0, 0, 60_000] };
  const reader = new ClockReader(clock, () => host.dateMs, false, {
    take: () => host.sleptMs.shift() ?? assert.fail(),
  });
  const counted: number[] = [];
  const replica = {
    handle() {},
    hangEnded: (ms: number) => counted.push(ms),
  } as unknown as Replica;
  for (const dateMs of [0, 1, 600_000, 660_000]) {
    host.dateMs = dateMs;
    reader.update(replica);
  }
  assert.deepEqual(counted, [60_000]);
});

test('a follower calls its whenIdle() callback only after its pending disk write has finished', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  setSpeed(node, 0);
  node.driver.deliver(appendEntries(n2, n1, 1));
  let isIdle = false;
  node.driver.whenIdle(() => {
    isIdle = true;
  });
  await turns(5);
  assert.equal(node.handlers.persists.length, 1);
  assert.ok(!isIdle, 'the write is still in progress');
  node.handlers.sync();
  await turns(2);
  assert.ok(isIdle);
  assert.equal(ofType(node.handlers.messages, 'AppendEntriesReply').length, 1);
});

test('a new leader reports its becameLeader event before it sends its first AppendEntries', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  await lead(node);
  const { sent } = node.handlers;
  const at = sent.indexOf('becameLeader');
  assert.ok(at >= 0 && at < sent.indexOf('AppendEntries'), sent.join(' '));
});

test('slow requests with many arguments are handled one per event loop turn', async (t) => {
  const node = drive(t);
  await lead(node);
  // Each request takes 10 ms by this clock, which the driver reads.
  let nowMs = 0;
  t.mock.method(performance, 'now', () => {
    nowMs += 10;
    return nowMs;
  });
  const client = connection();
  const line = `del ${'k '.repeat(1000)}k`;
  for (let at = 0; at < 20; at += 1) node.driver.request(request(client, line));
  const { log } = node.replica.raftState;
  for (let before = log.lastIndex; before < 21; before = log.lastIndex) {
    await turns(1);
    assert.ok(log.lastIndex <= before + 1, `${log.lastIndex - before} requests in one turn`);
  }
});

/**
 * Starts a leader with `performance.now` frozen. The result includes `write`, which submits writes through
 * `driver.promptly`.
 */
async function leadPromptly(t: TestContext) {
  const time = { nowMs: 0 };
  t.mock.method(performance, 'now', () => time.nowMs);
  const node = drive(t);
  await lead(node);
  const { driver, replica } = node;
  await new Promise<void>((resolve) => driver.whenIdle(resolve));
  /** Submits `count` writes and returns how many of them were appended to the log synchronously. */
  const write = (count: number) => {
    const before = replica.raftState.log.lastIndex;
    driver.promptly(() => {
      for (let at = 0; at < count; at += 1) driver.request(request(connection(), 'set a b'));
    });
    return replica.raftState.log.lastIndex - before;
  };
  return { ...node, time, write };
}

test('a node appends a batch of writes to its log immediately when idle, but queues a batch that directly follows', async (t) => {
  const { handlers, write } = await leadPromptly(t);
  assert.equal(write(5), 5);
  assert.deepEqual(
    handlers.persists.map(({ entries }) => entries.length),
    [5],
  );
  assert.equal(write(5), 0);
});

test('client requests that arrive just after an event loop stall are batched into one disk write', async (t) => {
  const { handlers, write, time } = await leadPromptly(t);
  time.nowMs += 100;
  assert.deepEqual([write(1), write(1)], [0, 0]);
  await turns(2);
  assert.deepEqual(
    handlers.persists.map(({ entries }) => entries.length),
    [2],
  );
});

test("a node's measurement of a disk write slows down when the cluster runs in slow motion, and ignores clock jumps", async (t) => {
  const node = drive(t);
  t.mock.timers.enable({ apis: ['setInterval'] });
  await lead(node);
  node.driver.request(request(connection(), 'set key x'));
  await turns(2);
  node.clock.advance(60_000);
  const waitedMs: unknown[] = [];
  for (const speed of [0, 0.1, 1]) {
    setSpeed(node, speed);
    t.mock.timers.tick(50);
    await turns(2);
    waitedMs.push(node.replica.raftState.durable.writing?.waitedMs);
  }
  assert.deepEqual(waitedMs, [0, 5, 55]);
});

for (const name of ['eval', 'eval_ro'])
  test(`on a slow machine, a pipeline of ${name} commands is spread over many event loop turns`, async (t) => {
    const node = drive(t);
    await lead(node);
    let nowMs = performance.now();
    t.mock.method(performance, 'now', () => {
      nowMs += 15;
      return nowMs;
    });
    for (let at = 0; at < 20; at += 1)
      node.driver.request(request(connection(), `${name} return(1) 0`));
    const { batches } = node.handlers;
    while (batches.flat().length < 20) {
      await turns(1);
      node.handlers.sync();
    }
    for (const { length } of batches) assert.ok(length <= 3, `${length} in one turn`);
  });

test('a leader warns its followers just before a long task blocks its event loop', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  await lead(node);
  const lastSent: (string | undefined)[] = [];
  const run = () => {
    lastSent.push(node.handlers.messages.splice(0).findLast(({ to }) => to === n2)?.type);
    node.clock.advance(defaultRaftOptions.heartbeatIntervalMs);
  };
  node.driver.promptly(() => node.driver.runLong(100_000, run));
  await turns(2);
  assert.deepEqual(lastSent, ['LongTurn']);
  node.driver.request(request(connection(), 'set a 1'));
  node.driver.runLong(100_000, run);
  node.driver.runLong(100_000, run);
  await turns(4);
  assert.deepEqual(lastSent, ['LongTurn', 'LongTurn', 'LongTurn']);
});

test('a single step delays, loses or delivers one held message, or fires the earliest timer', async (t) => {
  const node = drive(t, [n1, n2, n3]);
  setSpeed(node, 0);
  t.mock.method(node.handlers, 'persist', (_: unknown, onPersisted: () => void) => onPersisted());
  const transport = {
    nextDueMs: 1,
    deliverNext(): void {
      this.nextDueMs = Infinity;
    },
  };
  const timed = {
    ...node,
    transport: transport as unknown as FaultyTransport,
    counts: { sent: new Map(), received: new Map() },
  };
  const step = (event: ForcedEvent | null) =>
    new Promise<StepReport>((resolve) => forceEvent(timed, event, resolve));
  for (const term of [1, 2, 3]) node.driver.message(appendEntries(n2, n1, term));
  let report = await step(null);
  for (const [type, term, heldTerms] of [
    ['delay', 0, [2, 3, 1]],
    ['lose', 0, [3, 1]],
    ['message', 3, [1]],
  ] as const) {
    report = await step({ type, number: report.held[0]?.number ?? assert.fail() });
    assert.deepEqual(
      [report.term, report.held.map(({ message }) => message.term), report.nextTimerAtMs],
      [term, heldTerms, 1],
    );
  }
  report = await step({ type: 'timer' });
  assert.deepEqual(
    [report.role, report.nextTimerAtMs],
    ['follower', node.replica.raftState.electionDeadlineMs],
  );
  node.clock.advanceTo(report.nextTimerAtMs);
  assert.equal((await step({ type: 'timer' })).role, 'preCandidate');
});
