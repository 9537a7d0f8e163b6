/** The public interface of kv, the replicated state machine: a Redis-like key-value store. */

export { databaseCount, findDatabase } from './arguments/database-number.ts';
export {
  type AccessFacts,
  allKeys,
  type Command,
  type CommandSpec,
  categories,
  hasRightArity,
  type KeyPositions,
  mayChangeKeys,
  mayGrowMemory,
  type SubcommandSpec,
  type Usage,
} from './command-spec/command.ts';
export type { WatchedKey } from './commands/fingerprint.ts';
export { forgetSessionsCommand } from './commands/forget-sessions.ts';
export { KeyWatch } from './commands/key-watch.ts';
export { timeReply } from './commands/scripts/plain-commands.ts';
export { argCountsOf, containerFields } from './commands/subcommands.ts';
export { allCommands, findCommand, joinCommands } from './commands/table.ts';
export { transactionSpecs, transactionWords, transactionWordsMax } from './commands/transaction.ts';
export { categoriesOf, isCategory } from './commands/users/categories.ts';
export { commandRuleProblem } from './commands/users/command-rules.ts';
export {
  firstKeyOf,
  hasMovableKeys,
  type KeyAccess,
  keyAfterSubcommand,
  keysOf,
  onlyKeys,
} from './commands/users/key-access.ts';
export {
  type Denial,
  denialOf,
  describeDenial,
  type JudgedCommand,
  mayUseChannel,
} from './commands/users/permissions.ts';
export {
  behalfCommands,
  onBehalfOf,
  scriptOwnerOf,
} from './commands/users/user-commands.ts';
export { argsAfterWait, type Demand, demandsOf, mayWait, supplyFor } from './commands/waiting.ts';
export { isScript, mayMultiply, outOfMemoryText } from './costs/growth.ts';
export {
  type CommandMetadata,
  type CommandStart,
  decodeCommand,
  decodeLogTime,
  decodeStart,
  decodeTime,
  encodeCommand,
  encodeInPieces,
  encodeTime,
} from './machine/codec.ts';
export { CommandParts, CommandSplitter, decodePart, encodePart } from './machine/command-parts.ts';
export { entryFailure } from './machine/entry-failure.ts';
export {
  forwardedSessionPrefix,
  librarySessionPrefix,
  type SessionSerial,
  sessionIdBytesMax,
} from './machine/sessions.ts';
export { StateMachine } from './machine/state-machine.ts';
export { StateMachineRestorer } from './machine/state-machine-restorer.ts';
export type { StateMachineSnapshot } from './machine/state-machine-snapshot.ts';
export { UsersPreview } from './machine/users-preview.ts';
export { parseInt64 } from './numbers/integers.ts';
export { unknownCommand, wrongArity } from './replies/command-errors.ts';
export { refusalIn } from './replies/refusal.ts';
export { fieldsReply, helpReply, simpleReply } from './replies/reply-forms.ts';
export { allRuleSets, firstRuleSet } from './rule-sets.ts';
export {
  configuredPasswordRule,
  defaultUserName,
  initialDefaultUser,
  restoringRules,
  usesConfiguredPassword,
} from './store/default-user.ts';
export { matchesGlob, patternFinder } from './store/glob.ts';
export { type KeyEvent, type KeyEventKind, KeyEvents } from './store/key-events.ts';
export type { Keyspace } from './store/keyspace.ts';
export {
  type ScriptRefusal,
  scriptBytesMax,
  scriptsMax,
  type UnsharedScripts,
} from './store/script-cache.ts';
export type { Store } from './store/store.ts';
export {
  countWords,
  describeUser,
  flagsOfUser,
  mayDoAll,
  type Selector,
  type User,
} from './store/user.ts';
export { Users } from './store/users.ts';
export { flatten, longCopyBytesMin, longCopyUs } from './values/ropes.ts';
