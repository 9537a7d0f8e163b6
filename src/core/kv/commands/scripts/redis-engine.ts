/** Lua with the library `redis`: runs programs on a store, and makes replies of their results and errors. */

import { type ByteString, errorReply, type Reply } from '../../../base/index.js';
import {
  Engine,
  LuaError,
  type LuaTable,
  type LuaValue,
  ScriptLimitError,
  type ScriptLimits,
} from '../../../lua/index.js';
import type { RedisVersion } from '../../rule-sets.js';
import type { CommandSpec } from '../../spec/command.js';
import type { Store } from '../../store/store.js';
import { redisLibrary, type ScriptScope } from './script-library.js';
import { isTable, onOneLine, ReplyMaker } from './script-replies.js';
import { trialEnded } from './trial.js';

export type RunScope = Pick<ScriptScope, 'store' | 'nowMs' | 'isReadOnly'>;

/** What an undo may take however few the writes were: the last of them may have spread a store over many maps. */
const undoSteps = 200_000;

export class RedisEngine {
  readonly engine: Engine;
  #scope: ScriptScope | null = null;

  /** `find` returns the commands that a program may call, and `extend` adds functions to `redis`. */
  constructor(
    find: (name: string) => CommandSpec | undefined,
    readonly version: RedisVersion,
    extend: (engine: Engine, redis: LuaTable) => void = () => {},
  ) {
    // A library of functions runs without a scope, since it may only register functions.
    const scope = () => this.#scope ?? this.#refuseCalls();
    this.engine = new Engine((engine) => {
      const redis = redisLibrary(engine, scope, find, version);
      extend(engine, redis);
      return { redis };
    });
  }

  #refuseCalls(): never {
    throw this.engine.interpreter.errorInCall(
      "Script attempted to access nonexistent global variable 'call'",
    );
  }

  /** Calls `load` as if nothing had begun: what it runs must not touch the store. */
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
   * Calls `start`, which runs a program, and returns its result as a reply. `name` stands in errors. When the
   * program fails, what it has written stays, as in Redis. Redis never ends a program that has written, so when a
   * limit does, that is undone.
   * @throws trialEnded
   */
  run(name: string, scope: RunScope, start: (limits: ScriptLimits) => LuaValue[]): Reply {
    const { owner } = scope.store;
    const isTrial = owner.trialEndSteps !== null;
    // A trial undoes its whole entry.
    const mayUndo = owner.rules.undoesEndedScripts && !isTrial;
    if (mayUndo) owner.beginUndo();
    let isEnded = false;
    try {
      return this.#run(name, scope, start);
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
    start: (limits: ScriptLimits) => LuaValue[],
  ): Reply {
    const usedBytesMax = store.owner.usedBytes + store.owner.rules.grownBytesMax;
    this.#scope = {
      store,
      nowMs,
      isReadOnly,
      usedBytesMax,
      protocol: 2,
      publishedBytes: 0,
      hasWritten: false,
    };
    try {
      const [value] = start(limitsOf(store));
      return new ReplyMaker(this.engine, this.#scope.protocol).make(value);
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

function limitsOf({ owner: { rules, trialEndSteps }, scripts }: Store): ScriptLimits {
  const limits = rules.scriptLimits;
  if (trialEndSteps === null) return limits;
  const stepsLeft = Math.max(0, Math.floor(trialEndSteps - scripts.spentSteps));
  return { ...limits, steps: Math.min(limits.steps, stepsLeft) };
}

/** Returns the text of an error that no part of the program has caught. */
function errorText(error: LuaError, name: string, engine: Engine): ByteString {
  const { place } = error;
  const where = place && ` script: ${name}, on ${place.chunk.source}:${place.line}.`;
  return onOneLine(messageOf(error, engine) + (where ?? ''));
}

/** A strict run's error is cut here, since it is put on one line when no steps are counted any longer. */
const messageBytesMax = 64 * 1024;

/** Returns the text of an error with the word that names it. */
export function messageOf({ value }: LuaError, { interpreter }: Engine): ByteString {
  const message = isTable(value) ? messageIn(value) : `ERR ${shown(value)}`;
  return interpreter.meter.isStrict ? message.slice(0, messageBytesMax) : message;
}

function messageIn(error: LuaTable): ByteString {
  const message = error.get('err');
  return typeof message === 'string' || typeof message === 'number'
    ? `${message}`
    : 'ERR unknown error';
}

function shown(value: LuaValue): string {
  return value === undefined ? 'nil' : String(value);
}
