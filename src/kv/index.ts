/** The public interface of kv, the replicated state machine: a Redis-like key-value store. */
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
} from './codec.js';
export { type Command, type CommandSpec, hasRightArity, mayGrowMemory } from './command.js';
export { unknownCommand, wrongArity } from './command-errors.js';
export { CommandParts, CommandSplitter, decodePart, encodePart } from './command-parts.js';
export { databaseCount, findDatabase } from './database-number.js';
export { entryFailure } from './entry-failure.js';
export type { WatchedKey } from './fingerprint.js';
export { matchesGlob, patternFinder } from './glob.js';
export { isScript, mayMultiply, outOfMemoryText } from './growth.js';
export { parseInt64 } from './integers.js';
export { type KeyEvent, type KeyEventKind, KeyEvents } from './key-events.js';
export type { Keyspace } from './keyspace.js';
export { refusalIn } from './refusal.js';
export {
  arrayReply,
  bulkReply,
  doubleReply,
  errorReply,
  integerReply,
  mapReply,
  notAnIntegerReply,
  nullArrayReply,
  nullReply,
  okReply,
  type Reply,
  syntaxErrorReply,
  type Wait,
} from './reply.js';
export { allRuleSets, firstRuleSet } from './rule-sets.js';
export { mayChangeKeys } from './scripts/declared-writes.js';
export { type SessionSerial, sessionIdBytesMax } from './sessions.js';
export { StateMachine } from './state-machine.js';
export { StateMachineRestorer } from './state-machine-restorer.js';
export type { StateMachineSnapshot } from './state-machine-snapshot.js';
export type { Store } from './store.js';
export { type SubcommandShape, subcommandCheck } from './subcommands.js';
export { allCommands, findCommand, joinCommands } from './table.js';
export { transactionWords, transactionWordsMax } from './transaction.js';
export { categories, categoriesOf, subcommandsIn } from './users/categories.js';
export { hasMovableKeys, type KeyAccess, keysOf } from './users/key-access.js';
export {
  type Denial,
  denialOf,
  type JudgedCommand,
  mayUseChannel,
} from './users/permissions.js';
export { countWords, describeUser, mayDoAll, type Selector, type User } from './users/user.js';
export { onBehalfOf, withoutSecret } from './users/user-commands.js';
export { defaultUserName, Users } from './users/users.js';
export { argsAfterWait, mayWait } from './waiting.js';
