/** The contract between a cluster and the programs that watch it and inject faults into it. */

export {
  type AdminCommand,
  type AdminOutcome,
  healthProblems,
  majority,
  type NodeId,
  nodeId,
  type ReadMode,
} from '../raft/index.js';
export { describeEvent, toClusterEvent } from './events/describe-event.js';
export { logEndsText } from './events/describe-reason.js';
export { type DiskFault, describeDisk } from './events/disk-fault.js';
export {
  type ClusterEvent,
  isEndOfCluster,
  isRepeatOf,
  type LifeEvent,
  type NodeEvent,
  type Observation,
  type RawEvent,
} from './events/events.js';
export { type HeldEvent, heldName, heldShownMax } from './events/held-event.js';
export {
  describeFault,
  describeLink,
  diffLinks,
  type FaultyLink,
  type LinkFault,
} from './events/link-fault.js';
export { forwardedSessionPrefix, type LogEntryView } from './events/log-entry-view.js';
export {
  isHeartbeat,
  isYes,
  type LinkRate,
  type MessageFields,
  type MessageNote,
  type TrafficReport,
} from './events/message-note.js';
export {
  endOverrideCommand,
  findPasswordOverride,
  type PasswordOverride,
  passwordOverrideWarning,
} from './events/password-override.js';
export { predictEvent } from './events/predict-event.js';
export { checkDiskIntent, checkTimeIntent } from './intents/check-intent.js';
export {
  defaultClusterName,
  type HeldIntent,
  type Intent,
  type LinkIntent,
  type MemberIntent,
  type NodeIntent,
  type TimeIntent,
} from './intents/intents.js';
export {
  type DirectAction,
  isDirectAction,
  type KeyContext,
  type KeyOutcome,
  keyOutcomeOf,
  nodeToRestart,
} from './keys/key-intents.js';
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
} from './keys/key-table.js';
export { AlignmentTrigger, canReachPeers } from './planner/alignment-trigger.js';
export {
  diskEvent,
  type EngineBoard,
  publishDisk,
  publishLinks,
  publishRemoval,
  publishSpeed,
} from './planner/engine-board.js';
export { type Fault, faultsKeptMax } from './planner/fault-history.js';
export { faultyLinksWith, type LinkSetting } from './planner/link-changes.js';
export type { NodeOrder, Order } from './planner/order.js';
export { type IntentPlan, Planner } from './planner/planner.js';
export {
  adminError,
  adminLateError,
  adminMsMax,
  checkTimeStopped,
  type LifeState,
  lifeError,
  noLeaderError,
  noTimeoutError,
  notHeldError,
  nothingHeldError,
  stateError,
  timerError,
} from './planner/refusals.js';
export {
  mayLeaveNodesOpen,
  resolveTarget,
  type StateLookup,
} from './planner/targets.js';
export { diskErrorTexts, diskFailedError } from './protocol/disk-error.js';
export type {
  FromKeeper,
  KeeperNews,
  KeeperOrder,
  KeeperPlan,
  KeeperReply,
  ToKeeper,
} from './protocol/keeper-messages.js';
export { redisSocketName } from './protocol/keeper-messages.js';
export type { FromNode, NodePorts, ToNode } from './protocol/messages.js';
export {
  isTransient,
  noLeaderText,
  nothingNewText,
  notLeaderText,
  readonlyText,
} from './protocol/refusal-texts.js';
export type {
  ForcedEvent,
  HeldMessage,
  MessageCounts,
  StepReport,
} from './protocol/step-report.js';
export { formatAddress, isLoopback, isWildcard, parseAddress, portMax } from './setup/address.js';
export { type EngineName, engineNames } from './setup/engines.js';
export {
  checkKeyspaceEvents,
  hasOnlyEventLetters,
  keyspaceEventLetters,
} from './setup/keyspace-events.js';
export { type MemoryBudget, memoryBudget } from './setup/memory-budget.js';
export {
  type Address,
  type FollowerMode,
  followerModes,
  type NodeSettings,
  readModes,
  type TlsSettings,
  type TransportKind,
  transportKinds,
} from './setup/node-settings.js';
export {
  type ClientAccess,
  type ClusterOptions,
  type ClusterPlan,
  checkMasterName,
  checkName,
  checkOptionNames,
  checkPair,
  clusterDefaults,
  firstFreeId,
  isValidName,
  type LessonOption,
  nodesMax,
  planCluster,
  raftPortOffset,
  usualMasterName,
} from './setup/options.js';
export { type PresetName, presetNames } from './setup/presets.js';
export { type ClockMemory, ClusterClock } from './shared/cluster-clock.js';
export { ClusterCounters, type CountersMemory } from './shared/cluster-counters.js';
export { ClusterRows, type RowsMemory } from './shared/cluster-rows.js';
export { ConnectionMarks } from './shared/connection-marks.js';
export { ringEntriesMax } from './shared/entry-ring.js';
export { Ledger, type LedgerMemory, type ReplyKind } from './shared/ledger.js';
export { ledgerEntriesMin, type MarkKind } from './shared/mark-ring.js';
export { nodeBits } from './shared/node-bits.js';
export {
  type ElectionTimer,
  isTimerFull,
  type NodeReport,
  type PeerReport,
  withRow,
} from './shared/node-report.js';
export { type NodeRow, type TermRun, termRunsMax } from './shared/node-row.js';
export { checkDashes } from './values/dashes.js';
export { matchName } from './values/names.js';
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
} from './values/quantities.js';
export { hiddenText, publicWordCount, withoutOldSecrets } from './values/secrets.js';
export { presetSpeeds, speedText } from './values/speeds.js';
export { refusalOf, type ValueKind } from './values/value-kind.js';
export { completeWith, verbCompletions } from './verbs/complete-verb.js';
export { nearestWord } from './verbs/did-you-mean.js';
export { isOption, oneOf, type VerbField } from './verbs/fields.js';
export { quoteWord } from './verbs/quoting.js';
export { parseVerbLine, parseVerbWords, unknownVerbError } from './verbs/read-verb.js';
export { checkAmounts, expandWord, readSendLine, writeSendLine } from './verbs/send-line.js';
export {
  type ClientLine,
  clientLineText,
  namesNode,
  readClientLine,
  shownClientLine,
  typedVerb,
} from './verbs/typed-line.js';
export { type IntentVerb, type Verb, verbGroups } from './verbs/verb-forms.js';
export { nodeNamesOf, withNodesReplaced } from './verbs/verb-nodes.js';
export { intentVerbs, type ShellVerbName, sharedOptions, verbs } from './verbs/verb-table.js';
export {
  commandLineFor,
  commandLineOf,
  shownCommand,
  usageOfVerb,
  verbLineOf,
} from './verbs/write-verb.js';
export { type ArmedFaults, disksWith, noArmedFaults } from './view/armed-faults.js';
export type { ClientSide, RequestNote, RequestSample, StoreSample } from './view/client-side.js';
export { clockText } from './view/clock-text.js';
export type { ClusterHandle, HostedCluster, WatchLevel } from './view/cluster-handle.js';
export { isCutFrom, isIsolated, isLinkCut } from './view/cut-links.js';
export { armedFaultTexts, diskFaultsOf } from './view/fault-texts.js';
export { entryHistoryInView } from './view/history-in-view.js';
export { newClusterView, newNodeView } from './view/new-view.js';
export { resolveNode, resolveNodeOrLeader } from './view/node-names.js';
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
} from './view/questions.js';
export { describeLeader, leadershipOf, serviceOf, shownProblemOf } from './view/service.js';
export { isAboutSituation, situationOf } from './view/situation.js';
export {
  emptyReport,
  type NodeStatus,
  type Status,
  supportOf,
  toNodeStatus,
  toStatus,
} from './view/status.js';
export {
  type Capability,
  checkSupported,
  inEngineWords,
  isSupported,
  type Supporting,
  unsupportedText,
} from './view/support.js';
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
} from './view/view.js';
export { type Biography, type EntryBiography, entryHistoryOf } from './why/entry-history.js';
export { nodeAccountOf } from './why/node-account.js';
