/** The runs with which each stage begins: no fault, then one. A half-written node fails in the simplest of them. */

import type { LabTask } from '../harness/protocol.js';
import { labLeaderOf } from '../judge/calm-goal.js';
import type { Explorer } from './explorer.js';
import type { LabStage } from './stages.js';

export type PlainRun = (explorer: Explorer) => LabTask<void>;

const noFault: PlainRun = (explorer) => explorer.calm();

const leaderDies: PlainRun = function* (explorer) {
  yield* explorer.calm();
  yield* explorer.take({ type: 'kill', node: labLeaderOf(explorer.moment)?.id ?? 'n1' });
  yield* explorer.calm();
};

const oneIsDead: PlainRun = function* (explorer) {
  yield* explorer.take({ type: 'kill', node: 'n3' });
  yield* explorer.calm();
};

const allStandAtOnce: PlainRun = function* (explorer) {
  for (const { id } of explorer.running) yield* explorer.take({ type: 'timeout', node: id });
  yield* explorer.calm();
};

const twoStandAtOnce: PlainRun = function* (explorer) {
  yield* explorer.take({ type: 'timeout', node: 'n2' });
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* explorer.calm();
};

/** Commits a write that n3 does not hear of. */
function* writeWithoutN3(explorer: Explorer): LabTask<void> {
  const others = explorer.peersOf('n1').filter((id) => id !== 'n3');
  yield* explorer.elect('n1', others);
  yield* explorer.write('n1', 'x');
  for (const id of others) yield* explorer.replicate('n1', id);
}

const oneMissesAWrite: PlainRun = function* (explorer) {
  yield* writeWithoutN3(explorer);
  yield* explorer.take({ type: 'kill', node: 'n1' });
  for (const { src, dest, body } of explorer.moment.messages) {
    yield* explorer.take({ type: 'drop', from: src, to: dest, message: body.type, position: 0 });
  }
  yield* explorer.calm();
};

function restartOf(id: string | null): PlainRun {
  return function* (explorer) {
    yield* writeWithoutN3(explorer);
    for (const node of id ? [id] : explorer.running.map((other) => other.id)) {
      yield* explorer.take({ type: 'restart', node });
    }
    yield* explorer.calm();
  };
}

/** Reads at a leader that has just been elected, and at one that has been replaced. */
const leaderIsCutOff: PlainRun = function* (explorer) {
  yield* writeWithoutN3(explorer);
  const others = explorer.peersOf('n2').filter((id) => id !== 'n1');
  yield* explorer.elect('n2', others);
  yield* explorer.take({ type: 'get', node: 'n2', key: 'x' });
  yield* explorer.write('n2', 'x');
  for (const id of others) yield* explorer.replicate('n2', id);
  yield* explorer.take({ type: 'get', node: 'n1', key: 'x' });
  yield* explorer.calm();
};

export const plainRuns: Readonly<Record<LabStage, readonly PlainRun[]>> = {
  election: [noFault, oneIsDead, leaderDies, twoStandAtOnce, allStandAtOnce],
  replication: [noFault, oneIsDead, leaderDies, oneMissesAWrite],
  persistence: [restartOf(null), restartOf('n1'), restartOf('n2')],
  kv: [noFault, oneMissesAWrite, leaderIsCutOff, restartOf(null)],
};
