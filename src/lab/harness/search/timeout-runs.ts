/** Scenarios that aim at election timeouts which are not random enough. */

import { candidaciesIn, fixedTimeoutOf } from '../cluster/candidacies.ts';
import type { LabTask } from '../cluster/protocol.ts';
import { electionsSampled } from '../report/rules/timeout-rules.ts';
import type { Explorer } from './explorer.ts';
import type { PlainRun } from './script-steps.ts';

/** With this seed, n1 and n2 start with random numbers that differ by less than a millionth. */
const twinSeed = 27134997;
/** Enough elections to see whether a timeout varies, even if the node counts it in ticks. */
const electionsCompared = 3;

function* standInVain(explorer: Explorer, ids: readonly string[], count: number): LabTask<void> {
  for (let round = 0; round < count; round += 1) {
    for (const id of ids) {
      yield* explorer.campaign(id);
      // With PreVote, the first attempt may only teach the node the current term.
      if (explorer.node(id).role !== 'candidate') yield* explorer.campaign(id);
    }
  }
}

/** With PreVote, the nodes have stood in different terms, and the one in the latest would win. The others ask it. */
function* spreadTerm(explorer: Explorer): LabTask<void> {
  const latest = explorer.running.reduce((a, b) => (b.currentTerm > a.currentTerm ? b : a));
  for (const { id, currentTerm } of explorer.running)
    if (currentTerm < latest.currentTerm) yield* explorer.campaign(id, [latest.id]);
}

/** Shows enough timeouts for a warning about them. The last one is still running. */
const timeoutsAreSampled: PlainRun = (explorer) =>
  standInVain(explorer, ['n1', 'n2'], electionsSampled + 1);

/**
 * If no node draws its timeout anew, leaves the two with the closest timeouts in a bare majority, as rivals. Any other
 * node is spared, because it may seed a generator of its own with its first random number.
 */
const closestTimeoutsMeet: PlainRun = function* (explorer) {
  const ids = explorer.running.map(({ id }) => id);
  yield* standInVain(explorer, ids, electionsCompared);
  const candidacies = candidaciesIn(explorer.run.records.flatMap(({ turns }) => turns));
  const fixed = ids.flatMap((id) => {
    const timeoutMs = fixedTimeoutOf(candidacies, id);
    return timeoutMs === null ? [] : { id, timeoutMs };
  });
  if (fixed.length < ids.length) return;
  fixed.sort((a, b) => a.timeoutMs - b.timeoutMs);
  const gaps = fixed.slice(1).map(({ timeoutMs }, at) => timeoutMs - (fixed[at]?.timeoutMs ?? 0));
  fixed.splice(gaps.indexOf(Math.min(...gaps)), 2);
  yield* spreadTerm(explorer);
  // The others with short timeouts would end the tie.
  for (const { id } of fixed.slice(0, ids.length - explorer.majority))
    yield* explorer.take({ type: 'kill', node: id });
  yield* explorer.calm({ dropsMessages: true });
};

/** The scenarios of the stage `election`, each with its size of cluster, and its seed if it needs a certain one. */
export const timeoutRuns: readonly { nodes: number; run: PlainRun; seed?: number }[] = [
  { nodes: 3, run: closestTimeoutsMeet, seed: twinSeed },
  { nodes: 7, run: closestTimeoutsMeet },
  { nodes: 3, run: timeoutsAreSampled },
];
