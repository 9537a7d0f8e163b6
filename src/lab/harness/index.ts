/** The public interface of the lab harness, which runs any Raft node that speaks its protocol and shrinks failures. */

export { type ChallengeAttempt, playChallenge } from './challenges/attempt.js';
export { type Challenge, challenges } from './challenges/challenges.js';
export { letTimeRun, messageMoves, nodeMoves } from './challenges/moves.js';
export { playRestored } from './challenges/restored-rule.js';
export { type FoundSolution, SolutionSearch } from './challenges/solution-search.js';
export { challengeStepsMax, stepsAsText, stepsOfText } from './challenges/step-text.js';
export { LabCluster } from './cluster/lab-cluster.js';
export { nameOfMessage } from './cluster/network.js';
export { labHeartbeatMs } from './cluster/node-state.js';
export type * from './cluster/protocol.js';
export { snapshotsVersion } from './cluster/protocol.js';
export { labLatencyMs, nextDueStep } from './cluster/schedule.js';
export type * from './cluster/state.js';
export type * from './cluster/steps.js';
export { intercepted, runTask } from './cluster/tasks.js';
export { labLeaderOf } from './judge/calm-goal.js';
export { labCommandText } from './judge/entries.js';
export {
  faultOfFailure,
  type Guarantee,
  guarantees,
  type Harm,
  type LabFailure,
  type LikelyCause,
  type StepRecord,
} from './judge/harm.js';
export { JudgedRun, replayTrace } from './judge/judged-run.js';
export { SafetyJudge } from './judge/safety-judge.js';
export { raftWithout } from './paper/broken-rules.js';
export { PaperRaft } from './paper/paper-raft.js';
export { type LabNodeClass, nodesOfClass } from './paper/plumbing.js';
export { cutSentences, withNeedOfCut } from './report/cut-messages.js';
export {
  failureLines,
  type ReportContext,
  stderrOfStep,
  unshrunkSentences,
  warningLines,
} from './report/failure-lines.js';
export { departuresOf, likelyCause } from './report/likely-cause.js';
export { addReach, emptyReach, type LabReach, reachLines, unreachedAims } from './report/reach.js';
export { isAdvice } from './report/rules/timeout-rules.js';
export { type EntriesText, labMessageText, stepSentences } from './report/step-sentence.js';
export { explainTrace } from './search/explain.js';
export { searchOn } from './search/random-run.js';
export { shrinkTrace } from './search/shrinker.js';
export {
  goalOfPowers,
  type LabStage,
  labStages,
  powersOfStage,
  stageDescriptions,
  stagesOfVersion,
} from './search/stages.js';
export { randomTrialsOf, scriptedTrialsOf, trialsOf } from './search/trials.js';
export { heldEventsOf, heldStep, timeoutStep } from './view/held-steps.js';
export { labSupport } from './view/lab-support.js';
export { LabWatcher } from './view/lab-watcher.js';
export { withWrongValues } from './view/wrong-values.js';
export { AnswerReader, lateOutput, type WireResult } from './wire/answer-reader.js';
export type { WireSender } from './wire/bodies.js';
