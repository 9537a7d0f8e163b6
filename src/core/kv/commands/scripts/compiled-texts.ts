/**
 * What the texts of scripts and libraries compile to, kept for their next run. It is no part of the state: a node
 * compiles a text again that it has forgotten.
 */

import type { ByteString } from '../../../base/index.js';
import { compileSteps, type Prototype } from '../../../lua/index.js';
import type { RedisVersion } from '../../rule-sets.js';
import type { Store } from '../../store/store.js';

/** How many texts are kept compiled: as many as there can be scripts and libraries. */
export const compiledTextsMax = 2000;
/** How large these texts may be together. Compiled they take up to 64 times as much memory. */
export const compiledTextBytesMax = 2 * 1024 * 1024;

/**
 * The latest scripts up to this size count as compiled, and so do all libraries while they are not larger together.
 * What a node really keeps must not decide any steps, so this goes by the state.
 */
export const warmBytesMax = compiledTextBytesMax / 2;

/** Counts the compiling of a text for the turn and the transaction, but not against the script's own limit. */
export function chargeCompiling({ scripts, owner }: Store, text: ByteString): void {
  if (owner.rules.scriptLimits.isStrict && text !== '') scripts.spentSteps += compileSteps(text);
}

export interface Script {
  readonly sha: string;
  readonly program: Prototype;
  /** True when the script itself says that it does not write. */
  readonly isReadOnly: boolean;
}

/** What a text becomes, by what it is used as. */
interface Compiled {
  readonly script: Script;
  readonly library: Prototype;
}

interface KnownText {
  readonly kind: keyof Compiled;
  /** A program is bound to the engine that compiled it, and each version has its own. */
  readonly version: RedisVersion;
  readonly compiled: Compiled[keyof Compiled];
}

/** The least recently used text is forgotten when there are too many. */
export class CompiledTexts {
  /** Ordered by last use. */
  readonly #texts = new Map<ByteString, KnownText>();
  #bytes = 0;

  get size(): number {
    return this.#texts.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns what `compile` makes of a text, or made of it earlier. What it throws is not kept. */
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
