/** The public interface of the lab harness, which runs any Raft node that speaks its protocol and shrinks failures. */

export { type ChallengeAttempt, playChallenge } from './challenges/attempt.ts';
export { type Challenge, challenges } from './challenges/challenges.ts';
export { letTimeRun, messageMoves, nodeMoves } from './challenges/moves.ts';
export { playRestored } from './challenges/restored-rule.ts';
export { type FoundSolution, SolutionSearch } from './challenges/solution-search.ts';
export { challengeStepsMax, stepsAsText, stepsOfText } from './challenges/step-text.ts';
export { LabCluster } from './cluster/lab-cluster.ts';
export { nameOfMessage } from './cluster/network.ts';
export { labHeartbeatMs } from './cluster/node-state.ts';
export type * from './cluster/protocol.ts';
export { snapshotsVersion, undeclaredVersion } from './cluster/protocol.ts';
export { labLatencyMs, nextDueStep } from './cluster/schedule.ts';
export type * from './cluster/state.ts';
export type * from './cluster/steps.ts';
export { intercepted, runTask } from './cluster/tasks.ts';
export { labLeaderOf } from './judge/calm-goal.ts';
export { labCommandText } from './judge/entries.ts';
export {
  faultOfFailure,
  type Guarantee,
  guarantees,
  type Harm,
  type LabFailure,
  type LikelyCause,
  type StepRecord,
} from './judge/harm.ts';
export { JudgedRun, replayTrace } from './judge/judged-run.ts';
export { SafetyJudge } from './judge/safety-judge.ts';
export { raftWithout } from './paper/broken-rules.ts';
export { PaperRaft } from './paper/paper-raft.ts';
export { type LabNodeClass, nodesOfClass } from './paper/plumbing.ts';
export { cutSentences, withNeedOfCut } from './report/cut-messages.ts';
export {
  failureLines,
  handlerSentence,
  type ReportContext,
  stderrOfStep,
  unshrunkSentences,
  warningLines,
} from './report/failure-lines.ts';
export { departuresOf, likelyCause } from './report/likely-cause.ts';
export { obstacleIn } from './report/obstacles/find-obstacle.ts';
export { type LabReach, reachLine, StageReach } from './report/reach.ts';
export { isAdvice } from './report/rules/timeout-rules.ts';
export { type EntriesText, labMessageText, stepSentences } from './report/step-sentence.ts';
export { explainTrace } from './search/explain.ts';
export { searchOn } from './search/random-run.ts';
export { shrinkTrace } from './search/shrinker.ts';
export {
  goalOfPowers,
  type LabStage,
  labStages,
  powersOfStage,
  stageDescriptions,
  stagesOfVersion,
} from './search/stages.ts';
export { randomTrialsOf, scriptedTrialsOf, trialRoundsMax, trialsOf } from './search/trials.ts';
export { heldEventsOf, heldStep, timeoutStep } from './view/held-steps.ts';
export { labSupport } from './view/lab-support.ts';
export { LabWatcher } from './view/lab-watcher.ts';
export { withWrongValues } from './view/wrong-values.ts';
export { AnswerReader, lateOutput, type WireResult } from './wire/answer-reader.ts';
export type { WireSender } from './wire/bodies.ts';
