/** Load generation, fault injection and verification for the `check`, `stress` and `bench` subcommands. */

export type { BenchCell, CellResult } from './bench-cell.js';
export type { ClusterUnderTest } from './cluster-under-test.js';
export { untilFirstWrite } from './cluster-under-test.js';
export { defaultFaults, type FaultName, faultNames } from './faults.js';
export { type HistoryRecord, toHistoryLine, toHistoryRecord } from './history.js';
export type { StressOptions } from './insert-entries.js';
export { type BenchRun, runBench } from './run-bench.js';
export {
  type CheckOptions,
  type CheckProgress,
  type CheckRun,
  runCheck,
} from './run-check.js';
export { runStress, type StressPhase, type StressRun } from './run-stress.js';
export type { StressProgress } from './stress-progress.js';
export type { LongestGap } from './write-gaps.js';
