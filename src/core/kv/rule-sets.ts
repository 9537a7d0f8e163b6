/**
 * Rule sets: numbered versions of the limits and costs under which entries are applied. A log must replay to the same
 * state in every later release, so a released rule set never changes. That covers everything that affects the result of
 * a write: the limits here, the `cost` in each command's spec, and how Lua steps are counted.
 *
 * To change any of these, append a rule set and branch on `store.owner.rules`. test/product/releases/rule-sets.test.ts
 * fails if an old rule set changes. core/replica/rule-set-agreement.ts decides when a cluster switches to a new one.
 */

import { defaultLimits, type ScriptLimits } from '../lua/index.ts';
import { newerVersion } from './encoding/newer-version.ts';

export type RedisVersion = '7.0.0' | '7.2.0';

export interface RuleSet {
  readonly number: number;
  /** How many elements (list items, say) one command or transaction may process, at about a microsecond each. */
  readonly visitsMax: number;
  readonly scriptLimits: ScriptLimits;
  /** By how much one script may make the store larger, in bytes. */
  readonly grownBytesMax: number;
  /** Whether the limits on a command's cost count the bytes that it processes, and not only the elements. */
  readonly countsSizes: boolean;
  /** How much one script may publish, in bytes. */
  readonly publishedBytesMax: number;
  /**
   * Whether the writes and messages of a script are undone when a limit ends it. Redis never aborts a script that has
   * already written, so scripts written for Redis do not expect to be stopped halfway.
   */
  readonly undoesEndedScripts: boolean;
  /** Commands added after this rule set. Scripts must fail to call them, so that old logs replay unchanged. */
  readonly unknownToScripts: readonly string[];
  /**
   * The version of Redis that scripts see. It decides whether ZRANK takes WITHSCORE, and which
   * fields XINFO has.
   */
  readonly redisVersion: RedisVersion;
  /**
   * Whether HELP is built from the subcommands' specs. If not, it replies with commands/released-help.ts.
   * @internal
   */
  readonly hasOwnHelp: boolean;
  /**
   * Whether LMOVE and RENAME from a key to itself leave the key in place. If not, they delete and recreate it, so a list
   * of one element loses its TTL, and RENAME aborts the transactions that watch a collection.
   * @internal
   */
  readonly movesInPlace: boolean;
  /**
   * Whether trimming a stream with `~` ends a node at 4 KiB too, and not only at 100 entries.
   * @internal
   */
  readonly measuresStreamNodes: boolean;
  /**
   * Whether two changes of Redis 7.2 apply: XREADGROUP, XCLAIM and XAUTOCLAIM create their consumer even if it gets no
   * entry, and XSETID refuses an ID below one that XDEL has deleted.
   * @internal
   */
  readonly followsStreamsOf72: boolean;
  /**
   * Whether the default user keeps the configured password until an ACL rule sets or removes one. If not, the first
   * ACL SETUSER for that user copies the password.
   * @internal
   */
  readonly keepsConfiguredPassword: boolean;
  /**
   * Whether a session gives its saved reply only to the ACL user that ran the command.
   * @internal
   */
  readonly hasSessionOwners: boolean;
  /**
   * Whether a user's session id stands for that user's session whose id adds a zero byte and the user's creation number,
   * if there is one. This is a bug, which logs of rule set 5 need in order to replay identically.
   * @internal
   */
  readonly hasSessionAliases: boolean;
  /**
   * Whether numbers may have the rarer spellings that Redis inherits from C's library, such as the stream ID `5-01`, the
   * cursor `+0` and the score `0x1.8p1`. If so, INCRBYFLOAT also has the exact range of a `long double`.
   * @internal
   */
  readonly readsNumbersAsC: boolean;
  /**
   * Whether TIME and the HELP of OBJECT, XGROUP and XINFO have Redis's ACL categories when a script calls them.
   * @internal
   */
  readonly hasRedisCategories: boolean;
  /**
   * Whether the entry of a restricted user's script has that user's creation number, and not only the name. If not, the
   * script runs as whoever has the name when the entry is applied.
   * @internal
   */
  readonly hasScriptOwners: boolean;
  /**
   * Whether Lua evaluates and names operands exactly as Lua 5.1 does. See `hasExactOperands` in lua/expression-compiler.ts.
   * @internal
   */
  readonly hasExactOperands: boolean;
  /**
   * Whether a script's calls are parsed to find their keys and their BLOCK option. If not, commands/keyword-search.ts is used.
   * @internal
   */
  readonly parsesKeywords: boolean;
  /**
   * Whether the commands on strings and collections have lost their last differences from Redis 7.2, such as scores of
   * 17 digits and the sign of a zero.
   * @internal
   */
  readonly repliesAs72: boolean;
  /**
   * Whether scripts have lost their last differences from Redis 7.2, and have Valkey's global `server`.
   * @internal
   */
  readonly runsScriptsAs72: boolean;
  /**
   * Whether streams have lost their last differences from Redis 7.2: they record their nodes and both times of a consumer,
   * XINFO shows Unix times in a log entry too, and a group's lag follows the newer formula.
   * @internal
   */
  readonly keepsStreamsAs72: boolean;
  /**
   * Whether XCLAIM without JUSTID, XAUTOCLAIM and ZADD with INCR need the permission to read their key. If not, as in
   * Redis, they show its data to a user who may only write it.
   * @internal
   */
  readonly hidesDataFromWriters: boolean;
  /**
   * Whether WATCH notices a write that leaves a key as it was. If not, it compares a string's value and expiry time,
   * and SETBIT and BITFIELD store even the bits that they do not change.
   * @internal
   */
  readonly watchesEveryWrite: boolean;
  /**
   * Whether SCAN returns about COUNT keys, and RANDOMKEY looks at only a few. If not, both read whole hash maps.
   * @internal
   */
  readonly scansByCount: boolean;
  /**
   * Whether a command on a part of a string works on that part alone, and pays only for it. If not, APPEND, SETRANGE
   * and BITOP store a whole string, SETRANGE pads at most 1 MiB, and PFADD and PFMERGE encode all registers afresh.
   * @internal
   */
  readonly chunksLongStrings: boolean;
  /**
   * Whether a retry in a forgotten session gets an error. If not, it runs again.
   * @internal
   */
  readonly refusesForgottenSessions: boolean;
  /**
   * Whether an ACL user keeps the flag `skip-sanitize-payload`, and its rules for one key pattern are joined.
   * @internal
   */
  readonly keepsUsersAs72: boolean;
  /**
   * Whether a command that reaches only a part of a collection, such as SINTER with a small set or LREM near an end,
   * costs only that part, also in a script. If not, several such commands cost all elements of their keys.
   * @internal
   */
  readonly chargesReachedElements: boolean;
}

/** The original command limits and costs. They apply when a log or snapshot names no later version. */
export const firstRuleSet: RuleSet = {
  number: 1,
  visitsMax: 2 ** 22,
  scriptLimits: defaultLimits,
  grownBytesMax: 128 * 1024 * 1024,
  countsSizes: false,
  publishedBytesMax: Number.POSITIVE_INFINITY,
  undoesEndedScripts: false,
  unknownToScripts: ['getrange', 'substr'],
  redisVersion: '7.0.0',
  hasOwnHelp: false,
  movesInPlace: false,
  measuresStreamNodes: false,
  followsStreamsOf72: false,
  keepsConfiguredPassword: false,
  hasSessionOwners: false,
  hasSessionAliases: false,
  readsNumbersAsC: false,
  hasRedisCategories: false,
  hasScriptOwners: false,
  hasExactOperands: false,
  parsesKeywords: false,
  repliesAs72: false,
  runsScriptsAs72: false,
  keepsStreamsAs72: false,
  hidesDataFromWriters: false,
  watchesEveryWrite: false,
  scansByCount: false,
  chunksLongStrings: false,
  refusesForgottenSessions: false,
  keepsUsersAs72: false,
  chargesReachedElements: false,
};

const secondRuleSet: RuleSet = {
  ...firstRuleSet,
  number: 2,
  // The step limit allows for BullMQ's drain() script: about 300 Lua steps per job, and more with ACL checks.
  scriptLimits: { ...defaultLimits, steps: 80_000_000, isStrict: true },
  publishedBytesMax: 128 * 1024 * 1024,
  undoesEndedScripts: true,
  countsSizes: true,
  unknownToScripts: [],
};

const thirdRuleSet: RuleSet = { ...secondRuleSet, number: 3, redisVersion: '7.2.0' };

const fourthRuleSet: RuleSet = {
  ...thirdRuleSet,
  number: 4,
  hasOwnHelp: true,
  movesInPlace: true,
  measuresStreamNodes: true,
  followsStreamsOf72: true,
};

const fifthRuleSet: RuleSet = {
  ...fourthRuleSet,
  number: 5,
  keepsConfiguredPassword: true,
  hasSessionOwners: true,
  hasSessionAliases: true,
};

const sixthRuleSet: RuleSet = {
  ...fifthRuleSet,
  number: 6,
  hasSessionAliases: false,
  readsNumbersAsC: true,
  hasRedisCategories: true,
  hasScriptOwners: true,
  hasExactOperands: true,
};

const seventhRuleSet: RuleSet = { ...sixthRuleSet, number: 7, parsesKeywords: true };

export const latestRuleSet: RuleSet = {
  ...seventhRuleSet,
  number: 8,
  repliesAs72: true,
  runsScriptsAs72: true,
  keepsStreamsAs72: true,
  hidesDataFromWriters: true,
  watchesEveryWrite: true,
  scansByCount: true,
  chunksLongStrings: true,
  refusesForgottenSessions: true,
  keepsUsersAs72: true,
  chargesReachedElements: true,
};

export const allRuleSets: readonly RuleSet[] = [
  firstRuleSet,
  secondRuleSet,
  thirdRuleSet,
  fourthRuleSet,
  fifthRuleSet,
  sixthRuleSet,
  seventhRuleSet,
  latestRuleSet,
];

/**
 * Returns the rule set that an entry or a snapshot names.
 * @throws {LetoError} LETO_DATA_FOREIGN when only a newer version supports it
 */
export function findRuleSet(supported: readonly RuleSet[], number: number): RuleSet {
  const found = supported[number - 1];
  if (!found) throw newerVersion(`the cluster uses rule set ${number}`);
  return found;
}
