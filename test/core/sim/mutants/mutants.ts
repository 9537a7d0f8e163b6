/** The list of all planted bugs. */

import { clientMutants } from './client-mutants.ts';
import { durabilityMutants } from './durability-mutants.ts';
import { electionMutants } from './election-mutants.ts';
import { healthMutants } from './health-mutants.ts';
import { leaseMutants } from './lease-mutants.ts';
import { loadMutants } from './load-mutants.ts';
import { logMutants } from './log-mutants.ts';
import { membershipMutants } from './membership-mutants.ts';
import type { Mutant } from './mutant.ts';
import { readMutants } from './read-mutants.ts';
import { slowDiskMutants } from './slow-disk-mutants.ts';
import { snapshotMutants } from './snapshot-mutants.ts';
import { stateMutants } from './state-mutants.ts';
import { timeMutants } from './time-mutants.ts';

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
