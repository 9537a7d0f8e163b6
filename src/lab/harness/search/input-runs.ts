/**
 * Scenarios with the inputs that the others never have. Elsewhere, values are short numbers that rise, and a client's
 * command is applied soon after it is sent. A wrong node could rely on that.
 */

import type { LabTask } from '../cluster/protocol.ts';
import type { Explorer } from './explorer.ts';
import { inspectStores, readKeys } from './probes.ts';
import { leadWithout, type PlainRun, replicateWithout, restartEach } from './script-steps.ts';
import type { LabStage } from './stages.ts';
import { attackOnWeakSpot } from './weak-spots.ts';

type Pair = readonly [key: string, value: string];

/** Just beyond the usual sizes of a table of recent clients. */
const crowdSize = 130;

/** These break a node that parses values, splits a command at a separator, or takes an empty value for a missing one. */
const unusualPairs: readonly Pair[] = [
  ['x', ''],
  ['X', '007'],
  ['a key', 'a b=c,d:e;f|g'],
  ['y', '0123456789'.repeat(30)],
];

function* commitPairs(explorer: Explorer, id: string, pairs: readonly Pair[]): LabTask<void> {
  for (const [key, value] of pairs) {
    yield* explorer.write(id, key, value);
    yield* replicateWithout(explorer, null, id);
  }
}

/** In the stage `snapshots`, makes the nodes rebuild their state from snapshots. Returns the leader. */
function* passThroughSnapshots(explorer: Explorer): LabTask<string> {
  if (!explorer.powers.snapshots) return 'n1';
  yield* inspectStores(explorer);
  yield* restartEach(explorer);
  yield* explorer.elect('n2', explorer.peersOf('n2'));
  return 'n2';
}

/** Several clients send the same write, and each must take effect. */
const valueReturns: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  for (const value of ['1', '1', '2']) yield* commitPairs(explorer, 'n1', [['x', value]]);
  const leader = yield* passThroughSnapshots(explorer);
  yield* commitPairs(explorer, leader, [['x', '1']]);
  if (explorer.powers.reads) yield* readKeys(explorer, leader, ['x']);
};

/** Two clients wait for equal writes, of which only the first is committed. */
const equalWritesWait: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, null, 'n1');
  yield* explorer.write('n1', 'y', '1');
  const first = yield* explorer.appendEntries('n1', 'n2');
  yield* explorer.write('n1', 'y', '1');
  if (first) yield* explorer.exchange(first);
  yield* attackOnWeakSpot(explorer);
};

/** Two leaders log equal writes at one index. The entries conflict all the same. */
const equalWritesConflict: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* explorer.write('n1', 'x', '1');
  yield* explorer.elect('n2', ['n3']);
  yield* commitPairs(explorer, 'n2', [['x', '1']]);
  yield* replicateWithout(explorer, null, 'n2');
};

const pairsAreUnusual: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* commitPairs(explorer, 'n1', unusualPairs);
  const leader = yield* passThroughSnapshots(explorer);
  const keys = unusualPairs.map(([key]) => key);
  yield* readKeys(explorer, leader, keys);
};

/** The first two clients retry after a crowd of others. Only the second one's write has taken effect before. */
const retriesAreLate: PlainRun = function* (explorer) {
  yield* explorer.write('n3', 'y');
  const refused = explorer.moment.calls.at(-1)?.command;
  const applied = yield* leadWithout(explorer, null, 'n1');
  yield* explorer.take({ type: 'set', node: 'n1', key: 'z', value: '3', count: crowdSize });
  yield* explorer.write('n1', 'x');
  yield* replicateWithout(explorer, null, 'n1');
  const leader = yield* passThroughSnapshots(explorer);
  for (const command of [refused, applied]) yield* explorer.retry(leader, command);
  yield* replicateWithout(explorer, null, leader);
  yield* readKeys(explorer, leader, ['x', 'y']);
};

/** Each is for a cluster of three nodes. */
export const inputRuns: Readonly<Record<LabStage, readonly PlainRun[]>> = {
  election: [],
  replication: [valueReturns, equalWritesWait, equalWritesConflict],
  persistence: [],
  kv: [valueReturns, pairsAreUnusual],
  retries: [valueReturns, retriesAreLate],
  snapshots: [valueReturns, pairsAreUnusual, retriesAreLate],
};
