/** Load generation, fault injection and verification for the `check`, `stress` and `bench` subcommands. */

export { type BenchCell, benchKeys, type CellResult, plainKeyPrefix } from './bench-cell.ts';
export type { ClusterUnderTest } from './cluster-under-test.ts';
export { untilFirstWrite, untilLeader } from './cluster-under-test.ts';
export { defaultFaults, type FaultName, faultNames } from './faults.ts';
export { type HistoryRecord, toHistoryLine, toHistoryRecord } from './history.ts';
export type { StressOptions } from './insert-entries.ts';
export {
  checkHarmless,
  deleteKeys,
  deleteKeysWithPrefix,
  leftKeysText,
  newKeyPrefix,
} from './own-keys.ts';
export { type BenchRun, runBench } from './run-bench.ts';
export {
  type CheckOptions,
  type CheckProgress,
  type CheckRun,
  runCheck,
} from './run-check.ts';
export { runStress, type StressPhase, type StressRun } from './run-stress.ts';
export type { StressProgress } from './stress-progress.ts';
export type { LongestGap } from './write-gaps.ts';
