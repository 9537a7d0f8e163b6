/**
 * The branches of a simulation, as the state of an entry in the tab's history. The entry's URL is a link to the branch
 * on the screen, and its state has the others, so a reload, Back and Forward restore all, and links stay short.
 */

import { badOption, checkFormatVersion } from '../../../../core/base/index.ts';
import type { WorldRecipe } from '../../../../engines/world/index.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

const keptBranchesVersion = 1;

interface KeptBranch {
  readonly fromMs: number;
  /** Null for the branch that is in the URL. Not validated until `replayOfLink`. */
  readonly recipe: WorldRecipe | null;
}

interface KeptBranches {
  readonly version: number;
  readonly branches: readonly KeptBranch[];
}

/** Returns null if the URL says it all. */
export function toHistoryState(cluster: SimulatedCluster): KeptBranches | null {
  if (cluster.branches.length === 1) return null;
  const branches = cluster.branches.map((branch) => ({
    fromMs: branch.fromMs,
    recipe: branch === cluster.branch ? null : branch.world.recipe,
  }));
  return { version: keptBranchesVersion, branches };
}

/** @throws {LetoError} LETO_BAD_OPTION if the state is damaged, LETO_DATA_FOREIGN if a newer build wrote it */
export function fromHistoryState(state: Partial<KeptBranches> | null): readonly KeptBranch[] {
  if (!state?.branches) return [{ fromMs: 0, recipe: null }];
  checkFormatVersion('their list', state.version, keptBranchesVersion);
  const linked = state.branches.filter(({ recipe }) => recipe === null);
  if (linked.length !== 1) throw badOption('their list is damaged');
  return state.branches;
}
