/** The scripted scenarios of the stage `retries`. A write that takes effect twice shows only after a later one. */

import { readAtEach } from './probes.ts';
import {
  leadWithout,
  type PlainRun,
  replicateWithout,
  restartEach,
  writeWithout,
} from './script-steps.ts';
import { attackOnWeakSpot } from './weak-spots.ts';

const replyIsLost: PlainRun = function* (explorer) {
  const first = yield* leadWithout(explorer, 'n3', 'n1');
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* explorer.retry('n1', first);
  yield* replicateWithout(explorer, 'n3', 'n1');
  yield* readAtEach(explorer, ['n1', 'n2', 'n3']);
};

/** The new leader has the write in its log, but has not applied it, when the client repeats it. */
const leaderChanges: PlainRun = function* (explorer) {
  const first = yield* leadWithout(explorer, 'n3', 'n1');
  yield* explorer.elect('n2', explorer.peersOf('n2', 'n1'));
  yield* explorer.write('n2', 'x');
  yield* explorer.retry('n2', first);
  yield* replicateWithout(explorer, 'n1', 'n2');
  yield* readAtEach(explorer, ['n2']);
};

/** Repeats a write that only the leader has, and which must therefore not be acknowledged yet. */
const clientIsImpatient: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, null, 'n1');
  yield* explorer.write('n1', 'y');
  yield* explorer.retry('n1', explorer.moment.calls.at(-1)?.command);
  yield* attackOnWeakSpot(explorer);
};

/** Repeats a write that n1 logged and lost, once n1 leads again. This time it must take effect. */
const firstCopyIsLost: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* explorer.write('n1', 'y');
  const lost = explorer.moment.calls.at(-1)?.command;
  yield* leadWithout(explorer, 'n1', 'n2');
  yield* explorer.replicate('n2', 'n1');
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* explorer.retry('n1', lost);
  yield* writeWithout(explorer, null, 'n1');
  yield* readAtEach(explorer, ['n1']);
};

const allRestart: PlainRun = function* (explorer) {
  const first = yield* leadWithout(explorer, 'n3', 'n1');
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* restartEach(explorer);
  yield* leadWithout(explorer, null, 'n2', 'y');
  yield* explorer.retry('n2', first);
  yield* readAtEach(explorer, ['n2']);
};

export const retryRuns: readonly PlainRun[] = [
  replyIsLost,
  leaderChanges,
  clientIsImpatient,
  firstCopyIsLost,
  allRestart,
];
