/** Compiles and runs EVAL scripts. The map from SHA-1 to source is in store/script-cache.ts. */

import { type ByteString, errorReply, type Reply } from '../../../base/index.ts';
import { compileSteps, LuaError, ScriptLimitError, sha1 } from '../../../lua/index.ts';
import type { FindCommand } from '../../command-spec/command.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { type Call, mayWriteReply } from './calls.ts';
import {
  type CompiledTexts,
  chargeCompiling,
  type Script,
  warmBytesMax,
} from './compiled-texts.ts';
import { RedisEngine, type RunScope } from './redis-engine.ts';
import { readHeader } from './script-header.ts';
import { onOneLine } from './script-replies.ts';
import { trialEnded } from './trial.ts';

const scriptSource = '@user_script';

export class ScriptRunner {
  readonly #redis: RedisEngine;
  readonly #texts: CompiledTexts;

  /** `find` resolves the command names that a script passes to redis.call. */
  constructor(find: FindCommand, texts: CompiledTexts, rules: RuleSet) {
    this.#redis = new RedisEngine(find, rules);
    this.#texts = texts;
  }

  /** Returns a script that is ready to run, or the error reply when it is not valid. */
  load(store: Store, body: ByteString): Script | Reply {
    const script = this.#compile(store, body);
    const isWarm = !('type' in script) && store.scripts.isRecent(script.sha, warmBytesMax);
    // The shebang line is parsed on every call, so it counts toward the command's cost even if the script is cached.
    const header = body.startsWith('#!') ? body.slice(0, body.indexOf('\n')) : '';
    chargeCompiling(store, isWarm ? header : body);
    return script;
  }

  #compile({ owner, scripts }: Store, body: ByteString): Script | Reply {
    const header = readHeader(body, owner.rules);
    if ('type' in header) return header;
    const { text, flags } = header;
    try {
      return this.#texts.use('script', this.#redis.ruleSet, body, () => {
        // Compiling cannot be interrupted, so the peers must be warned of a long text beforehand.
        if (scripts.spentSteps + compileSteps(body) > (owner.trialEndSteps ?? Infinity))
          throw trialEnded;
        const program = this.#redis.engine.compile(text, scriptSource);
        return { sha: sha1(body), program, flags };
      });
    } catch (error) {
      if (error instanceof ScriptLimitError) return errorReply(`ERR ${error.message}`);
      if (!(error instanceof LuaError)) throw error;
      return errorReply(onOneLine(`ERR Error compiling script (new function): ${error.value}`));
    }
  }

  run({ program, sha, flags }: Script, call: Call, scope: RunScope): Reply {
    const { store } = scope;
    const neverWrites = flags?.includes('no-writes') ?? false;
    if (scope.isReadOnly && flags && !neverWrites && store.owner.rules.runsScriptsAs72)
      return store.scripts.refusal?.('eval', []) ?? mayWriteReply;
    const own = neverWrites ? { ...scope, isReadOnly: true } : scope;
    const { keys, args, seed } = call;
    return this.#redis.run(sha, own, flags, (limits) =>
      this.#redis.engine.run(program, { keys, args, seed, limits }),
    );
  }
}
