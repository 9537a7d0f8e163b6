/**
 * A cache of compiled scripts and function libraries, keyed by source text. It is not replicated: after an eviction, a
 * node simply recompiles.
 */

import type { ByteString } from '../../../base/index.ts';
import { compileSteps, type Prototype } from '../../../lua/index.ts';
import type { Store } from '../../store/store.ts';
import type { DeclaredFlags } from './script-header.ts';

/** The capacity of the compiled-code cache: enough for as many scripts and function libraries as can be stored. */
export const compiledTextsMax = 2000;
/** The maximum total size of cached source text. Compiled code takes up to 64 times as much memory. */
export const compiledTextBytesMax = 2 * 1024 * 1024;

/**
 * Cost accounting assumes that this many bytes of the most recently used scripts are already compiled, and all function
 * libraries too if they fit in this size. It cannot consult the real cache, as costs must be equal on all nodes.
 */
export const warmBytesMax = compiledTextBytesMax / 2;

/** Counts compiling `text` as time that the node spent on scripts. The script's step limit is not affected. */
export function chargeCompiling({ scripts, owner }: Store, text: ByteString): void {
  if (owner.rules.scriptLimits.isStrict && text !== '') scripts.spentSteps += compileSteps(text);
}

export interface Script {
  readonly sha: string;
  readonly program: Prototype;
  readonly flags: DeclaredFlags;
}

/** Maps each kind of Lua source (EVAL script or function library) to its compiled type. */
interface Compiled {
  readonly script: Script;
  readonly library: Prototype;
}

interface KnownText {
  readonly kind: keyof Compiled;
  /** The number of the rule set. Each has its own Lua interpreter, and compiled code runs only on that one. */
  readonly ruleSet: number;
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
    ruleSet: number,
    text: ByteString,
    compile: () => Compiled[Kind],
  ): Compiled[Kind] {
    const known = this.#texts.get(text);
    const isKnown = known?.kind === kind && known.ruleSet === ruleSet;
    const compiled = isKnown ? (known.compiled as Compiled[Kind]) : compile();
    if (!this.#texts.delete(text)) this.#bytes += text.length;
    this.#texts.set(text, { kind, ruleSet, compiled });
    while (this.size > compiledTextsMax || this.#bytes > compiledTextBytesMax) this.#forgetOldest();
    return compiled;
  }

  #forgetOldest(): void {
    const [oldest = ''] = this.#texts.keys();
    this.#texts.delete(oldest);
    this.#bytes -= oldest.length;
  }
}
