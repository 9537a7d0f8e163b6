/**
 * The faults that `check` injects. Each generator returns random intents (actions on the cluster) and the intent that
 * undoes them. fault-runner.ts schedules them.
 */

import type { Prng } from '../../core/base/index.ts';
import {
  type Capabilities,
  checkSupported,
  type Intent,
  isSupported,
  type NodeIntent,
  type Status,
} from '../../core/control/index.ts';

/** The cluster actions that inject a fault, such as a kill, and the action that undoes it, if one is needed. */
interface FaultInjection {
  readonly intents: readonly Intent[];
  readonly undo: Intent | null;
}

/** Returns null when the fault is not possible in the current state of the cluster. */
type FaultGenerator = (prng: Prng, status: Status, engine?: Capabilities) => FaultInjection | null;

export type FaultName = keyof typeof generators;

/** The cluster size at which fault injection stops adding nodes. */
const membersMax = 7;

/** The most messages and timers that the `speed` fault single-steps through while it has the clock stopped. */
const stepsMax = 50;

/**
 * The fault generators, keyed by their names in `--faults`. Only faults that Raft must survive are included, which
 * rules out disks that lose synced writes, and disk errors that stop the node.
 */
const generators = {
  kill: (prng, status) =>
    onNode(prng.chance(0.1) ? 'all' : drawNode(prng, status), 'kill', 'restart'),
  stop: (prng, status) => onNode(drawNode(prng, status), 'stop', 'restart'),
  pause: (prng, status) => onNode(drawNode(prng, status), 'pause', 'resume'),
  partition: (prng, status, engine = {}) => {
    const intent = drawPartition(prng, status, engine);
    return intent === null ? null : injectionOf(intent, { type: 'heal' });
  },
  link: (prng, status) => {
    const ends = drawEnds(prng, status);
    if (ends === null) return null;
    const link = { type: 'link', ...ends, oneWay: prng.chance(0.5) } as const;
    const drop = prng.pick([0, 0.1, 0.5]);
    const delayMs = prng.below(50);
    const jitterMs = prng.below(50);
    return injectionOf(
      { ...link, drop, delayMs, jitterMs },
      { ...link, drop: 0, delayMs: 0, jitterMs: 0 },
    );
  },
  disk: (prng, status) => {
    const target = drawNode(prng, status);
    if (target === null) return null;
    const slow = { type: 'slow', delayMs: prng.between(10, 300) } as const;
    return injectionOf(
      { type: 'disk', target, fault: slow },
      { type: 'disk', target, fault: { type: 'ok' } },
    );
  },
  transfer: (prng, status) => onNode(drawNode(prng, { ...status, leader: null }), 'transfer'),
  snapshot: (prng, status) => onNode(drawNode(prng, status), 'snapshot'),
  member: (prng, status) => {
    const add = { type: 'add', learner: false } as const;
    if (prng.chance(0.5)) {
      const target = nextFreeNodeId(status);
      return target === null ? null : injectionOf(add, { type: 'remove', target });
    }
    const target = status.nodes.length < 3 ? null : drawNode(prng, status);
    return target === null ? null : injectionOf({ type: 'remove', target }, add);
  },
  speed: (prng, { speed }) => {
    const undo = { type: 'speed', factor: speed } as const;
    const factor = prng.pick([0, 0.01, 0.1, 0.5]);
    const slow = { type: 'speed', factor } as const;
    if (factor > 0 || prng.chance(0.5)) return injectionOf(slow, undo);
    const step = { type: 'step', count: prng.between(1, stepsMax) } as const;
    return { intents: [slow, step], undo };
  },
  align: (prng, { leader }) => {
    if (leader === null) return injectionOf({ type: 'align' }, null);
    const [type, undo] = prng.pick([
      ['kill', 'restart'],
      ['pause', 'resume'],
    ] as const);
    const loss = { type, target: leader } as const;
    return { intents: [{ type: 'align' }, loss], undo: { type: undo, target: leader } };
  },
} satisfies Record<string, FaultGenerator>;

export const faultGenerators: Readonly<Record<FaultName, FaultGenerator>> = generators;
export const faultNames = Object.keys(faultGenerators) as FaultName[];

/** The faults of a run without `--faults`. */
export const defaultFaults: readonly FaultName[] = ['kill', 'pause', 'partition', 'link'];

/**
 * Returns the requested faults, or those of the default faults that the engine supports.
 * @throws {LetoError} LETO_BAD_OPTION when the engine does not support a requested fault
 */
export function faultsFor(engine: Capabilities, asked: readonly FaultName[]): readonly FaultName[] {
  const needOf = (name: FaultName) =>
    name === 'partition' ? 'isolate' : name === 'member' ? 'add' : name;
  if (asked === defaultFaults) return asked.filter((name) => isSupported(engine, needOf(name)));
  for (const name of asked) checkSupported(engine, needOf(name));
  return asked;
}

function injectionOf(intent: Intent, undo: Intent | null): FaultInjection {
  return { intents: [intent], undo };
}

type NodeVerb = NodeIntent['type'] | 'transfer' | 'snapshot';

function onNode(target: string | null, type: NodeVerb, undo?: NodeVerb): FaultInjection | null {
  if (target === null) return null;
  return injectionOf({ type, target }, undo ? { type: undo, target } : null);
}

/** Picks a running node, biased towards the leader, whose failure is the hardest to survive. */
function drawNode(prng: Prng, { nodes, leader }: Status): string | null {
  const running = nodes.filter(({ state }) => state === 'running').map(({ id }) => id);
  if (running.length === 0) return null;
  return leader !== null && prng.chance(0.5) ? leader : prng.pick(running);
}

function nextFreeNodeId({ nodes }: Status): string | null {
  const ids = nodes.map(({ id }) => id);
  for (let number = 1; number <= membersMax; number += 1) {
    if (!ids.includes(`n${number}`)) return `n${number}`;
  }
  return null;
}

/** Picks two different nodes at random, running or not, as the ends of a link to disrupt. */
function drawEnds(prng: Prng, { nodes }: Status): { from: string; to: string } | null {
  const [from, to] = prng.shuffle(nodes.map(({ id }) => id));
  return from === undefined || to === undefined ? null : { from, to };
}

/** Draws an isolated node, a split into two groups, or one link cut one way. */
function drawPartition(prng: Prng, status: Status, engine: Capabilities): Intent | null {
  const shapes = ['isolate', 'partition', 'cut'] as const;
  const shape = prng.pick(shapes.filter((type) => isSupported(engine, type)));
  const target = drawNode(prng, status);
  const ends = drawEnds(prng, status);
  if (target === null || ends === null) return null;
  if (shape === 'isolate') return { type: shape, target };
  if (shape === 'cut') return { type: shape, ...ends, oneWay: true };
  const ids = prng.shuffle(status.nodes.map(({ id }) => id));
  const size = prng.between(1, ids.length);
  return { type: shape, groups: [ids.slice(0, size), ids.slice(size)] };
}
