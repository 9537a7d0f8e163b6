/** Suggests other running clusters when the user chose none with `--name` and the default cluster is not running. */

import { commandLineFor, repeatableLine } from '../../../core/control/index.ts';
import { isClusterRunning, knownClusterNames } from '../../../engines/cluster/index.ts';
import { asOwnCommand } from './own-command.ts';

const namesShownMax = 3;

/**
 * Returns advice on how to repeat the command line `words` on a running cluster, or null if none runs. The command is
 * never redirected automatically: a script's `kill leader` must not hit the lesson that a class is watching.
 */
export async function adviceOnOtherClusters(words: readonly string[]): Promise<string | null> {
  if (words.some((word) => /^--name(?:=|$)/.test(word))) return null;
  const names: string[] = [];
  for (const name of (await knownClusterNames().catch(() => [])).sort()) {
    // Do not suggest a cluster that cannot be reached.
    const isReached = await isClusterRunning(name).catch(() => false);
    if (isReached && names.push(name) === namesShownMax) break;
  }
  const line = repeatableLine(words);
  const ways = names.map(
    (name) =>
      `for the cluster ${name}, ${line === null ? `add --name ${name}` : `type: ${asOwnCommand(commandLineFor(name, line))}`}`,
  );
  return ways.length === 0 ? null : ways.join('; ');
}
