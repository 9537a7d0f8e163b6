/** The order in which messages and timers are released while time is stopped. The nodes are fakes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/index.ts';
import type { ForcedEvent, NodeId, StepReport } from '../../../src/core/control/index.ts';
import { Board } from '../../../src/engines/cluster/index.ts';
import type { NodeHandle } from '../../../src/engines/cluster/threads/node-handle.ts';
import { StepRequests } from '../../../src/engines/cluster/time/step-requests.ts';
import { Stepper } from '../../../src/engines/cluster/time/stepper.ts';
import { ClusterTime } from '../../../src/engines/cluster/time/time.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { n1, n2, n3, stub } from './fakes.ts';

/** n1 leads, and the timers of n1 to n3 are due in 300, 100 and 200 ms. `log` lists what each node was made to do. */
function stopped() {
  const board = new Board({ ...clusterView(), speed: 0 });
  const handles = new Map<NodeId, NodeHandle>();
  const requests = new StepRequests(board, handles);
  const time = new ClusterTime(board, handles, requests);
  const log: string[] = [];
  let messages: { to: NodeId; number: number; message: { from: NodeId } }[] = [];
  for (const [id, inMs] of [
    [n1, 300],
    [n2, 100],
    [n3, 200],
  ] as const) {
    const state = {
      role: id === n1 ? 'leader' : 'follower',
      term: 2,
      nextTimerAtMs: time.clock.nowMs + inMs,
    };
    const obey = (event: ForcedEvent) => {
      log.push([id, ...Object.values(event)].join(' '));
      if ('number' in event) messages = messages.filter(({ number }) => number !== event.number);
      if (event.type === 'timer') state.nextTimerAtMs += 1000;
      if (event.type === 'electionTimeout') state.role = 'preCandidate';
      else if (state.role === 'preCandidate') state.role = 'candidate';
    };
    const post = ({ number = 0, event }: { number?: number; event?: ForcedEvent }) => {
      if (event) obey(event);
      const held = messages.filter(({ to }) => to === id);
      requests.handleReport(
        id,
        number,
        stub<StepReport>({ ...state, held, sent: new Map(), received: new Map() }),
      );
    };
    handles.set(id, stub<NodeHandle>({ post }));
  }
  const hold = (...routes: [from: NodeId, to: NodeId][]) => {
    messages = routes.map(([from, to], at) => ({ to, number: at + 1, message: { from } }));
  };
  const shown = () =>
    board.view.held.map((one) =>
      one.type === 'timer' ? `${one.node} in ${one.inMs}` : one.number,
    );
  return { board, time, log, hold, shown };
}

test('steps deliver the messages in their order of arrival, and then move the clock to the next timer', async (t) => {
  t.mock.method(process, 'hrtime', () => [5, 0]);
  const { time, log, hold, shown } = stopped();
  hold([n1, n3], [n1, n2]);
  await time.pass(30);
  assert.deepEqual(shown(), [1, 2, 'n2 in 100', 'n3 in 200', 'n1 in 300']);
  await time.change({ type: 'step', count: 3 });
  assert.deepEqual(log, ['n3 message 1', 'n2 message 2', 'n2 timer']);
  assert.deepEqual(shown(), ['n3 in 100', 'n1 in 200', 'n2 in 1000']);
  await time.pass(30);
  assert.equal(shown()[0], 'n3 in 70');
  await time.pass(500);
  assert.equal(shown()[0], 'n3 in 1');
});

test('at half speed the clock gains half of the real time, and there is nothing to step through', async (t) => {
  let real = [5, 0];
  t.mock.method(process, 'hrtime', () => real);
  const { board, time, shown } = stopped();
  await time.refresh();
  assert.equal(shown().length, 3);
  const startMs = time.clock.nowMs;
  await time.change({ type: 'speed', factor: 0.5 });
  await time.pass(30);
  real = [7, 4_000_000];
  assert.deepEqual([time.clock.nowMs - startMs, board.view.speed, shown()], [1002, 0.5, []]);
  await assert.rejects(time.change({ type: 'step', count: 1 }), LetoError);
});

test('a chosen message can be delivered or lost, a timer can only be run, and a leader cannot time out', async () => {
  const { time, log, hold } = stopped();
  hold([n1, n3], [n1, n2]);
  await time.change({ type: 'lose', event: '2' });
  await time.change({ type: 'run', event: 'n1' });
  await time.change({ type: 'run', event: '1' });
  await time.change({ type: 'timeout', target: 'n2' });
  await assert.rejects(time.change({ type: 'run', event: '2' }), LetoError);
  await assert.rejects(time.change({ type: 'delay', event: 'n3' }), LetoError);
  await assert.rejects(time.change({ type: 'timeout', target: 'n1' }), LetoError);
  assert.deepEqual(log, ['n2 lose 2', 'n1 timer', 'n3 message 1', 'n2 electionTimeout']);
});

for (const speed of [0, 1]) {
  test(`at speed ${speed}, \`align\` lets all followers time out once the leader is dead and its messages have arrived`, async () => {
    const { board, time, log, hold } = stopped();
    await time.change({ type: 'speed', factor: speed });
    hold([n2, n3], [n1, n2], [n3, n2], [n2, n3]);
    await time.change({ type: 'align' });
    assert.equal(log.length, 0);
    await time.maybeStopTimeDuring(async () => board.change(n1, { state: 'dead' }));
    const untilAllCampaign = speed === 0 ? [] : ['n3 message 1', 'n2 message 3'];
    assert.deepEqual(log, [
      'n2 message 2',
      'n2 electionTimeout',
      'n3 electionTimeout',
      ...untilAllCampaign,
    ]);
    assert.equal(time.clock.speed, speed);
  });
}

test('a step ends only when all messages that it caused have arrived at the nodes that run', async () => {
  const sender = (count: number) =>
    stub<StepReport>({
      sent: new Map([
        [n2, count],
        [n3, count],
      ]),
    });
  const receiver = (count: number) => stub<StepReport>({ received: new Map([[n1, count]]) });
  let arrived = 4;
  const requests = stub<StepRequests>({
    force: async () => sender(13),
    reportAll: async () => new Map([[n2, receiver(++arrived)]]),
  });
  const before = new Map([
    [n1, sender(10)],
    [n2, receiver(arrived)],
  ]);
  await new Stepper(requests, stopped().time.clock).force([n1], { type: 'timer' }, before);
  assert.equal(arrived, 7);
});
