/** A Lua engine with the `redis` library. Runs programs on a store, and converts results and errors to replies. */

import { type ByteString, errorReply, type Reply } from '../../../base/index.ts';
import {
  beforeNul,
  Engine,
  LuaError,
  type LuaTable,
  type LuaValue,
  ScriptLimitError,
  type ScriptLimits,
  showValue,
} from '../../../lua/index.ts';
import type { FindCommand } from '../../command-spec/command.ts';
import { outOfMemoryReply } from '../../costs/growth.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import type { ScriptScope } from './called-commands.ts';
import type { DeclaredFlags } from './script-header.ts';
import { globalsOf, redisLibrary } from './script-library.ts';
import { isTable, onOneLine, ReplyMaker } from './script-replies.ts';
import { trialEnded } from './trial.ts';

export type RunScope = Pick<ScriptScope, 'store' | 'nowMs' | 'isReadOnly'>;

/**
 * The flat charge to a script's CPU budget for rolling back its writes. It is high because even one write may have made
 * the store split its keys over many hash tables, which is slow to undo.
 */
const undoSteps = 200_000;

export class RedisEngine {
  readonly engine: Engine;
  readonly ruleSet: number;
  #scope: ScriptScope | null = null;

  /** `find` resolves the command names passed to redis.call. An engine for libraries has `extend`, which may add functions to the Lua `redis` table. */
  constructor(
    find: FindCommand,
    rules: RuleSet,
    extend?: (engine: Engine, redis: LuaTable) => void,
  ) {
    // `#scope` is null while FUNCTION LOAD runs a library's top-level code, which must not call Redis commands.
    const scope = () => this.#scope ?? this.#refuseCalls();
    this.engine = new Engine(
      (engine) => {
        const redis = redisLibrary(engine, scope, find, rules, !extend || !rules.runsScriptsAs72);
        extend?.(engine, redis);
        return globalsOf(redis, rules);
      },
      { hasExactOperands: rules.hasExactOperands, isExact: rules.runsScriptsAs72 },
    );
    this.ruleSet = rules.number;
  }

  #refuseCalls(): never {
    throw this.engine.interpreter.errorInCall(
      "Script attempted to access nonexistent global variable 'call'",
    );
  }

  /** Calls `load` with `redis.call` disabled, so that the Lua code that it runs cannot access the store. */
  withoutScope<T>(load: () => T): T {
    const scope = this.#scope;
    this.#scope = null;
    try {
      return load();
    } finally {
      this.#scope = scope;
    }
  }

  /**
   * Calls `start`, which runs a Lua script, and returns its result as a reply. `name` identifies the script in errors.
   * After a Lua error, earlier writes remain, as in Redis. If a resource limit aborts the script, they are rolled back
   * (from version 2 of the rules in rule-sets.ts on), because Redis never kills a script that has written.
   * @throws trialEnded when a limit is reached during a trial, a first attempt with a small CPU budget (trial.ts)
   */
  run(
    name: string,
    scope: RunScope,
    declared: DeclaredFlags,
    start: (limits: ScriptLimits) => LuaValue[],
  ): Reply {
    const { owner } = scope.store;
    const allowsOom = owner.rules.runsScriptsAs72 ? allowsFullMemory(declared) : null;
    if (owner.isFull && allowsOom === false) return outOfMemoryReply;
    return this.#runUndoably(name, scope, () => this.#run(name, scope, allowsOom === true, start));
  }

  #runUndoably(name: string, scope: RunScope, run: () => Reply): Reply {
    const { owner } = scope.store;
    const isTrial = owner.trialEndSteps !== null;
    // A trial is a first attempt at a script with a small CPU budget (trial.ts). It needs no undo log here, because the
    // state machine rolls it back.
    const mayUndo = owner.rules.undoesEndedScripts && !isTrial;
    if (mayUndo) owner.beginUndo();
    let isEnded = false;
    try {
      return run();
    } catch (error) {
      if (!(error instanceof ScriptLimitError)) throw error;
      if (isTrial) throw trialEnded;
      isEnded = true;
      if (mayUndo) scope.store.scripts.spentSteps += undoSteps;
      return errorReply(
        `ERR ${error.message}${mayUndo ? '; nothing was changed.' : ''} script: ${name}`,
      );
    } finally {
      if (mayUndo) owner.endUndo(isEnded ? 'undo' : 'keep');
    }
  }

  #run(
    name: string,
    { store, nowMs, isReadOnly }: RunScope,
    mayExceedMemory: boolean,
    start: (limits: ScriptLimits) => LuaValue[],
  ): Reply {
    const usedBytesMax = store.owner.usedBytes + store.owner.rules.grownBytesMax;
    this.#scope = {
      store,
      nowMs,
      isReadOnly,
      usedBytesMax,
      writtenKeyBytesBefore: store.owner.writtenKeyBytes,
      protocol: 2,
      publishedBytes: 0,
      mayExceedMemory,
    };
    try {
      const value = start(limitsOf(store))[0];
      return new ReplyMaker(this.engine, this.#scope.protocol, store.owner.rules).make(value);
    } catch (error) {
      if (!(error instanceof LuaError)) throw error;
      return errorReply(errorText(error, name, this.engine));
    } finally {
      store.scripts.spentSteps += this.engine.interpreter.meter.spentSteps;
      this.#scope = null;
      this.engine.reset();
    }
  }
}

/** Returns whether a script runs when memory is full. Null if that depends on its first write. */
function allowsFullMemory(flags: DeclaredFlags): boolean | null {
  return flags && (flags.includes('allow-oom') || flags.includes('no-writes'));
}

function limitsOf({ owner: { rules, trialEndSteps }, scripts }: Store): ScriptLimits {
  const limits = rules.scriptLimits;
  if (trialEndSteps === null) return limits;
  const stepsLeft = Math.max(0, Math.floor(trialEndSteps - scripts.spentSteps));
  const { steps, bytes, isStrict = false } = limits;
  return { steps: Math.min(steps, stepsLeft), bytes, isStrict };
}

/** Formats an uncaught Lua error, with the script name and source line if the location is known. */
function errorText(error: LuaError, name: string, engine: Engine): ByteString {
  const { place } = error;
  const where = place && ` script: ${name}, on ${place.chunk.source}:${place.line}.`;
  return onOneLine(messageOf(error, engine) + (where ?? ''));
}

/** Strict script limits truncate Lua error messages to this size, because formatting them is unmetered work. */
const messageBytesMax = 64 * 1024;

/** Returns the message of a Lua error, including its Redis error prefix, such as ERR. */
export function messageOf({ value }: LuaError, { interpreter }: Engine): ByteString {
  const { isExact, meter } = interpreter;
  const show = isExact ? showValue : showAsJavaScript;
  const message = isTable(value) ? messageIn(value, show) : `ERR ${show(value)}`;
  const short = meter.isStrict ? message.slice(0, messageBytesMax) : message;
  return isExact ? beforeNul(short) : short;
}

function messageIn(error: LuaTable, show: typeof showValue): ByteString {
  const message = error.get('err');
  return typeof message === 'string' || typeof message === 'number'
    ? show(message)
    : 'ERR unknown error';
}

function showAsJavaScript(value: LuaValue): string {
  return value === undefined ? 'nil' : String(value);
}
