/**
 * The constants behind docs/reference/limits.md, under names that are clear outside their files. Each constant is defined
 * where it is enforced, so moving one changes only its line here.
 */

export { commandBytesMax, shownLimits, valueBytesMax } from '../../src/core/base/index.ts';
export { eventsKeptMax } from '../../src/core/control/events/events.ts';
export {
  adminMsMax,
  linesKeptMax,
  memoryBudget,
  nodesMax,
  planCluster,
} from '../../src/core/control/index.ts';
export { faultsKeptMax } from '../../src/core/control/planner/fault-history.ts';
export { ledgerEntriesMin } from '../../src/core/control/shared/mark-ring.ts';
export { sendLimits } from '../../src/core/control/verbs/send-line.ts';
export { keysComparedMax } from '../../src/core/kv/commands/keys/database-commands.ts';
export { writtenKeyBytesMax } from '../../src/core/kv/commands/scripts/called-commands.ts';
export { nameBytesMax as groupNameBytesMax } from '../../src/core/kv/commands/streams/group-commands.ts';
export { cellsMax as lcsCellsMax } from '../../src/core/kv/commands/strings/lcs-command.ts';
export { excessBytesMax } from '../../src/core/kv/costs/growth.ts';
export {
  allRuleSets,
  databaseCount,
  sessionIdBytesMax,
  transactionWordsMax,
} from '../../src/core/kv/index.ts';
export { forgottenSessionsMin } from '../../src/core/kv/machine/forgotten-sessions.ts';
export {
  keptReplyBytesMax,
  sessionsMax,
  sessionTtlMs,
} from '../../src/core/kv/machine/sessions.ts';
export {
  functionsMax,
  librariesMax,
  libraryBytesMax,
} from '../../src/core/kv/store/function-libraries.ts';
export { recentWritesMax } from '../../src/core/kv/store/recent-writes.ts';
export { scriptBytesMax, scriptsMax } from '../../src/core/kv/store/script-cache.ts';
export { userBytesMax, usersMax } from '../../src/core/kv/store/users.ts';
export { sourceBytesMax } from '../../src/core/lua/load-library.ts';
export { nativeDepthMax, turnoverMax } from '../../src/core/lua/meter.ts';
export { membersMax } from '../../src/core/raft/index.ts';
export { defaultReplicaOptions } from '../../src/core/replica/index.ts';
export { recordedCommandsMax } from '../../src/engines/cluster/primary/command-watch.ts';
export { endpointsMax, primaryWaitMsMax } from '../../src/engines/cluster/primary/relay-server.ts';
export { recordingLimits } from '../../src/engines/recording/format.ts';
export { recordingInMemoryBytesMax } from '../../src/engines/recording/index.ts';
export {
  changesQueuedCharsMax,
  messagesQueuedCharsMax,
} from '../../src/engines/recording/recorder.ts';
export { recipeShape } from '../../src/engines/world/check-recipe.ts';
export { actsMax } from '../../src/engines/world/index.ts';
export { advanceMsMax, replayMsMax } from '../../src/engines/world/world.ts';
export { tableLimits } from '../../src/lab/harness/exercise/index.ts';
export { challengeStepsMax } from '../../src/lab/harness/index.ts';
export { typedFileBytesMax } from '../../src/node/platform/index.ts';
export { socketPathBytesMax } from '../../src/node/platform/local-socket.ts';
export { requestLimits, unauthenticatedLimits } from '../../src/node/resp/index.ts';
export { lineBytesMax } from '../../src/node/resp/lines.ts';
export { replyBytesMax } from '../../src/node/resp/reply-limits.ts';
export {
  triesMax as wrongPasswordsMax,
  tryIntervalMs as passwordIntervalMs,
} from '../../src/node/server/access/password-guesses.ts';
export { pipelineMax } from '../../src/node/server/client/answer-queue.ts';
export { pushedBytesMax } from '../../src/node/server/client/connection.ts';
export { electionGraceMs } from '../../src/node/server/client/demoted-primary.ts';
export { transactionBytesMax } from '../../src/node/server/client/transaction-queue.ts';
export { watchedKeysMax } from '../../src/node/server/client/watch.ts';
export { httpLimits } from '../../src/node/server/http/http-server.ts';
export { subscriptionsMax } from '../../src/node/server/pubsub/subscriptions.ts';
export { clientsMax } from '../../src/node/server/server-limits.ts';
export { smallBytesMax as smallClientBytesMax } from '../../src/node/server/sockets/client-memory.ts';
export {
  helloTimeoutMs,
  pendingHandshakesMax,
} from '../../src/node/transport/tcp-pending-handshakes.ts';
export { operationsMax } from '../../src/programs/check/history-recorder.ts';
export { configurationsMax, judgeMsMax } from '../../src/programs/cli/cluster/measure/check.ts';
export { figuresBytesMax } from '../../src/programs/cli/cluster/measure/saved-figures.ts';
export { ownLessonsMax } from '../../src/programs/cli/cluster/show/world-lessons.ts';
export { logBytesMax as backgroundLogBytesMax } from '../../src/programs/cli/cluster/up/background-log.ts';
export { configLineCharsMax } from '../../src/programs/cli/leto/config-file.ts';
export { joinMsMax } from '../../src/programs/cli/leto/leto-node.ts';
export { staticMembersMax } from '../../src/programs/cli/leto/static-members.ts';
export { pemBytesMax } from '../../src/programs/cli/shell/tls-files.ts';
export { unreadEventsMax } from '../../src/programs/library/event-stream.ts';
export { votersMax } from '../../src/screens/lesson/class-votes.ts';
export { lessonLimits } from '../../src/screens/lesson/lesson-limits.ts';
export { sessionLimits } from '../../src/screens/picture/command-line/command-session.ts';
export { linkLimits } from '../../src/screens/picture/link-fields.ts';
export { eventsListedMax } from '../../src/screens/report/report-page.ts';
export { viewerRequestsMax, viewerWindowMs } from '../../src/screens/web/classroom.ts';
export { recordingBytesMax } from '../../src/screens/web/index.ts';
export { connectionsMax as pageConnectionsMax } from '../../src/screens/web/web-server.ts';
