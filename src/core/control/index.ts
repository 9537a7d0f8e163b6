/** The contract between a cluster and the programs that watch it and inject faults into it. */

export {
  type AdminCommand,
  type AdminOutcome,
  healthProblems,
  majority,
  type NodeId,
  nodeId,
  type ReadMode,
} from '../raft/index.ts';
export { describeEvent, toClusterEvent } from './events/describe-event.ts';
export { logEndsText } from './events/describe-reason.ts';
export { type DiskFault, describeDisk } from './events/disk-fault.ts';
export {
  type ClusterEvent,
  isEndOfCluster,
  isRepeatOf,
  type LifecycleEvent,
  type NodeEvent,
  type Observation,
  type RawEvent,
} from './events/events.ts';
export { type HeldEvent, heldName, heldShownMax } from './events/held-event.ts';
export {
  describeFault,
  describeLink,
  diffLinks,
  type FaultyLink,
  type LinkFault,
} from './events/link-fault.ts';
export type { LogEntryView } from './events/log-entry-view.ts';
export {
  isHeartbeat,
  isYes,
  type LinkRate,
  type MessageFields,
  type MessageNote,
  type TrafficReport,
} from './events/message-note.ts';
export {
  endOverrideCommand,
  findPasswordOverride,
  type PasswordOverride,
  passwordOverrideWarning,
} from './events/password-override.ts';
export { predictEvent, quietMsOf } from './events/predict-event.ts';
export { checkDiskIntent, checkTimeIntent } from './intents/check-intent.ts';
export {
  defaultClusterName,
  type HeldIntent,
  type Intent,
  type LinkIntent,
  type MemberIntent,
  type NodeIntent,
  type TimeIntent,
} from './intents/intents.ts';
export {
  type DirectAction,
  isDirectAction,
  type KeyContext,
  type KeyOutcome,
  keyOutcomeOf,
  nodeToRestart,
} from './keys/key-intents.ts';
export {
  actionOf,
  type KeyAction,
  type KeyBinding,
  type KeyMode,
  type KeyTopic,
  keyBindings,
  keyOf,
  keyRefusal,
  keyTip,
  keyTopicTitles,
  lessonActionOf,
} from './keys/key-table.ts';
export {
  cutOffLeader,
  minorityWriteObstacle,
  partitionObstacle,
  sampleWrite,
} from './keys/minority.ts';
export { AlignmentTrigger, canReachPeers } from './planner/alignment-trigger.ts';
export {
  diskEvent,
  type EngineBoard,
  publishDisk,
  publishLinks,
  publishRemoval,
  publishSpeed,
} from './planner/engine-board.ts';
export { type Fault, faultsKeptMax } from './planner/fault-history.ts';
export { faultyLinksWith, type LinkSetting } from './planner/link-changes.ts';
export type { NodeOrder, Order } from './planner/order.ts';
export { type IntentPlan, Planner } from './planner/planner.ts';
export {
  adminError,
  adminLateError,
  adminMsMax,
  checkTimeStopped,
  noLeaderError,
  noTimeoutError,
  notHeldError,
  nothingHeldError,
  type RunState,
  runStateError,
  stateError,
  timerError,
} from './planner/refusals.ts';
export {
  mayLeaveNodesOpen,
  resolveTarget,
  type StateLookup,
} from './planner/targets.ts';
export { diskErrorTexts, diskFailedError } from './protocol/disk-error.ts';
export type {
  FromKeeper,
  KeeperNews,
  KeeperOrder,
  KeeperPlan,
  KeeperReply,
  ToKeeper,
} from './protocol/keeper-messages.ts';
export { redisSocketName } from './protocol/keeper-messages.ts';
export type { FromNode, NodePorts, ToNode } from './protocol/messages.ts';
export {
  isTransient,
  noLeaderText,
  nothingNewText,
  notLeaderText,
  readonlyText,
} from './protocol/refusal-texts.ts';
export type {
  ForcedEvent,
  HeldMessage,
  MessageCounts,
  StepReport,
} from './protocol/step-report.ts';
export { formatAddress, isLoopback, isWildcard, parseAddress, portMax } from './setup/address.ts';
export { type EngineName, engineNames } from './setup/engines.ts';
export {
  checkKeyspaceEvents,
  hasOnlyEventLetters,
  keyspaceEventLetters,
} from './setup/keyspace-events.ts';
export {
  checkLoginKept,
  type LoginChoice,
  type LoginKind,
  loginChoiceOf,
  loginKindOf,
  secretAdvice,
} from './setup/login-kind.ts';
export { type MemoryBudget, memoryBudget } from './setup/memory-budget.ts';
export {
  type Address,
  type FollowerMode,
  followerModes,
  type NodeSettings,
  readModes,
  type TlsSettings,
  type TransportKind,
  transportKinds,
} from './setup/node-settings.ts';
export {
  type ClientAccess,
  type ClusterOptions,
  type ClusterPlan,
  checkArgumentCount,
  checkMasterName,
  checkName,
  checkOptionNames,
  checkPair,
  clusterDefaults,
  firstFreeId,
  isOptionsObject,
  isValidName,
  type LessonOption,
  nodesMax,
  planCluster,
  raftPortOffset,
  usualMasterName,
} from './setup/options.ts';
export { presetNames } from './setup/presets.ts';
export { type ClockMemory, ClusterClock } from './shared/cluster-clock.ts';
export { ClusterCounters, type CountersMemory } from './shared/cluster-counters.ts';
export { ClusterRows, type RowsMemory } from './shared/cluster-rows.ts';
export { ConnectionMarks } from './shared/connection-marks.ts';
export { ringEntriesMax } from './shared/entry-ring.ts';
export { Ledger, type LedgerMemory, type ReplyKind } from './shared/ledger.ts';
export { ledgerEntriesMin, type MarkKind } from './shared/mark-ring.ts';
export { nodeBits } from './shared/node-bits.ts';
export {
  type ElectionTimer,
  isTimerFull,
  type NodeReport,
  type PeerReport,
  withRow,
} from './shared/node-report.ts';
export { type NodeRow, type TermRun, termRunsMax } from './shared/node-row.ts';
export { checkDashes } from './values/dashes.ts';
export { nearestWord } from './values/did-you-mean.ts';
export { matchName } from './values/names.ts';
export {
  anyNumber,
  durationInMs,
  durationInSeconds,
  durationRange,
  ratio,
  size,
  sizeWarning,
  wholeDuration,
  withUnitsJoined,
} from './values/quantities.ts';
export { hiddenText, publicWordCount, withoutOldSecrets } from './values/secrets.ts';
export { isPasswordName, shownOption, shownWord } from './values/shown-words.ts';
export { presetSpeeds, speedText } from './values/speeds.ts';
export { refusalOf, type ValueKind } from './values/value-kind.ts';
export { completeWith, verbCompletions } from './verbs/complete-verb.ts';
export { isOption, oneOf, type VerbField } from './verbs/fields.ts';
export type {
  Arrival,
  Connect,
  ConnectionListener,
  LineConnection,
} from './verbs/line-connection.ts';
export {
  parseVerbLine,
  parseVerbWords,
  repeatableLine,
  unknownVerbError,
} from './verbs/read-verb.ts';
export {
  checkAmounts,
  expandWord,
  readSendLine,
  sendLimits,
  writeSendLine,
} from './verbs/send-line.ts';
export {
  type ClientLine,
  clientLineText,
  namesNode,
  readClientLine,
  shownClientLine,
  typedVerb,
} from './verbs/typed-line.ts';
export { type IntentVerb, type Verb, verbGroups } from './verbs/verb-forms.ts';
export { nodeNamesOf, withNodesReplaced } from './verbs/verb-nodes.ts';
export { intentVerbs, type ShellVerbName, sharedOptions, verbs } from './verbs/verb-table.ts';
export {
  commandLineFor,
  commandLineOf,
  shownCommand,
  usageOfVerb,
  verbLineOf,
} from './verbs/write-verb.ts';
export { type ArmedFaults, disksWith, noArmedFaults } from './view/armed-faults.ts';
export type { ClientSide, RequestNote, RequestSample, StoreSample } from './view/client-side.ts';
export { clockText } from './view/clock-text.ts';
export type { ClusterHandle, HostedCluster, WatchLevel } from './view/cluster-handle.ts';
export { isCutFrom, isIsolated, isLinkCut } from './view/cut-links.ts';
export { armedFaultTexts, diskFaultsOf } from './view/fault-texts.ts';
export { entryHistoryInView } from './view/history-in-view.ts';
export { newClusterView, newNodeView } from './view/new-view.ts';
export { resolveNode, resolveNodeOrLeader } from './view/node-names.ts';
export {
  type Answers,
  type AnswerTo,
  checkQuestion,
  entriesAskedMax,
  foundCharsMax,
  type KeysAnswer,
  keysAskedMax,
  type LinesAnswer,
  type LogAnswer,
  linesKeptMax,
  type NodeAnswer,
  type NodeQuestion,
  type Question,
} from './view/questions.ts';
export { describeLeader, leadershipOf, serviceOf, shownProblemOf } from './view/service.ts';
export { isAboutSituation, situationOf } from './view/situation.ts';
export {
  emptyReport,
  type NodeStatus,
  type Status,
  supportOf,
  toNodeStatus,
  toStatus,
} from './view/status.ts';
export {
  type Capabilities,
  type Capability,
  checkSupported,
  inEngineWords,
  isSupported,
  unsupportedText,
} from './view/support.ts';
export {
  type Act,
  type ClusterView,
  failedNodes,
  foldTelemetry,
  healthProblemTexts,
  isOutdated,
  isReady,
  isReadyBesideFailed,
  lastIndexOf,
  leaderOf,
  type NodeState,
  type NodeView,
  servingLeaderOf,
  type Telemetry,
  termOf,
  whyNotReady,
} from './view/view.ts';
export { type EntryHistory, type EntryLifecycle, entryHistoryOf } from './why/entry-history.ts';
export { nodeEvidenceOf } from './why/node-evidence.ts';
