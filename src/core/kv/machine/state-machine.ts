/**
 * The replicated state machine: the keys and the client sessions. It knows nothing of Raft;
 * src/core/replica applies the committed entries to it.
 */

import { assert, type ByteString, okReply, type Reply } from '../../base/index.ts';
import type { Command, CommandSpec } from '../command-spec/command.ts';
import { forgetSessionsCommand } from '../commands/forget-sessions.ts';
import { longestScriptUs, scriptUseOf, trialEnded } from '../commands/scripts/trial.ts';
import { findCommand } from '../commands/table.ts';
import { transactionWords } from '../commands/transaction.ts';
import { estimatedVisits, estimateTransaction } from '../costs/estimated-visits.ts';
import { isOutOfMemory, outOfMemoryReply } from '../costs/growth.ts';
import { runCounted, stepsPerSlowVisit } from '../costs/visits.ts';
import { combine, digestOfNumber } from '../hashing/digest.ts';
import { allRuleSets, findRuleSet, type RuleSet } from '../rule-sets.ts';
import { Keyspace } from '../store/keyspace.ts';
import type { Store } from '../store/store.ts';
import { digestOfUser } from '../store/users.ts';
import { longCopyUs } from '../values/ropes.ts';
import {
  type CommandMetadata,
  decodeCommand,
  decodeMetadata,
  decodePieces,
  decodeTime,
} from './codec.ts';
import { CommandParts, decodePart } from './command-parts.ts';
import { type SessionSerial, Sessions } from './sessions.ts';
import { StateMachineSnapshot } from './state-machine-snapshot.ts';

/**
 * The key-value state machine. `apply` depends only on the state and the entry, so all nodes that have applied the same
 * entries have the same state and have given the same replies.
 */
export class StateMachine {
  readonly keyspace: Keyspace;
  readonly sessions: Sessions;
  /** Reassembles a large command that is split over several log entries. */
  readonly parts: CommandParts;
  /** Each version of the command limits and costs that this node supports. The cluster uses `keyspace.rules`. */
  readonly ruleSets: readonly RuleSet[];
  /** The name of the command being estimated or applied, for the error message if it throws. Not replicated. */
  commandName: string | null = null;
  /** Counts reads, so that two in the same millisecond get different random seeds. Not replicated. */
  #readCount = 0;
  /** The last entry that `estimateEntryUs` decoded, cached so that applying it does not decode it again. */
  #decoded: { readonly data: ByteString; readonly command: Command & CommandMetadata } | null =
    null;
  /** The entry that `applyIfShort` postponed as too slow, with its estimated duration. */
  #long: { readonly data: ByteString; readonly estimatedUs: number } | null = null;

  constructor(
    keyspace = new Keyspace(),
    sessions = new Sessions(),
    parts = new CommandParts(),
    ruleSets = allRuleSets,
  ) {
    this.keyspace = keyspace;
    this.sessions = sessions;
    this.parts = parts;
    this.ruleSets = ruleSets;
  }

  /** Database 0, which most clients use. */
  get store(): Store {
    return this.keyspace.database(0);
  }

  /** The latest timestamp applied from the log, in whole ms. This is the state machine's only clock: see Store. */
  get logTimeMs(): number {
    return this.keyspace.logTimeMs;
  }

  /**
   * Applies a committed entry, which holds a command, a part of one, or only a log time, and
   * returns the reply. A part runs nothing until the last one completes the command. If you still have the command
   * that was encoded in the entry, you can pass it as `known`, which saves decoding it.
   * @throws {LetoError} LETO_ASSERTION when the entry is malformed or holds a read, LETO_DATA_FOREIGN when
   * a newer version of this program has written it
   * @example if (entry.kind === 'command') machine.apply(entry.data);
   */
  apply(data: ByteString, known: Command | null = null): Reply {
    return this.#apply(data, known, null) as Reply;
  }

  /**
   * Like `apply`, but if the entry turns out to need more than `stepsMax` steps, changes nothing and returns null.
   * After that, `estimateEntryUs` reports the entry as slow, and the next call applies it however long it takes.
   * @example const reply = machine.applyIfShort(entry.data, null, 500_000);
   */
  applyIfShort(data: ByteString, known: Command | null, stepsMax: number): Reply | null {
    return this.#apply(data, known, this.#long?.data === data ? null : stepsMax);
  }

  #apply(data: ByteString, known: Command | null, stepsMax: number | null): Reply | null {
    this.keyspace.dateAheadMs = null;
    this.#long = null;
    const decoded = this.#decoded;
    this.#decoded = null;
    if (decoded?.data === data)
      return this.#tryCommand(data, decoded.command, decoded.command, stepsMax);
    const timeMs = decodeTime(data);
    if (timeMs !== null) return this.#applyTime(timeMs);
    const part = decodePart(data);
    if (part === null) {
      if (known) return this.#tryCommand(data, known, decodeMetadata(data, known), stepsMax);
      const command = decodeCommand(data);
      return this.#tryCommand(data, command, command, stepsMax);
    }
    const decodingUs = longCopyUs(this.parts.bytesCompletedBy(data));
    const parts = this.parts.take(part);
    if (parts === null) return this.#applyTime(part.logTimeMs);
    const command = decodePieces(parts);
    this.commandName = command.spec.name;
    // `estimateEntryUs` has reported `decodingUs`. If that covers the command, a postponement would only decode it twice.
    const isLong =
      stepsMax !== null &&
      this.estimateUs(command) > Math.max(stepsMax / stepsPerSlowVisit, decodingUs);
    const reply = isLong
      ? this.#postpone(data, command)
      : this.#tryCommand(data, command, command, stepsMax);
    if (reply === null) this.parts.putBack(parts);
    return reply;
  }

  #tryCommand(
    data: ByteString,
    command: Command,
    metadata: CommandMetadata,
    stepsMax: number | null,
  ): Reply | null {
    if (stepsMax === null || scriptUseOf(command, findCommand) !== 'tried')
      return this.#applyCommand(command, metadata);
    return this.#tryScripts(data, command, metadata, stepsMax);
  }

  /** Applies a command that runs scripts, or undoes and postpones it if they take more than `stepsMax` steps. */
  #tryScripts(
    data: ByteString,
    command: Command,
    metadata: CommandMetadata,
    stepsMax: number,
  ): Reply | null {
    const { keyspace, sessions } = this;
    const { rules, logTimeMs, scripts } = keyspace;
    const { runCount } = scripts;
    // If the script is aborted as too slow, the script cache must be rolled back. Only a transaction needs a copy for
    // that, because a single EVAL changes the cache only after its script has finished.
    const restoreScripts = command.spec.group === 'scripting' ? null : scripts.save();
    const endSessionUndo = sessions.beginUndo();
    const reply = this.#onTrial(stepsMax, () => this.#applyCommand(command, metadata));
    endSessionUndo(reply === null ? 'undo' : 'keep');
    if (reply !== null) return reply;
    Object.assign(keyspace, { rules, logTimeMs });
    scripts.runCount = runCount;
    restoreScripts?.();
    return this.#postpone(data, command);
  }

  #postpone(data: ByteString, command: Command): null {
    this.#long = { data, estimatedUs: this.estimateUs(command, true) };
    return null;
  }

  /** Calls `run`, but undoes its writes and returns null if a Lua script exceeds a limit, such as `stepsMax` steps. */
  #onTrial(stepsMax: number, run: () => Reply): Reply | null {
    const { keyspace } = this;
    keyspace.trialEndSteps = keyspace.scripts.spentSteps + stepsMax;
    keyspace.beginUndo();
    let isEnded = false;
    try {
      return run();
    } catch (error) {
      if (error !== trialEnded) throw error;
      isEnded = true;
      return null;
    } finally {
      keyspace.trialEndSteps = null;
      keyspace.endUndo(isEnded ? 'undo' : 'keep');
    }
  }

  #applyCommand(command: Command, metadata: CommandMetadata): Reply {
    const { logTimeMs, session, dateMs, ruleSet, usedBytesMax } = metadata;
    this.commandName = command.spec.name;
    assert(command.spec.kind === 'write', 'the log holds a read', command.spec.name);
    if (ruleSet !== undefined && ruleSet > this.keyspace.rules.number)
      this.keyspace.rules = findRuleSet(this.ruleSets, ruleSet);
    this.#applyTime(logTimeMs);
    if (dateMs !== undefined) this.keyspace.dateAheadMs = dateMs - logTimeMs;
    if (command.spec === forgetSessionsCommand) this.sessions.clear();
    if (session === null) return this.runWithin(usedBytesMax, command);
    return this.#runOnce(session, usedBytesMax, command);
  }

  /** A method of its own, so that commands without a session do not allocate the variables of its closure. */
  #runOnce(session: SessionSerial, usedBytesMax: number | undefined, command: Command): Reply {
    const run = () => this.runWithin(usedBytesMax, command);
    const { rules } = this.keyspace;
    const stored = rules.hasSessionAliases ? this.sessions.resolveAlias(session) : session;
    return this.sessions.runOnce(stored, this.logTimeMs, run, rules);
  }

  /**
   * Like `run`, but may refuse the command as out of memory. `usedBytesMax` is the limit stored in its log entry.
   * @internal
   */
  runWithin(usedBytesMax: number | undefined, command: Command): Reply {
    if (usedBytesMax === undefined) return this.run(command);
    const excessBytes = this.keyspace.usedBytes - usedBytesMax;
    if (isOutOfMemory(command, this.keyspace.rules, excessBytes, specsIn)) return outOfMemoryReply;
    this.keyspace.isFull = excessBytes >= 0;
    try {
      return this.run(command);
    } finally {
      this.keyspace.isFull = false;
    }
  }

  /**
   * Runs a command at the current log time, without session deduplication.
   * @example const reply = machine.run({ spec, args: ['lamp', 'on'] });
   */
  run({ spec, args, database = 0 }: Command): Reply {
    const { keyspace, logTimeMs } = this;
    if (!keyspace.ropeKeys.isEmpty) keyspace.ropeKeys.flatten(inspectedWords(spec, args));
    keyspace.draws.begin(drawSeed(logTimeMs, keyspace.ownership.changeCount));
    return runCounted(spec, keyspace.database(database), args, logTimeMs);
  }

  #applyTime(logTimeMs: number): Reply {
    if (logTimeMs > this.logTimeMs) {
      this.keyspace.logTimeMs = logTimeMs;
      this.sessions.expire(logTimeMs, this.keyspace.rules);
    }
    this.keyspace.removeExpired();
    return okReply;
  }

  /**
   * Runs a read on the current state. The caller decides whether that state is recent enough.
   * @param nowMs The current log time, at or after that of the latest entry. TTL replies are relative to it.
   * @param dateAheadMs Unix time minus log time, or null if unknown.
   * @throws {LetoError} LETO_ASSERTION when the command writes
   * @example const reply = machine.read({ spec, args: ['lamp'] });
   */
  read(
    { spec, args, database = 0 }: Command,
    nowMs = this.logTimeMs,
    dateAheadMs: number | null = null,
  ): Reply {
    assert(spec.kind === 'read', 'a write was passed as a read', spec.name);
    const { ropeKeys } = this.keyspace;
    if (!ropeKeys.isEmpty) ropeKeys.flatten(inspectedWords(spec, args));
    this.#readCount += 1;
    this.keyspace.dateAheadMs = dateAheadMs;
    this.keyspace.draws.begin(drawSeed(nowMs, this.#readCount));
    const agreedRules = this.#beginReading();
    try {
      return runCounted(spec, this.keyspace.database(database), args, nowMs);
    } finally {
      this.#endReading(agreedRules);
    }
  }

  /**
   * Calls `read`, which sees no key that has expired by `nowMs`, even if no entry has that time yet.
   * @internal
   */
  asOf<T>(nowMs: number, read: () => T): T {
    const { keyspace, logTimeMs } = this;
    keyspace.logTimeMs = Math.max(logTimeMs, nowMs);
    try {
      return read();
    } finally {
      keyspace.logTimeMs = logTimeMs;
    }
  }

  /**
   * Switches to the newest command limits that this node supports, and returns the rules for `#endReading` to restore.
   * Other nodes may use different limits, so the replicated state must not change in between. This takes no callback,
   * because every command would have to allocate one.
   */
  #beginReading(): RuleSet {
    const { keyspace } = this;
    const { rules } = keyspace;
    keyspace.rules = this.ruleSets.at(-1) ?? rules;
    keyspace.rulesBeforeRead = rules;
    return rules;
  }

  #endReading(agreedRules: RuleSet): void {
    this.keyspace.rules = agreedRules;
    this.keyspace.rulesBeforeRead = null;
  }

  /**
   * Runs a read as `read` does, unless its scripts take more than `stepsMax`. Then it returns null.
   * @example const reply = machine.readIfShort({ spec, args: ['lamp'] }, nowMs, null, 500_000);
   */
  readIfShort(
    command: Command,
    nowMs: number,
    dateAheadMs: number | null,
    stepsMax: number,
  ): Reply | null {
    if (scriptUseOf(command, findCommand) !== 'tried')
      return this.read(command, nowMs, dateAheadMs);
    return this.#onTrial(stepsMax, () => this.read(command, nowMs, dateAheadMs));
  }

  /**
   * Estimates a command's duration in microseconds, or returns 0 for a cheap one. A script counts as 0 if
   * `applyIfShort` can interrupt it. If not, or if it was already interrupted (`wasLong`), it is assumed to run to its
   * step limit.
   * @example const estimatedUs = machine.estimateUs({ spec, args: ['lamp'] });
   */
  estimateUs(command: Command, wasLong = false): number {
    const { spec, args, database = 0 } = command;
    const store = this.keyspace.database(database);
    const commands = transactionWords(spec.name, args);
    const agreedRules = this.#beginReading();
    let visits: number;
    try {
      visits = commands
        ? estimateTransaction(store, commands, findCommand)
        : estimatedVisits(spec, store, args);
    } finally {
      this.#endReading(agreedRules);
    }
    const use = scriptUseOf(command, findCommand, commands);
    const mayRunToLimit = use === 'unlimited' || (wasLong && use === 'tried');
    // Assume the newest script limits, because the log entry that carries this command may also activate them.
    const scriptUs = mayRunToLimit ? longestScriptUs(this.ruleSets.at(-1) as RuleSet) : 0;
    const { ropeKeys, rules } = this.keyspace;
    const ropeBytes = ropeKeys.isEmpty ? 0 : ropeKeys.bytesUnder(inspectedWords(spec, args));
    return Math.min(visits, 2 * rules.visitsMax) + scriptUs + longCopyUs(ropeBytes);
  }

  /**
   * Estimates how many microseconds a log entry takes to apply. Pass its command as `known` to skip decoding it.
   * @example const estimatedUs = machine.estimateEntryUs(entry);
   */
  estimateEntryUs(
    { kind, data }: { readonly kind: string; readonly data: ByteString },
    known?: Command,
  ): number {
    // Decoding a split command copies its short arguments, which may be all of it.
    const decodingUs = kind === 'command' ? longCopyUs(this.parts.bytesCompletedBy(data)) : 0;
    if (this.#long?.data === data) return Math.max(this.#long.estimatedUs, decodingUs);
    this.commandName = known?.spec.name ?? null;
    if (known) return Math.max(this.estimateUs(known), decodingUs);
    const isWhole = kind === 'command' && decodeTime(data) === null && decodePart(data) === null;
    if (!isWhole) return decodingUs;
    this.#decoded = { data, command: decodeCommand(data) };
    this.commandName = this.#decoded.command.spec.name;
    return this.estimateUs(this.#decoded.command);
  }

  /**
   * Returns how many steps scripts and long commands have taken since the last call, each about 10 ns long. What a
   * command takes to read its arguments is not counted.
   * @example const steps = machine.takeSteps();
   */
  takeSteps(): number {
    const { spentSteps } = this.keyspace.scripts;
    this.keyspace.scripts.spentSteps = 0;
    return spentSteps;
  }

  /**
   * Returns a digest of the state, which is equal on all nodes that have applied the same entries.
   * @example const isEqual = machine.digest() === replica.machine.digest();
   */
  digest(): number {
    return digestOfState(this.keyspace, this.sessions);
  }

  /**
   * Must be called when a new term begins. Discards any incomplete multi-entry command, which can no longer finish.
   * @example if (entry.kind === 'noop') machine.termBegins();
   */
  termBegins(): void {
    this.parts.clear();
  }

  /**
   * Begins a snapshot of the current state, which is read slice by slice while writes continue. Old
   * values of keys that change meanwhile are kept in memory until they are read. Only one snapshot
   * may exist at a time.
   * @example const snapshot = machine.beginSnapshot();
   */
  beginSnapshot(): StateMachineSnapshot {
    return new StateMachineSnapshot(this.keyspace, this.sessions, this.parts.unfinished);
  }
}

/** Returns the specs of a transaction's commands, or that of any other command. */
function specsIn({ spec, args }: Command): readonly CommandSpec[] {
  const commands = transactionWords(spec.name, args);
  return commands?.flatMap(([name = '']) => findCommand(name) ?? []) ?? [spec];
}

/** The string commands that read bytes of a stored value. The others, such as GET and APPEND, leave a rope as it is. */
const inspectingNames: ReadonlySet<string> = new Set(['getrange', 'substr', 'setrange', 'lcs']);

function isInspecting({ name, group }: CommandSpec): boolean {
  return group === 'bitmap' || group === 'hyperloglog' || inspectingNames.has(name);
}

/** Returns the arguments of a command, or of a transaction's commands, that may name a string whose bytes are read. */
function inspectedWords(spec: CommandSpec, args: readonly ByteString[]): readonly ByteString[] {
  const commands = transactionWords(spec.name, args);
  if (commands === null) return isInspecting(spec) ? args : [];
  return commands.flatMap(([name = '', ...rest]) => {
    const own = findCommand(name);
    return own && isInspecting(own) ? rest : [];
  });
}

/** Derives an integer PRNG seed from the low 32 bits of a time and the low 14 bits of a counter. */
function drawSeed(timeMs: number, count: number): number {
  return (timeMs % 2 ** 32) * 2 ** 20 + (count % 2 ** 14) * 2 ** 6;
}

/** Returns an unsigned 32-bit digest of the whole state. It reads no keys: each database keeps its digest current. */
function digestOfState(keyspace: Keyspace, sessions: Sessions): number {
  const { logTimeMs, rules, ownership, scripts, users, usedBytes } = keyspace;
  const numbers = [
    ...[logTimeMs, rules.number, ownership.changeCount, usedBytes, sessions.size],
    ...[scripts.runCount, scripts.size, scripts.libraries.size],
    ...keyspace.filled().flatMap(({ number, digest }) => [number, digest]),
    ...users.all().map(digestOfUser),
    ...(rules.watchesEveryWrite ? [keyspace.recentWrites.count] : []),
    ...(rules.refusesForgottenSessions ? [sessions.forgotten.size] : []),
  ];
  return numbers.reduce((digest, number) => combine(digest, digestOfNumber(number)), 0) >>> 0;
}
