/**
 * The constants behind docs/reference/limits.md, under names that are clear outside their files. Each is defined where
 * it is enforced; when one moves, only its line here changes.
 */

export { commandBytesMax, shownLimits, valueBytesMax } from '../../src/base/index.js';
export { operationsMax } from '../../src/check/history-recorder.js';
export { configurationsMax, judgeMsMax } from '../../src/cli/cluster/measure/check.js';
export { figuresBytesMax } from '../../src/cli/cluster/measure/saved-figures.js';
export { ownLessonsMax } from '../../src/cli/cluster/show/world-lessons.js';
export { logBytesMax as backgroundLogBytesMax } from '../../src/cli/cluster/up/background-log.js';
export { configLineCharsMax } from '../../src/cli/leto/config-file.js';
export { joinMsMax } from '../../src/cli/leto/leto-node.js';
export { staticMembersMax } from '../../src/cli/leto/static-members.js';
export { pemBytesMax } from '../../src/cli/shell/tls-files.js';
export { eventsKeptMax } from '../../src/control/events/events.js';
export {
  adminMsMax,
  linesKeptMax,
  memoryBudget,
  nodesMax,
  planCluster,
} from '../../src/control/index.js';
export { faultsKeptMax } from '../../src/control/intents/fault-history.js';
export { ledgerEntriesMin } from '../../src/control/shared/mark-ring.js';
export { sendLimits } from '../../src/control/verbs/send-line.js';
export { watchedBytesMax } from '../../src/kv/commands/fingerprint.js';
export { keysComparedMax } from '../../src/kv/commands/keys/database-commands.js';
export { nameBytesMax as groupNameBytesMax } from '../../src/kv/commands/streams/group-commands.js';
export { cellsMax as lcsCellsMax } from '../../src/kv/commands/strings/lcs-command.js';
export { excessBytesMax } from '../../src/kv/costs/growth.js';
export {
  allRuleSets,
  databaseCount,
  sessionIdBytesMax,
  transactionWordsMax,
} from '../../src/kv/index.js';
export { keptReplyBytesMax, sessionsMax, sessionTtlMs } from '../../src/kv/machine/sessions.js';
export {
  functionsMax,
  librariesMax,
  libraryBytesMax,
} from '../../src/kv/store/function-libraries.js';
export { scriptBytesMax, scriptsMax } from '../../src/kv/store/script-cache.js';
export { userBytesMax, usersMax } from '../../src/kv/store/users.js';
export { challengeStepsMax } from '../../src/lab/index.js';
export { votersMax } from '../../src/lesson/class-votes.js';
export { lessonLimits } from '../../src/lesson/lesson-limits.js';
export { unreadEventsMax } from '../../src/library/event-stream.js';
export { nativeDepthMax, turnoverMax } from '../../src/lua/meter.js';
export { typedFileBytesMax } from '../../src/platform/index.js';
export { socketPathBytesMax } from '../../src/platform/local-socket.js';
export { membersMax } from '../../src/raft/index.js';
export { recordingInMemoryBytesMax } from '../../src/recording/index.js';
export { changesQueuedCharsMax, messagesQueuedCharsMax } from '../../src/recording/recorder.js';
export { recordingLimits } from '../../src/recording/recording-limits.js';
export { eventsListedMax } from '../../src/recording/report-page.js';
export { defaultReplicaOptions } from '../../src/replica/index.js';
export { requestLimits, unauthenticatedLimits } from '../../src/resp/index.js';
export { lineBytesMax } from '../../src/resp/lines.js';
export { replyBytesMax } from '../../src/resp/reply-limits.js';
export {
  triesMax as wrongPasswordsMax,
  tryIntervalMs as passwordIntervalMs,
} from '../../src/server/access/password-guesses.js';
export { pipelineMax } from '../../src/server/client/answer-queue.js';
export { smallBytesMax as smallClientBytesMax } from '../../src/server/client/client-memory.js';
export { pushedBytesMax } from '../../src/server/client/connection.js';
export { transactionBytesMax } from '../../src/server/client/transaction-queue.js';
export { httpLimits } from '../../src/server/http/http-server.js';
export { subscriptionsMax } from '../../src/server/pubsub/subscriptions.js';
export { clientsMax } from '../../src/server/server-limits.js';
export {
  helloTimeoutMs,
  pendingHandshakesMax,
} from '../../src/transport/tcp-pending-handshakes.js';
export { viewerWindowMs, viewerWishesMax } from '../../src/web/classroom.js';
export { recordingBytesMax } from '../../src/web/index.js';
export { linkLimits } from '../../src/web/page/sources/link-fields.js';
export {
  connectionsMax as pageConnectionsMax,
  messageBytesMax as pageMessageBytesMax,
} from '../../src/web/web-server.js';
export { recipeShape } from '../../src/world/check-recipe.js';
export { actsMax } from '../../src/world/index.js';
export { advanceMsMax, replayMsMax } from '../../src/world/world.js';
