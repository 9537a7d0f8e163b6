/** Runs one random test of a student's Raft. The mix of actions varies by test, as a fixed mix could hide bugs. */

import { Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import type { LabTrace } from '../cluster/steps.ts';
import { labLeaderOf } from '../judge/calm-goal.ts';
import { leadAmong, readAfterEchoes } from './clients.ts';
import { comeback } from './comeback.ts';
import { changeLeader, contest } from './election-moves.ts';
import { Explorer, type HarmTest } from './explorer.ts';
import type { Move } from './move.ts';
import { failover, weightedMoves, write } from './moves.ts';
import { powersOfStage } from './stages.ts';
import { attackOnWeakSpot, restartUnsaved } from './weak-spots.ts';

/** Caps the random actions in a test, so that it ends even if none of them has any effect. */
const movesMax = 200;
/** A random test's budget of inputs per node. Tests without writes get less, having far fewer states to explore. */
const inputsPerNodeMax = { withWrites: 30, withoutWrites: 10 };
const calmChance = 0.15;
const outageChance = 0.3;
const backlogMax = 30;
const comebackChance = 0.6;
/** The probability that a test continues randomly after it has deposed and re-elected a leader (comeback.ts). */
const wanderChance = 0.2;
/** The probability that a test with reads is a series of failovers, which leaves the most stale nodes to read at. */
const failoversChance = 0.6;
const failoversMax = 4;

function mixOfMoves(prng: Prng): Move[] {
  return weightedMoves.flatMap(([move, weight]) => {
    const isBasic = move === changeLeader || move === write;
    const factor = prng.pick(isBasic ? [3, 5, 10] : [0, 0, 5, 5, 15]);
    return Array.from({ length: Math.round(weight * factor) }, () => move);
  });
}

/** Takes random actions on a started cluster. */
export function* runAtRandom(explorer: Explorer, prng: Prng): LabTask<void> {
  if (explorer.powers.reads && prng.chance(failoversChance)) {
    explorer.keepsCopies = true;
    for (let left = prng.between(1, failoversMax + 1); left > 0; left -= 1) {
      if (!labLeaderOf(explorer.moment) || prng.chance(0.5)) yield* changeLeader(explorer, prng);
      yield* failover(explorer, prng);
    }
  } else if (explorer.powers.writes && prng.chance(comebackChance)) {
    yield* comeback(explorer, prng);
    if (prng.chance(wanderChance)) yield* wander(explorer, prng);
  } else yield* wander(explorer, prng);
}

export function* wander(explorer: Explorer, prng: Prng): LabTask<void> {
  const { withWrites, withoutWrites } = inputsPerNodeMax;
  const perNode = explorer.powers.writes ? withWrites : withoutWrites;
  const inputsMax =
    explorer.inputs + prng.pick([0.5, 1, 1.5]) * perNode * explorer.moment.nodes.length;
  const mix = mixOfMoves(prng);
  const eagerness = prng.pick([0.3, 0.9, 0.9]);
  const haste = prng.pick([0.2, 1]);
  explorer.keepsCopies = prng.chance(0.75);
  let ledTerm = 0;
  const goesOn = () => !explorer.isOver && explorer.inputs < inputsMax;
  for (let count = 0; count < movesMax && goesOn(); count += 1) {
    const leader = labLeaderOf(explorer.moment);
    // Prefer a write right after an election, because a term without writes leaves no entries in the logs.
    const isNew = leader !== null && leader.currentTerm > ledTerm;
    ledTerm = leader?.currentTerm ?? ledTerm;
    const move =
      !leader && prng.chance(0.5)
        ? prng.pick([changeLeader, changeLeader, contest])
        : prng.pick(mix);
    yield* (isNew && prng.chance(eagerness) ? write : move)(explorer, prng);
    if (prng.chance(haste)) yield* restartUnsaved(explorer);
    yield* attackOnWeakSpot(explorer);
  }
}

/** Checks liveness, usually with a bare majority, in which every node is needed. Spares the nodes in `kept`. */
export function* endFaults(
  explorer: Explorer,
  prng: Prng,
  kept: readonly string[] = [],
): LabTask<void> {
  const { running, majority } = explorer;
  for (const { id } of explorer.powers.restarts && prng.chance(outageChance) ? running : []) {
    yield* explorer.take({ type: 'restart', node: id });
  }
  const spare = prng.shuffle(running.filter(({ id }) => !kept.includes(id)));
  for (const { id } of prng.chance(0.8) ? spare.slice(0, running.length - majority) : []) {
    yield* explorer.take({ type: 'kill', node: id });
  }
  // Letting time run takes many inputs, so it is mostly left for when a direct attempt to commit has failed.
  const group = prng.shuffle(explorer.running.map(({ id }) => id));
  const leader = prng.chance(calmChance) ? null : yield* leadAmong(explorer, prng, group);
  if (leader) return yield* readAfterEchoes(explorer, prng, leader);
  // Each old reply may start a repair of its own, so many of them would keep even correct nodes busy for too long.
  const dropsMessages = explorer.moment.messages.length > backlogMax || prng.chance(0.5);
  yield* explorer.calm(dropsMessages ? { dropsMessages } : {});
}

/** Extends `trace` randomly. Returns the longer trace if it reaches a violation that `isWanted`, otherwise null. */
export function* searchOn(
  trace: LabTrace,
  isWanted: HarmTest,
  seed: number,
): LabTask<LabTrace | null> {
  const explorer = new Explorer(trace, powersOfStage('persistence'), isWanted);
  yield* explorer.start();
  for (const step of trace.steps) yield* explorer.take(step);
  const prng = new Prng(seed);
  yield* runAtRandom(explorer, prng);
  if (prng.chance(calmChance)) yield* explorer.calm();
  return explorer.found;
}
