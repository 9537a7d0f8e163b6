/** Runs one random test of a student's Raft. The mix of actions varies by test, as a fixed mix could hide bugs. */

import { Prng } from '../../../core/base/index.js';
import type { LabTask } from '../cluster/protocol.js';
import type { LabTrace } from '../cluster/steps.js';
import { labLeaderOf } from '../judge/calm-goal.js';
import { comeback } from './comeback.js';
import { Explorer, type HarmTest } from './explorer.js';
import { changeLeader, kill, type Move, weightedMoves, write } from './moves.js';
import { readAtEach } from './probes.js';
import { powersOfStage } from './stages.js';
import { attackOnWeakSpot, nodesUnsaved } from './weak-spots.js';

/** Caps the random actions in a test, so that it ends even if none of them has any effect. */
const movesMax = 200;
/** A random test's budget of inputs per node. Tests without writes get less, having far fewer states to explore. */
const inputsPerNodeMax = { withWrites: 30, withoutWrites: 10 };
const searchOnCalmChance = 0.1;
const comebackChance = 0.5;
/** The probability that a test continues randomly after it has deposed and re-elected a leader (comeback.ts). */
const wanderChance = 0.2;
/** The probability that a random test ends with a client read at several nodes, and the number of those nodes. */
const tour = { chance: 0.5, nodes: 3 };

function mixOfMoves(prng: Prng): Move[] {
  return weightedMoves.flatMap(([move, weight]) => {
    const isBasic = move === changeLeader || move === write;
    const factor = prng.pick(isBasic ? [3, 5, 10] : [0, 0, 5, 5, 15]);
    return Array.from({ length: Math.round(weight * factor) }, () => move);
  });
}

/** Takes random actions on a started cluster, then checks liveness with probability `calmChance`. */
export function* runAtRandom(explorer: Explorer, prng: Prng, calmChance: number): LabTask<void> {
  if (explorer.powers.writes && prng.chance(comebackChance)) {
    yield* comeback(explorer, prng);
    if (prng.chance(wanderChance)) yield* wander(explorer, prng);
  } else yield* wander(explorer, prng);
  if (explorer.powers.reads && prng.chance(tour.chance)) {
    const ids = prng.shuffle(explorer.running.map(({ id }) => id));
    yield* readAtEach(explorer, ids.slice(0, tour.nodes));
  }
  if (prng.chance(calmChance)) yield* endFaults(explorer, prng);
}

function* wander(explorer: Explorer, prng: Prng): LabTask<void> {
  const { withWrites, withoutWrites } = inputsPerNodeMax;
  const perNode = explorer.powers.writes ? withWrites : withoutWrites;
  const inputsMax = explorer.inputs + perNode * explorer.moment.nodes.length;
  const mix = mixOfMoves(prng);
  const eagerness = prng.pick([0.3, 0.9, 0.9]);
  const haste = prng.pick([0.2, 1]);
  explorer.keepsCopies = prng.chance(0.5);
  let ledTerm = 0;
  const goesOn = () => !explorer.isOver && explorer.inputs < inputsMax;
  for (let count = 0; count < movesMax && goesOn(); count += 1) {
    const leader = labLeaderOf(explorer.moment);
    // Prefer a write right after an election, because a term without writes leaves no entries in the logs.
    const isNew = leader !== null && leader.currentTerm > ledTerm;
    ledTerm = leader?.currentTerm ?? ledTerm;
    const move = !leader && prng.chance(0.5) ? changeLeader : prng.pick(mix);
    yield* (isNew && prng.chance(eagerness) ? write : move)(explorer, prng);
    if (prng.chance(haste)) yield* restartUnsaved(explorer);
    yield* attackOnWeakSpot(explorer);
  }
}

function* restartUnsaved(explorer: Explorer): LabTask<void> {
  if (!explorer.powers.restarts) return;
  for (const { id } of nodesUnsaved(explorer)) yield* explorer.take({ type: 'restart', node: id });
}

function* endFaults(explorer: Explorer, prng: Prng): LabTask<void> {
  if (prng.chance(0.3)) yield* kill(explorer, prng);
  yield* explorer.calm();
}

/** Extends `trace` randomly. Returns the longer trace if it reaches a violation that `isWanted`, otherwise null. */
export function* searchOn(
  trace: LabTrace,
  isWanted: HarmTest,
  seed: number,
): LabTask<LabTrace | null> {
  const explorer = new Explorer(trace, powersOfStage.persistence, isWanted);
  yield* explorer.start();
  for (const step of trace.steps) yield* explorer.take(step);
  yield* runAtRandom(explorer, new Prng(seed), searchOnCalmChance);
  return explorer.found;
}
