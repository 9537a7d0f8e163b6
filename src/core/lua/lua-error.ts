/** Errors that a script can catch with `pcall`. The uncatchable ScriptLimitError is in meter.ts. */

import type { Chunk, LuaValue } from './values.ts';

/** A line of a source text. */
export interface SourcePlace {
  readonly chunk: Chunk;
  readonly line: number;
}

/**
 * A Lua error, as thrown by `error`. It does not extend Error, because capturing a JS stack trace would cost more than
 * the rest of a `pcall`.
 */
export class LuaError {
  readonly value: LuaValue;
  readonly place: SourcePlace | null;

  /** `place` is where the error was raised, or null if no Lua code was running. */
  constructor(value: LuaValue, place: SourcePlace | null) {
    this.value = value;
    this.place = place;
  }
}
