/** The list of all planted bugs. */

import { clientMutants } from './client-mutants.js';
import { durabilityMutants } from './durability-mutants.js';
import { electionMutants } from './election-mutants.js';
import { healthMutants } from './health-mutants.js';
import { leaseMutants } from './lease-mutants.js';
import { loadMutants } from './load-mutants.js';
import { logMutants } from './log-mutants.js';
import { membershipMutants } from './membership-mutants.js';
import type { Mutant } from './mutant.js';
import { readMutants } from './read-mutants.js';
import { slowDiskMutants } from './slow-disk-mutants.js';
import { snapshotMutants } from './snapshot-mutants.js';
import { stateMutants } from './state-mutants.js';
import { timeMutants } from './time-mutants.js';

export const mutants: readonly Mutant[] = [
  ...durabilityMutants,
  ...electionMutants,
  ...logMutants,
  ...clientMutants,
  ...snapshotMutants,
  ...membershipMutants,
  ...leaseMutants,
  ...timeMutants,
  ...readMutants,
  ...loadMutants,
  ...stateMutants,
  ...slowDiskMutants,
  ...healthMutants,
];
