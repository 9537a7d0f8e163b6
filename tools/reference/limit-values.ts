/**
 * The constants behind docs/reference/limits.md, under names that are clear outside their files. Each constant is defined
 * where it is enforced, so moving one changes only its line here.
 */

export { commandBytesMax, shownLimits, valueBytesMax } from '../../src/core/base/index.js';
export { eventsKeptMax } from '../../src/core/control/events/events.js';
export {
  adminMsMax,
  linesKeptMax,
  memoryBudget,
  nodesMax,
  planCluster,
} from '../../src/core/control/index.js';
export { faultsKeptMax } from '../../src/core/control/planner/fault-history.js';
export { ledgerEntriesMin } from '../../src/core/control/shared/mark-ring.js';
export { sendLimits } from '../../src/core/control/verbs/send-line.js';
export { watchedBytesMax } from '../../src/core/kv/commands/fingerprint.js';
export { keysComparedMax } from '../../src/core/kv/commands/keys/database-commands.js';
export { nameBytesMax as groupNameBytesMax } from '../../src/core/kv/commands/streams/group-commands.js';
export { cellsMax as lcsCellsMax } from '../../src/core/kv/commands/strings/lcs-command.js';
export { excessBytesMax } from '../../src/core/kv/costs/growth.js';
export {
  allRuleSets,
  databaseCount,
  sessionIdBytesMax,
  transactionWordsMax,
} from '../../src/core/kv/index.js';
export {
  keptReplyBytesMax,
  sessionsMax,
  sessionTtlMs,
} from '../../src/core/kv/machine/sessions.js';
export {
  functionsMax,
  librariesMax,
  libraryBytesMax,
} from '../../src/core/kv/store/function-libraries.js';
export { scriptBytesMax, scriptsMax } from '../../src/core/kv/store/script-cache.js';
export { userBytesMax, usersMax } from '../../src/core/kv/store/users.js';
export { nativeDepthMax, turnoverMax } from '../../src/core/lua/meter.js';
export { membersMax } from '../../src/core/raft/index.js';
export { defaultReplicaOptions } from '../../src/core/replica/index.js';
export { primaryWaitMsMax } from '../../src/engines/cluster/primary/relay-server.js';
export { recordingLimits } from '../../src/engines/recording/format.js';
export { recordingInMemoryBytesMax } from '../../src/engines/recording/index.js';
export {
  changesQueuedCharsMax,
  messagesQueuedCharsMax,
} from '../../src/engines/recording/recorder.js';
export { recipeShape } from '../../src/engines/world/check-recipe.js';
export { actsMax } from '../../src/engines/world/index.js';
export { advanceMsMax, replayMsMax } from '../../src/engines/world/world.js';
export { tableLimits } from '../../src/lab/harness/exercise/index.js';
export { challengeStepsMax } from '../../src/lab/harness/index.js';
export { typedFileBytesMax } from '../../src/node/platform/index.js';
export { socketPathBytesMax } from '../../src/node/platform/local-socket.js';
export { requestLimits, unauthenticatedLimits } from '../../src/node/resp/index.js';
export { lineBytesMax } from '../../src/node/resp/lines.js';
export { replyBytesMax } from '../../src/node/resp/reply-limits.js';
export {
  triesMax as wrongPasswordsMax,
  tryIntervalMs as passwordIntervalMs,
} from '../../src/node/server/access/password-guesses.js';
export { pipelineMax } from '../../src/node/server/client/answer-queue.js';
export { pushedBytesMax } from '../../src/node/server/client/connection.js';
export { electionGraceMs } from '../../src/node/server/client/demoted-primary.js';
export { transactionBytesMax } from '../../src/node/server/client/transaction-queue.js';
export { httpLimits } from '../../src/node/server/http/http-server.js';
export { subscriptionsMax } from '../../src/node/server/pubsub/subscriptions.js';
export { clientsMax } from '../../src/node/server/server-limits.js';
export { smallBytesMax as smallClientBytesMax } from '../../src/node/server/sockets/client-memory.js';
export {
  helloTimeoutMs,
  pendingHandshakesMax,
} from '../../src/node/transport/tcp-pending-handshakes.js';
export { operationsMax } from '../../src/programs/check/history-recorder.js';
export { configurationsMax, judgeMsMax } from '../../src/programs/cli/cluster/measure/check.js';
export { figuresBytesMax } from '../../src/programs/cli/cluster/measure/saved-figures.js';
export { ownLessonsMax } from '../../src/programs/cli/cluster/show/world-lessons.js';
export { logBytesMax as backgroundLogBytesMax } from '../../src/programs/cli/cluster/up/background-log.js';
export { configLineCharsMax } from '../../src/programs/cli/leto/config-file.js';
export { joinMsMax } from '../../src/programs/cli/leto/leto-node.js';
export { staticMembersMax } from '../../src/programs/cli/leto/static-members.js';
export { pemBytesMax } from '../../src/programs/cli/shell/tls-files.js';
export { unreadEventsMax } from '../../src/programs/library/event-stream.js';
export { votersMax } from '../../src/screens/lesson/class-votes.js';
export { lessonLimits } from '../../src/screens/lesson/lesson-limits.js';
export { linkLimits } from '../../src/screens/picture/link-fields.js';
export { eventsListedMax } from '../../src/screens/report/report-page.js';
export { viewerRequestsMax, viewerWindowMs } from '../../src/screens/web/classroom.js';
export { recordingBytesMax } from '../../src/screens/web/index.js';
export {
  connectionsMax as pageConnectionsMax,
  messageBytesMax as pageMessageBytesMax,
} from '../../src/screens/web/web-server.js';
