/**
 * A cache of compiled scripts and function libraries, keyed by source text. It is not replicated: after an eviction, a
 * node simply recompiles.
 */

import type { ByteString } from '../../../base/index.js';
import { compileSteps, type Prototype } from '../../../lua/index.js';
import type { RedisVersion } from '../../rule-sets.js';
import type { Store } from '../../store/store.js';

/** The maximum number of cache entries: the limit on scripts plus the limit on libraries. */
export const compiledTextsMax = 2000;
/** The maximum total size of cached source text. Compiled code takes up to 64 times as much memory. */
export const compiledTextBytesMax = 2 * 1024 * 1024;

/**
 * Compilation is not charged for the most recently used scripts up to this total size, nor for libraries if they all
 * fit in it. Charges must be equal on all nodes, so they cannot depend on what a node has actually cached.
 */
export const warmBytesMax = compiledTextBytesMax / 2;

/** Adds the cost of compiling `text` to the node's work counter, but not to the script's own step count. */
export function chargeCompiling({ scripts, owner }: Store, text: ByteString): void {
  if (owner.rules.scriptLimits.isStrict && text !== '') scripts.spentSteps += compileSteps(text);
}

export interface Script {
  readonly sha: string;
  readonly program: Prototype;
  /** True when the script declares the `no-writes` flag. */
  readonly isReadOnly: boolean;
}

/** Maps each kind of Lua source (EVAL script or function library) to its compiled type. */
interface Compiled {
  readonly script: Script;
  readonly library: Prototype;
}

interface KnownText {
  readonly kind: keyof Compiled;
  /** Compiled code is bound to the Lua engine that compiled it, and there is one engine per Redis version. */
  readonly version: RedisVersion;
  readonly compiled: Compiled[keyof Compiled];
}

/** An LRU cache from source text to compiled code. */
export class CompiledTexts {
  /** Compiled code by source text, least recently used first. */
  readonly #texts = new Map<ByteString, KnownText>();
  #bytes = 0;

  get size(): number {
    return this.#texts.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the cached result for `text`, or calls `compile` and caches its result. Errors are not cached. */
  use<Kind extends keyof Compiled>(
    kind: Kind,
    version: RedisVersion,
    text: ByteString,
    compile: () => Compiled[Kind],
  ): Compiled[Kind] {
    const known = this.#texts.get(text);
    const isKnown = known?.kind === kind && known.version === version;
    const compiled = isKnown ? (known.compiled as Compiled[Kind]) : compile();
    if (!this.#texts.delete(text)) this.#bytes += text.length;
    this.#texts.set(text, { kind, version, compiled });
    while (this.size > compiledTextsMax || this.#bytes > compiledTextBytesMax) this.#forgetOldest();
    return compiled;
  }

  #forgetOldest(): void {
    const [oldest = ''] = this.#texts.keys();
    this.#texts.delete(oldest);
    this.#bytes -= oldest.length;
  }
}
