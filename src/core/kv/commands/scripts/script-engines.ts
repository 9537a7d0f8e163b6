/**
 * Gives each state machine its own Lua engines and compiled texts. The table of commands is shared by all nodes of a
 * thread, as in a simulated world, and what one node has run must not reach another through it.
 */

import type { RedisVersion } from '../../rule-sets.js';
import type { CommandSpec } from '../../spec/command.js';
import type { ScriptCache } from '../../store/script-cache.js';
import type { Store } from '../../store/store.js';
import { CompiledTexts } from './compiled-texts.js';
import { FunctionRunner } from './function-runner.js';
import { ScriptRunner } from './script-runner.js';

interface Engines {
  readonly texts: CompiledTexts;
  /** By the version that their library `redis` names. During an upgrade, reads and writes see different ones. */
  readonly scripts: Partial<Record<RedisVersion, ScriptRunner>>;
  readonly functions: Partial<Record<RedisVersion, FunctionRunner>>;
}

/** An engine is made at its first use, because most state machines never run a script. */
export class ScriptEngines {
  readonly #find: (name: string) => CommandSpec | undefined;
  /** By the script cache, of which each state machine has one. */
  readonly #engines = new WeakMap<ScriptCache, Engines>();

  /** `find` returns the commands that scripts and functions may call. */
  constructor(find: (name: string) => CommandSpec | undefined) {
    this.#find = find;
  }

  scriptRunner(store: Store): ScriptRunner {
    const { scripts, texts } = this.#enginesOf(store);
    const { redisVersion } = store.owner.rules;
    scripts[redisVersion] ??= new ScriptRunner(this.#find, texts, redisVersion);
    return scripts[redisVersion];
  }

  functionRunner(store: Store): FunctionRunner {
    const { functions, texts } = this.#enginesOf(store);
    const { redisVersion } = store.owner.rules;
    functions[redisVersion] ??= new FunctionRunner(this.#find, texts, redisVersion);
    return functions[redisVersion];
  }

  #enginesOf({ scripts }: Store): Engines {
    const known = this.#engines.get(scripts);
    if (known) return known;
    const made = { texts: new CompiledTexts(), scripts: {}, functions: {} };
    this.#engines.set(scripts, made);
    return made;
  }
}
