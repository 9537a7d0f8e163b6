/** Looks up the commands that scripts call, and keeps what each call needs to know about them. */

import type { ByteString } from '../../../base/index.ts';
import type { CommandSpec, FindCommand } from '../../command-spec/command.ts';
import { copiedSlice } from '../../encoding/detached-slice.ts';
import type { RuleSet } from '../../rule-sets.ts';
import { type ScriptCost, scriptCostOf } from './command-steps.ts';
import { costOfUnknown, type PlainCommand, plainCommands } from './plain-commands.ts';

/** What a name in redis.call stands for. Specs have many shapes, so V8 reads these copies of their fields faster. */
export interface Callee {
  /** The name in lower case. */
  readonly name: string;
  /** Undefined unless the state machine has this command. */
  readonly spec: CommandSpec | undefined;
  /** Undefined unless scripts have their own implementation of this command. */
  readonly plain: PlainCommand | undefined;
  readonly cost: ScriptCost;
  /** True if scripts may call `spec`. They can call only commands that exist in Redis, and not all of those. */
  readonly isCallable: boolean;
  readonly isWrite: boolean;
  /** True for XREAD and XREADGROUP, which must not be given their BLOCK option. */
  readonly readsStreams: boolean;
}

/** The most spellings of command names that are remembered. A script could try every mix of upper and lower case. */
const spellingsMax = 1024;

/** The commands that scripts can call only since Redis 7.2. In a script they never wait. */
const callableSince72 = new Set('blpop brpop blmove brpoplpush bzpopmin bzpopmax wait'.split(' '));

export class Callees {
  readonly #rules: RuleSet;
  readonly #find: FindCommand;
  readonly #bySpelling = new Map<ByteString, Callee>();

  constructor(find: FindCommand, rules: RuleSet) {
    this.#rules = rules;
    this.#find = find;
  }

  get(spelling: ByteString): Callee {
    return this.#bySpelling.get(spelling) ?? this.#lookUp(spelling);
  }

  #lookUp(spelling: ByteString): Callee {
    const name = spelling.toLowerCase();
    const spec = this.#find(name);
    const isTooNew = !this.#rules.runsScriptsAs72 && callableSince72.has(name);
    const plain = isTooNew ? undefined : plainCommands.get(name);
    const cost = (spec ?? plain)?.cost;
    const callee = {
      name,
      spec,
      plain,
      cost: scriptCostOf(cost ?? costOfUnknown(name)),
      isCallable: spec?.since !== undefined && !spec.isRefusedInScripts && !isTooNew,
      isWrite: spec?.kind === 'write',
      readsStreams: name.startsWith('xread'),
    };
    // The name may be a slice of a long text, which the cache must not keep alive.
    if (cost && this.#bySpelling.size < spellingsMax)
      this.#bySpelling.set(copiedSlice(spelling, 0, spelling.length), callee);
    return callee;
  }
}
