/**
 * How a simulated cluster behaves in each version of a recipe. A recipe stores inputs only, so its outcome depends on the
 * code that replays it. A change that alters the resulting terms, leaders, logs or keys therefore needs a new version
 * here, and must be undone for the older ones. test/product/releases/world-links.test.ts detects such changes.
 */

import { assertPresent } from '../../core/base/index.ts';
import { allRuleSets, type StateMachine } from '../../core/kv/index.ts';
import { bestTransferTarget } from '../../core/raft/index.ts';
import { defaultRequestPolicy, Replica, type RequestPolicy } from '../../core/replica/index.ts';
import { version4Policy, version5Policy } from './earlier-request-policies.ts';
import { Version1Replica } from './version-1-replica.ts';
import { longestLogTarget, Version4Replica } from './version-4-replica.ts';
import { Version5Replica } from './version-5-replica.ts';
import { Version6Replica } from './version-6-replica.ts';

export interface Behaviour {
  readonly replicaClass: typeof Replica;
  readonly requestPolicy: RequestPolicy;
  readonly ruleSets: StateMachine['ruleSets'];
  /** Chooses the node to which a leader hands over when it is stopped. */
  readonly transferTarget: typeof bestTransferTarget;
  /** Whether the end of a slow disk or link takes effect at once. If not, work waits for the delays that have begun. */
  readonly endsDelays: boolean;
  /** Whether nodes are told that a write takes long. */
  readonly reportsDiskWaits: boolean;
  /** If false, every membership change is forced, one that timed out is sent once more, and none is followed up. */
  readonly checksChanges: boolean;
  /** Whether a lesson may have moved the clock forward while time was stopped. */
  readonly passesStoppedTime: boolean;
  /** Whether keys go on expiring while all nodes are down. */
  readonly countsDowntime: boolean;
}

const version8: Behaviour = {
  replicaClass: Replica,
  requestPolicy: defaultRequestPolicy,
  ruleSets: allRuleSets.slice(0, 8),
  transferTarget: bestTransferTarget,
  endsDelays: true,
  reportsDiskWaits: true,
  checksChanges: true,
  passesStoppedTime: true,
  countsDowntime: true,
};
const version7: Behaviour = {
  ...version8,
  ruleSets: allRuleSets.slice(0, 7),
  countsDowntime: false,
};
const version6: Behaviour = {
  ...version7,
  replicaClass: Version6Replica,
  ruleSets: allRuleSets.slice(0, 5),
};
const version5: Behaviour = {
  ...version6,
  replicaClass: Version5Replica,
  requestPolicy: version5Policy,
  endsDelays: false,
};
const version4: Behaviour = {
  ...version5,
  replicaClass: Version4Replica,
  requestPolicy: version4Policy,
  transferTarget: longestLogTarget,
};
const version3: Behaviour = { ...version4, reportsDiskWaits: false, checksChanges: false };
const version2: Behaviour = { ...version3, passesStoppedTime: false };
const version1: Behaviour = { ...version2, replicaClass: Version1Replica };

const behaviours = [version1, version2, version3, version4, version5, version6, version7, version8];

/** The format version of a new recipe. */
export const recipeVersion = behaviours.length;

/** The first version that can record a clock that was moved while time was stopped. */
export const passedTimeVersion = 1 + behaviours.findIndex((each) => each.passesStoppedTime);

export function behaviourOf(version: number): Behaviour {
  return assertPresent(behaviours[version - 1], 'a recipe of an unknown version');
}
