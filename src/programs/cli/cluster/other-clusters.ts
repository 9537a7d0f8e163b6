/** Helps a user who gave no `--name` to the clusters that do run, such as that of a lesson. */

import { commandLineFor, quoteWord } from '../../../core/control/index.js';
import { isClusterRunning, knownClusterNames } from '../../../engines/cluster/index.js';

const namesShownMax = 3;

/**
 * Returns what to type so that the same words reach a running cluster, or null when none runs. The verb is not
 * redirected by itself: a script's `kill leader` must not hit the lesson that a class is watching.
 */
export async function adviceOnOtherClusters(words: readonly string[]): Promise<string | null> {
  if (words.some((word) => /^--name(?:=|$)/.test(word))) return null;
  const names: string[] = [];
  for (const name of (await knownClusterNames().catch(() => [])).sort()) {
    // A cluster that cannot be reached is of no help.
    const isReached = await isClusterRunning(name).catch(() => false);
    if (isReached && names.push(name) === namesShownMax) break;
  }
  const line = words.map(quoteWord).join(' ');
  const ways = names.map((name) => `for the cluster ${name}, type: ${commandLineFor(name, line)}`);
  return ways.length === 0 ? null : ways.join('; ');
}
