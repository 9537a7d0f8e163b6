/** Errors that a script can catch. What ends it for good is in meter.ts. */

import type { Chunk, LuaValue } from './values.js';

/** A line of a source text. */
export interface SourcePlace {
  readonly chunk: Chunk;
  readonly line: number;
}

/**
 * What `error` throws. It is no Error, since finding the host's stack for each would take longer than the
 * rest of a `pcall`.
 */
export class LuaError {
  /** `place` is the line that ran. Null when no Lua code did. */
  constructor(
    readonly value: LuaValue,
    readonly place: SourcePlace | null,
  ) {}
}
