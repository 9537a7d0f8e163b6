/** Tests that a simulated cluster reports the same events and state changes as a real cluster whose nodes run in threads. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterEvent,
  type Intent,
  isReady,
  leaderOf,
  type Telemetry,
} from '../../../src/core/control/index.ts';

import { engines, type Subject } from './engines.ts';

/** An action, the events that it must cause, and whether the cluster is ready again after them. */
interface Step {
  readonly intent: Intent;
  readonly events: readonly ClusterEvent['event'][];
  readonly isReadyAfter: boolean;
}

const slow = { type: 'slow', delayMs: 5 } as const;
const link = { from: 'n1', to: 'n2', oneWay: false, drop: 0, delayMs: 5, jitterMs: 0 };

const script: readonly Step[] = [
  {
    intent: { type: 'kill', target: 'leader' },
    events: ['killed', 'becameLeader'],
    isReadyAfter: false,
  },
  { intent: { type: 'undo' }, events: ['restarted'], isReadyAfter: true },
  {
    intent: { type: 'pause', target: 'leader' },
    events: ['paused', 'becameLeader'],
    isReadyAfter: false,
  },
  {
    intent: { type: 'resume', target: 'all' },
    events: ['resumed', 'steppedDown'],
    isReadyAfter: true,
  },
  { intent: { type: 'link', ...link }, events: ['linkChanged'], isReadyAfter: true },
  {
    intent: { type: 'isolate', target: 'leader' },
    events: ['linkChanged', 'becameLeader'],
    isReadyAfter: false,
  },
  { intent: { type: 'heal' }, events: ['linkChanged'], isReadyAfter: true },
  {
    intent: { type: 'disk', target: 'n2', fault: slow },
    events: ['diskChanged'],
    isReadyAfter: true,
  },
  {
    intent: { type: 'stop', target: 'leader' },
    events: ['transferStarted', 'stopped'],
    isReadyAfter: false,
  },
  { intent: { type: 'restart', target: 'all' }, events: ['restarted'], isReadyAfter: true },
  { intent: { type: 'add', learner: false }, events: ['configurationChanged'], isReadyAfter: true },
  {
    intent: { type: 'remove', target: 'n4' },
    events: ['configurationChanged', 'removed'],
    isReadyAfter: true,
  },
  { intent: { type: 'speed', factor: 0 }, events: ['speedChanged'], isReadyAfter: false },
  { intent: { type: 'step', count: 3 }, events: [], isReadyAfter: false },
  { intent: { type: 'speed', factor: 1 }, events: ['speedChanged'], isReadyAfter: true },
];

/** Runs the script, and returns the number of nodes that each action affected. */
async function run(subject: Subject): Promise<number[]> {
  const affectedCounts: number[] = [];
  await subject.until(() => isReady(subject.view()), 'a ready cluster');
  for (const { intent, events, isReadyAfter } of script) {
    await subject.until(() => leaderOf(subject.view()) !== null, 'a leader');
    const lastOrder = subject.view().events.at(-1)?.order ?? 0;
    affectedCounts.push((await subject.dispatch(intent)).length);
    const kindsSince = () => {
      const since = subject.view().events.filter(({ order }) => order > lastOrder);
      return since.map(({ event }) => event);
    };
    const hasAll = () => events.every((event) => kindsSince().includes(event));
    await subject.until(hasAll, `${intent.type} brings ${events.join(', ')}`);
    if (isReadyAfter)
      await subject.until(() => isReady(subject.view()), `ready after ${intent.type}`);
  }
  await subject.until(() => true, 'the last changes');
  return affectedCounts;
}

/** Returns the field names of each kind of change and event. Some kinds may not occur in a run. */
function shapesOf(changes: readonly Telemetry[]): Map<string, string> {
  const shapes = new Map<string, string>();
  for (const change of changes) {
    const [kind, value] =
      change.type === 'event' ? [change.event.event, change.event] : [change.type, change];
    shapes.set(kind, Object.keys(value).sort().join(' '));
  }
  return shapes;
}

test('a real and a simulated cluster report the same kinds of events and state changes when given identical user actions', async (t) => {
  const [threads, world] = [await engines.threads(t), await engines.world()];
  assert.deepEqual(await run(world), await run(threads));
  const [ofThreads, ofWorld] = [shapesOf(threads.changes), shapesOf(world.changes)];
  for (const [kind, fields] of ofWorld) {
    if (ofThreads.has(kind)) assert.equal(fields, ofThreads.get(kind), kind);
  }
  // Ignore changes of type `dropped` (discarded log entries), because whether a deposed leader has an unreplicated
  // entry depends on timing.
  const typesOf = (changes: readonly Telemetry[]) =>
    new Set(changes.map(({ type }) => type).filter((type) => type !== 'dropped'));
  assert.deepEqual([...typesOf(world.changes)].sort(), [...typesOf(threads.changes)].sort());
});
