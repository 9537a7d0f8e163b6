/** Tests the logic of `lab up` without I/O, using nodes that run in this thread. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Intent, leaderOf, nodeId, parseVerbLine } from '../../../src/core/control/index.ts';
import { readLabCommand } from '../../../src/lab/grader/live/lab-commands.ts';
import { LiveBoard } from '../../../src/lab/grader/live/live-board.ts';
import { LiveEngine } from '../../../src/lab/grader/live/live-engine.ts';
import { liveLimits } from '../../../src/lab/grader/live/live-limits.ts';
import { LiveLinks } from '../../../src/lab/grader/live/live-links.ts';
import { LiveRun } from '../../../src/lab/grader/live/live-run.ts';
import { PacedClock } from '../../../src/lab/grader/live/paced-clock.ts';
import {
  AnswerReader,
  type LabNodeClass,
  nodesOfClass,
  PaperRaft,
  raftWithout,
} from '../../../src/lab/harness/index.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { ForwardingRaft } from '../harness/forwarding-raft.ts';

/** Returns a three-node cluster whose leader is n1. */
function liveLab(NodeClass: LabNodeClass = PaperRaft, proxies = true) {
  const carryOut = nodesOfClass(NodeClass);
  const board = new LiveBoard({ cluster: 'lab', dateMs: () => 0, onChange() {}, onLines() {} });
  const run = new LiveRun(board, 3, 1, proxies);
  const engine = new LiveEngine(board, run);
  const act = (line: string) => {
    carryOut(engine.act(parseVerbLine(line) as Intent));
    run.refresh();
  };
  const pass = (ms: number) => {
    const untilMs = run.moment.nowMs + ms;
    while (run.moment.nowMs < untilMs || run.dueAtMs <= untilMs) carryOut(run.advance(untilMs));
  };
  /** Sends a command and returns an object whose `reply` is filled in when the reply arrives. */
  const send = (node: string, ...words: string[]) => {
    const read = readLabCommand(node, words);
    const call = { reply: 'node' in read ? '' : encodeReply(read, 2).trim() };
    if ('node' in read) {
      run.request(read, (reply) => {
        call.reply = encodeReply(reply, 2).trim();
      });
    }
    pass(0);
    return call;
  };
  const ask = (node: string, ...words: string[]) => {
    const call = send(node, ...words);
    while (call.reply === '') pass(10);
    return call.reply;
  };
  carryOut(run.start());
  act('timeout n1');
  pass(20);
  return {
    board,
    run,
    act,
    pass,
    send,
    ask,
    logs: () => run.moment.nodes.map((n) => n.log.length),
  };
}

test('a request sent to a follower is forwarded to the leader, waiting for an election if necessary', () => {
  const { act, ask } = liveLab();
  assert.equal(ask('n2', 'SET', 'a', '\xef\xbb\xbf\xc3\xa9\0'), '+OK');
  act('kill leader');
  assert.equal(ask('n3', 'get', 'a'), '$6\r\n\xef\xbb\xbf\xc3\xa9\0');
  assert.equal(ask('n3', 'get', 'b'), '$-1');
});

test('when the leader dies, a pending write fails with UNCERTAIN and a pending read is retried', () => {
  const { act, send, pass, run } = liveLab();
  const [write, read] = [send('n2', 'set', 'a', '1'), send('n2', 'get', 'b')];
  act('kill n1');
  pass(1000);
  assert.match(write.reply, /^-UNCERTAIN the connection to the leader was lost/);
  assert.equal(read.reply, '$-1');
  assert.equal(run.moment.calls.filter(({ command }) => command.op === 'set').length, 1);
});

test('requests to an isolated or paused node fail with an error instead of hanging', () => {
  const { act, ask, send, run, logs, board } = liveLab();
  act('isolate n3');
  assert.equal(ask('n3', 'set', 'a', '1'), '-CLUSTERDOWN no leader');
  assert.deepEqual(logs(), [0, 0, 0]);
  act('isolate n1');
  act('pause n2');
  const [write, read] = [send('n1', 'set', 'a', '1'), send('n1', 'get', 'a')];
  assert.equal(ask('n2', 'get', 'a'), '-CLUSTERDOWN n2 is paused');
  assert.match(write.reply, /^-UNCERTAIN no quorum answered in time/);
  assert.equal(read.reply, '-CLUSTERDOWN no quorum answered in time');
  run.refresh();
  assert.equal(board.view.nodes[0]?.requests?.waitingCount, 0);
});

test('a paused leader is replaced, and becomes a follower when it resumes', () => {
  const { act, pass, board, run } = liveLab();
  act('pause leader');
  pass(1000);
  assert.equal(run.moment.nodes[0]?.role, 'leader');
  assert.notEqual(leaderOf(board.view)?.id ?? 'n1', 'n1');
  act('undo');
  pass(100);
  assert.equal(run.moment.nodes[0]?.role, 'follower');
});

test('while time is stopped, pending messages can be delayed, dropped and delivered one at a time', () => {
  const { act, send, board, logs } = liveLab();
  act('speed 0');
  const write = send('n1', 'set', 'a', '1');
  act('speed 0');
  const held = () => board.view.held.flatMap((one) => (one.type === 'message' ? [one] : []));
  const [toN2, toN3] = held();
  act(`delay ${toN2?.number}`);
  assert.deepEqual(held(), [toN3, toN2]);
  act('step');
  assert.deepEqual([logs(), write.reply], [[1, 0, 1], '']);
  act(`lose ${toN2?.number}`);
  act('step');
  assert.deepEqual([logs(), write.reply], [[1, 0, 1], '+OK']);
});

test('a slow link delays messages, and cutting the link drops the messages in flight', () => {
  const { act, send, pass, logs } = liveLab();
  act('link n1 n2 --delay 60');
  act('link n1 n3 --delay 60');
  send('n1', 'set', 'a', '1');
  pass(55);
  assert.deepEqual(logs(), [1, 0, 0]);
  act('cut n1 n3');
  pass(20);
  assert.deepEqual(logs(), [1, 1, 0]);
});

test("the lab reports a Leader Completeness violation when a student's Raft elects a leader that lacks a committed entry", () => {
  const { act, ask, pass, board, run } = liveLab(raftWithout['vote-restriction']);
  act('kill n3');
  assert.equal(ask('n1', 'set', 'a', '1'), '+OK');
  act('kill n1');
  act('restart n3');
  act('timeout n3');
  pass(1000);
  assert.match(
    board.view.faults.harm ?? '',
    /^Leader Completeness .* n3 leads term 2 without SET a 1/,
  );
  assert.equal(run.harms[0], board.view.faults.harm);
});

test('a lab cluster whose Raft log is full rejects writes with OOM and still serves reads', () => {
  const { ask, logs } = liveLab();
  const value = '\x01'.repeat(liveLimits.textBytesMax);
  let reply = '+OK';
  for (let count = 0; reply === '+OK' && count < 1000; count += 1)
    reply = ask('n1', 'set', 'a', value);
  assert.match(reply, /^-OOM the log is full.* SET ends at 5000 entries or 512 KiB/);
  // In JSON each of these bytes takes six characters, so a write takes just over 6 KiB.
  assert.equal(logs()[0], 85);
  assert.equal(ask('n1', 'get', 'a'), `$1024\r\n${value}`);
});

test('a cluster of student nodes returns distinct errors for unsupported commands, invalid arguments and too many pending requests', () => {
  const { ask, act, send } = liveLab();
  assert.match(ask('n1', 'incr', 'a'), /^-ERR unknown command 'incr'.* GET and SET/);
  assert.match(ask('n1', 'set', 'a', '1', 'nx'), /without options/);
  assert.match(ask('n1', 'set', 'a', '\xff'), /must be UTF-8/);
  assert.match(ask('n1', 'get', 'k'.repeat(1025)), /at most 1024 bytes/);
  assert.throws(() => act('add'), /does not support add/);
  act('pause n2');
  for (let count = 0; count < liveLimits.requestsMax; count += 1) send('n2', 'get', 'a');
  assert.match(ask('n1', 'get', 'a'), /^-BUSY/);
});

test("the grader's output limit is large enough for a student's node to acknowledge a full log of writes at once", () => {
  const line = (dest: string, body: object) => `${JSON.stringify({ src: 'n1', dest, body })}\n`;
  const reader = new AnswerReader({ nodeId: 'n1', nodeIds: ['n1'] });
  const replies = line('c1', { type: 'ClientReply', ok: true }).repeat(liveLimits.logEntriesMax);
  assert.equal(reader.take(replies), null);
});

test("the lab's clock runs at the configured speed, but waits when the student's nodes cannot keep up", () => {
  const clock = new PacedClock();
  clock.set(0, 0.5, 1000);
  assert.equal(clock.waitMs(50, 1000), 100);
  assert.equal(clock.read(1100, 50), 50);
  assert.equal(clock.read(9000, 60), 60 + liveLimits.lagMsMax);
  assert.equal(clock.read(9010, 1000), 65 + liveLimits.lagMsMax);
});

test("a student's follower can forward client requests to the leader in custom messages", () => {
  const { act, ask, send, board, logs } = liveLab(ForwardingRaft, false);
  assert.equal(ask('n2', 'set', 'a', '1'), '+OK');
  act('speed 0');
  send('n3', 'set', 'a', '2');
  act('speed 0');
  const held = board.view.held.findLast((event) => event.type === 'message');
  assert.equal(held?.message.details, 'command SET a 2');
  act(`delay ${held.number}`);
  act(`lose ${held.number}`);
  act('speed 1');
  assert.equal(ask('n3', 'get', 'a'), '$1\r\n1');
  assert.equal(logs()[0], 2);
  assert.match(liveLab(PaperRaft, false).ask('n2', 'set', 'a', '1'), /^-UNCERTAIN .* ok: false/);
});

test("the lab shows a hint with the stderr of a student's nodes until one of them sets an election timer", () => {
  const Starter = class extends PaperRaft {
    override onStart(): void {}
    override answer(...input: Parameters<PaperRaft['answer']>) {
      return { ...super.answer(...input), stderr: 'Begin in onStart.\n' };
    }
  };
  const board = new LiveBoard({ cluster: 'lab', dateMs: () => 0, onChange() {}, onLines() {} });
  const run = new LiveRun(board, 3, 1);
  nodesOfClass(Starter)(run.start());
  assert.match(board.view.faults.advice ?? '', /election timer.* Begin in onStart\.$/);
  assert.equal(board.view.events.at(-1)?.event, 'warned');
  assert.deepEqual(run.harms, []);
  nodesOfClass(PaperRaft)(run.take({ type: 'restart', node: 'n1' }));
  assert.equal(board.view.faults.advice, null);
});

test('a lab node answers the greetings of Redis clients itself, and checks the number of arguments', () => {
  const { ask } = liveLab();
  for (const [line, reply] of Object.entries({
    'PING hi': /^\$2\r\nhi$/,
    'echo hi': /^\$2\r\nhi$/,
    info: /loading:0/,
    'select 0': /^\+OK/,
    'client SETNAME a': /^\+OK/,
    'client setinfo a b': /^\+OK/,
    echo: /^-ERR unknown command/,
    'select 1': /^-ERR unknown command/,
    'client list': /^-ERR unknown command/,
    'set a': /^-ERR wrong number of arguments/,
    'get a b c': /^-ERR wrong number of arguments/,
    'get \xff': /must be UTF-8/,
  }))
    assert.match(ask('n1', ...line.split(' ')), reply, line);
});

test('a write is uncertain as soon as its leader is deposed or cut off, and waits 5 s at a paused node', () => {
  for (const [fault, why] of [
    ['timeout n2', 'leadership lost'],
    ['timeout n3', 'leadership lost'],
    ['cut n1 n2', 'the connection to the leader was lost'],
  ] as const) {
    const { act, send, pass } = liveLab();
    const write = send('n2', 'set', 'a', '1');
    act(fault);
    pass(5);
    assert.ok(write.reply.startsWith(`-UNCERTAIN ${why}`), `${fault}: ${write.reply}`);
  }
  const { act, send, pass, board } = liveLab();
  act('stop n3');
  assert.equal(board.view.events.at(-1)?.text, 'n3 stopped');
  assert.equal(send('n3', 'get', 'a').reply, '-CLUSTERDOWN n3 is dead');
  act('pause n1');
  act('pause n2');
  const write = send('n1', 'set', 'a', '1');
  pass(4999);
  assert.equal(write.reply, '');
  pass(1);
  assert.equal(write.reply, '-CLUSTERDOWN n1 is paused');
});

test('a faulty link of the lab adds its delay and jitter and loses its share of messages, in one direction', () => {
  const links = new LiveLinks(1);
  const fault = {
    from: nodeId('n1'),
    to: nodeId('n2'),
    cut: false,
    drop: 0.25,
    delayMs: 100,
    jitterMs: 3,
  };
  const body = { type: 'RequestVoteReply', term: 1, voteGranted: true } as const;
  const message = (src = 'n1', dest = 'n2') => ({ src, dest, body, number: 1, sentAtMs: 0 });
  const early = message();
  links.setFaults([fault], [early]);
  assert.deepEqual(
    [early, message('n2', 'n1'), message('n1', 'n3')].map((each) => links.latencyOf(each)),
    [5, 5, 5],
  );
  const latencies = Array.from({ length: 400 }, () => links.latencyOf(message()) ?? []).flat();
  assert.deepEqual(new Set(latencies.map(Math.floor)), new Set([105, 106, 107]));
  assert.ok(Math.abs(latencies.length - 300) < 30);
  assert.equal(links.connects('n1', 'n2'), true);
  links.setFaults([{ ...fault, drop: 1 }], []);
  assert.deepEqual([links.connects('n1', 'n2'), links.connects('n2', 'n1')], [false, false]);
});

test('single steps need a stopped clock, and take exactly as many messages as were asked for', () => {
  const { act, send, logs } = liveLab();
  for (const line of ['step', 'run n1', 'delay 1']) assert.throws(() => act(line), /speed/, line);
  act('speed 0');
  const write = send('n1', 'set', 'a', '1');
  act('step 2');
  assert.deepEqual([logs(), write.reply], [[1, 1, 1], '']);
  assert.throws(() => act('delay n1'), /a timer cannot/);
  assert.throws(() => act('delay 99'), /nothing called 99/);
});
