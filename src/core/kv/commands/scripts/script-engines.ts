/**
 * Gives each state machine its own Lua engines and compilation cache. Nodes that run in one thread, as in the
 * simulator, share the command table, and Lua state must not leak between them through it.
 */

import type { FindCommand } from '../../command-spec/command.ts';
import type { ScriptCache } from '../../store/script-cache.ts';
import type { Store } from '../../store/store.ts';
import { CompiledTexts } from './compiled-texts.ts';
import { FunctionRunner } from './function-runner.ts';
import { ScriptRunner } from './script-runner.ts';

interface Engines {
  readonly texts: CompiledTexts;
  /** One Lua runner per rule set, by its number, because two rule sets can be in use during a cluster upgrade. */
  readonly scripts: Partial<Record<number, ScriptRunner>>;
  readonly functions: Partial<Record<number, FunctionRunner>>;
}

/** Creates each state machine's Lua engines on first use, because most state machines never run a script. */
export class ScriptEngines {
  readonly #find: FindCommand;
  /** The Lua engines of each state machine, which is identified by its one ScriptCache. */
  readonly #engines = new WeakMap<ScriptCache, Engines>();

  /** `find` resolves the command names that scripts and functions pass to redis.call. */
  constructor(find: FindCommand) {
    this.#find = find;
  }

  scriptRunner(store: Store): ScriptRunner {
    const { scripts, texts } = this.#enginesOf(store);
    const { rules } = store.owner;
    const { number } = rules;
    scripts[number] ??= new ScriptRunner(this.#find, texts, rules);
    return scripts[number];
  }

  functionRunner(store: Store): FunctionRunner {
    const { functions, texts } = this.#enginesOf(store);
    const { rules } = store.owner;
    const { number } = rules;
    functions[number] ??= new FunctionRunner(this.#find, texts, rules);
    return functions[number];
  }

  #enginesOf({ scripts }: Store): Engines {
    const known = this.#engines.get(scripts);
    if (known) return known;
    const made = { texts: new CompiledTexts(), scripts: {}, functions: {} };
    this.#engines.set(scripts, made);
    return made;
  }
}
