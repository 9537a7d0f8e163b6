/** The public interface of the grader, which runs a student's program as the nodes of the lab. */

export type { LabDeparture, LabFailureReport, LabGrade, LabStageGrade } from './grade.ts';
export {
  defaultLabSeed,
  type GradingNews,
  gradeProgram,
  type LabCheckOptions,
  type LabProgress,
  labSeedMax,
  labTimeoutMsMax,
} from './grade-program.ts';
export { loadLiveLab } from './live/load-live-lab.ts';
export { NodePrograms } from './node-programs.ts';
export type { LabProgram } from './program-sets.ts';
export { type LabReplay, type LabReplayOptions, replayOnProgram } from './replay-scenario.ts';
export { adviceOnSnapshots, hasOldStarter, starterUpgradeCommand } from './snapshot-advice.ts';
