/** A simulated world reports the same events and changes as a cluster of threads, when both run this script. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterEvent,
  type Intent,
  isReady,
  leaderOf,
  type Telemetry,
} from '../../../src/core/control/index.js';

import { engines, type Subject } from './engines.js';

/** An intent, the events that it must bring, and whether the cluster is ready again after them. */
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

/** Returns the number of nodes that each intent met. */
async function run(subject: Subject): Promise<number[]> {
  const met: number[] = [];
  await subject.until(() => isReady(subject.view()), 'a ready cluster');
  for (const { intent, events, isReadyAfter } of script) {
    await subject.until(() => leaderOf(subject.view()) !== null, 'a leader');
    const lastOrder = subject.view().events.at(-1)?.order ?? 0;
    met.push((await subject.dispatch(intent)).length);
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
  return met;
}

/** Returns the fields of each kind of change and of event. Times and rates may come or not. */
function shapesOf(changes: readonly Telemetry[]): Map<string, string> {
  const shapes = new Map<string, string>();
  for (const change of changes) {
    const [kind, value] =
      change.type === 'event' ? [change.event.event, change.event] : [change.type, change];
    shapes.set(kind, Object.keys(value).sort().join(' '));
  }
  return shapes;
}

test('the same intents give the same changes in threads and in a world', async (t) => {
  const [threads, world] = [await engines.threads(t), await engines.world()];
  assert.deepEqual(await run(world), await run(threads));
  const [ofThreads, ofWorld] = [shapesOf(threads.changes), shapesOf(world.changes)];
  for (const [kind, fields] of ofWorld) {
    if (ofThreads.has(kind)) assert.equal(fields, ofThreads.get(kind), kind);
  }
  // Only chance decides whether a lost leader has kept an entry to itself.
  const typesOf = (changes: readonly Telemetry[]) =>
    new Set(changes.map(({ type }) => type).filter((type) => type !== 'dropped'));
  assert.deepEqual([...typesOf(world.changes)].sort(), [...typesOf(threads.changes)].sort());
});
