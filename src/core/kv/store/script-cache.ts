/** The script cache for EVALSHA. The scripts' source text is replicated, and each node compiles it for itself. */

import type { ByteString, Reply } from '../../base/index.ts';
import { FunctionLibraries } from './function-libraries.ts';
import { Publications } from './publications.ts';

/** How many scripts are kept, and how large they may be together. */
export const scriptsMax = 1000;
export const scriptBytesMax = 16 * 1024 * 1024;

/**
 * Returns the error for a read-only script that calls a write command or publishes. With null the call runs, so it must
 * be one that changes no replicated state.
 */
export type ScriptRefusal = (name: string, args: readonly ByteString[]) => Reply | null;

/**
 * The scripts that a node has run as reads, and that the replicated cache lacks. Only reads may consult them.
 * @internal
 */
export interface UnsharedScripts {
  get(sha: string): ByteString | undefined;
  add(sha: string, body: ByteString): void;
  delete(sha: string): void;
  clear(): void;
}

/** An LRU cache of script sources, plus the other script state that all databases share. */
export class ScriptCache {
  /** The libraries that FUNCTION LOAD added. */
  readonly libraries = new FunctionLibraries();
  /** Script sources by their SHA-1, least recently used first. */
  readonly #bodies = new Map<string, ByteString>();
  #bytes = 0;
  /**
   * The estimated running time of scripts and slow commands since `takeSteps` was last called. One step is about 10 ns.
   * This counter is not replicated.
   */
  spentSteps = 0;
  /**
   * Replaces the usual error of a read-only script, while a node runs one read. Not replicated.
   * @internal
   */
  refusal: ScriptRefusal | null = null;
  /**
   * Not replicated. Null unless a node serves clients.
   * @internal
   */
  unshared: UnsharedScripts | null = null;
  readonly published = new Publications();
  /** The number of script runs so far, which gives each run a different random seed. */
  runCount: number;

  constructor(runCount = 0) {
    this.runCount = runCount;
  }

  /** True when there is script state for a snapshot to save: cached scripts, function libraries or a run count. */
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

  /** @internal Like `get`, but a read outside the log also finds the unshared scripts. */
  find(sha: string, isReading: boolean): ByteString | undefined {
    return this.#bodies.get(sha) ?? (isReading ? this.unshared?.get(sha) : undefined);
  }

  /** Returns whether a script is among the most recently used ones whose total size fits in `bytesMax`. */
  isRecent(sha: string, bytesMax: number): boolean {
    if (this.#bytes <= bytesMax) return this.#bodies.has(sha);
    return this.#isAmongLast(sha, bytesMax);
  }

  #isAmongLast(sha: string, bytesMax: number): boolean {
    let bytes = this.#bytes;
    for (const [older, body] of this.#bodies) {
      if (bytes <= bytesMax) return this.#bodies.has(sha);
      if (older === sha) break;
      bytes -= body.length;
    }
    return false;
  }

  /** Returns the sources of the cached scripts, least recently used first. */
  values(): IterableIterator<ByteString> {
    return this.#bodies.values();
  }

  /** Stores a script as the most recently used one. */
  use(sha: string, body: ByteString): void {
    if (!this.#bodies.delete(sha)) {
      this.#bytes += body.length;
      this.unshared?.delete(sha);
    }
    this.#bodies.set(sha, body);
    while (this.size > scriptsMax || this.#bytes > scriptBytesMax) this.#evictOldest();
  }

  /** Returns a function that restores the scripts to their current state. */
  save(): () => void {
    const bodies = [...this.#bodies];
    return () => {
      this.#clearBodies();
      for (const [sha, body] of bodies) this.use(sha, body);
    };
  }

  clear(): void {
    this.#clearBodies();
    this.unshared?.clear();
  }

  #clearBodies(): void {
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
