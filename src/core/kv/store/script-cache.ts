/**
 * The scripts that EVALSHA finds. They are part of the replicated state, so that all nodes know the same
 * ones; what they compile to is not.
 */

import type { ByteString } from '../../base/index.js';
import { FunctionLibraries } from './function-libraries.js';
import { Publications } from './publications.js';

/** How many scripts are kept, and how large they may be together. */
export const scriptsMax = 1000;
export const scriptBytesMax = 16 * 1024 * 1024;

/** The least recently used script is forgotten when there are too many. */
export class ScriptCache {
  /** The libraries that FUNCTION LOAD added. */
  readonly libraries = new FunctionLibraries();
  /** The bodies by their SHA-1, ordered by last use. */
  readonly #bodies = new Map<string, ByteString>();
  #bytes = 0;
  /**
   * The steps that scripts and long commands have taken since the number was last taken: see
   * `StateMachine.takeSteps`. It is not part of the state.
   */
  spentSteps = 0;
  /**
   * How often a read-only script has tried to write, also inside `pcall`. It is not part of the state.
   * @internal
   */
  refusedWriteCount = 0;
  readonly published = new Publications();
  /** The number of scripts that have run, by which each gets other random numbers. */
  runCount: number;

  constructor(runCount = 0) {
    this.runCount = runCount;
  }

  /** True when there is anything that a snapshot must hold. */
  get isUsed(): boolean {
    return this.runCount > 0 || this.size + this.libraries.size > 0;
  }

  get size(): number {
    return this.#bodies.size;
  }

  has(sha: string): boolean {
    return this.#bodies.has(sha);
  }

  get(sha: string): ByteString | undefined {
    return this.#bodies.get(sha);
  }

  /** Returns whether a script is among the most recently used ones that have `bytesMax` together. */
  isRecent(sha: string, bytesMax: number): boolean {
    let bytes = this.#bytes;
    for (const [older, body] of this.#bodies) {
      if (bytes <= bytesMax) return this.#bodies.has(sha);
      if (older === sha) break;
      bytes -= body.length;
    }
    return false;
  }

  /** Returns the bodies, the least recently used first. */
  values(): IterableIterator<ByteString> {
    return this.#bodies.values();
  }

  /** Stores a script as the most recently used one. */
  use(sha: string, body: ByteString): void {
    if (!this.#bodies.delete(sha)) this.#bytes += body.length;
    this.#bodies.set(sha, body);
    while (this.size > scriptsMax || this.#bytes > scriptBytesMax) this.#evictOldest();
  }

  /** Returns a function that restores the scripts to their current state. */
  save(): () => void {
    const bodies = [...this.#bodies];
    return () => {
      this.clear();
      for (const [sha, body] of bodies) this.use(sha, body);
    };
  }

  clear(): void {
    this.#bodies.clear();
    this.#bytes = 0;
  }

  #evictOldest(): void {
    const [oldest] = this.#bodies;
    if (!oldest) return;
    this.#bodies.delete(oldest[0]);
    this.#bytes -= oldest[1].length;
  }
}
