/**
 * A node tells the others before it is busy for long, but cannot foresee how long a script takes. So it
 * first runs a script on trial, with few steps, which is enough for nearly all. When they run out, it undoes the
 * entry, tells the others, and applies it again with the full limit. A trial changes no reply and no state.
 * Reasons: docs/internals/design.md#long-turns
 */

import type { ByteString } from '../../../base/index.js';
import { stepsPerSlowVisit } from '../../costs/visits.js';
import type { RuleSet } from '../../rule-sets.js';
import type { Command, FindCommand } from '../../spec/command.js';
import { transactionWords } from '../transaction.js';

/** Thrown through the command when a script reaches any limit on trial. */
export const trialEnded = Symbol('a script reached a limit on trial');

/** A transaction with more scripts is announced without a trial, since that would often be wasted. */
const triedScriptsMax = 10;

/** `unlimited` is Lua that cannot be tried, and so must be taken for as long as the limit allows. */
type ScriptUse = 'none' | 'tried' | 'unlimited';

/** `commands` are those of a transaction, for a caller that has them already. */
export function scriptUseOf(
  { spec, args }: Command,
  find: FindCommand,
  commands = transactionWords(spec.name, args),
): ScriptUse {
  if (spec.group === 'scripting') return classify([[spec.name, ...args.slice(0, 3)]], find);
  return commands === null ? 'none' : classify(commands, find);
}

function classify(commands: readonly (readonly ByteString[])[], find: FindCommand): ScriptUse {
  let scriptCount = 0;
  let isLasting = false;
  for (const words of commands) {
    const at = words[0]?.toLowerCase().startsWith('for_user') ? 2 : 0;
    const name = words[at]?.toLowerCase() ?? '';
    if (name === 'function' && words[at + 1]?.toLowerCase() === 'load') return 'unlimited';
    const spec = find(name);
    if (spec?.runsScript?.(words.slice(at + 1))) scriptCount += 1;
    isLasting ||= spec?.cannotBeUndone ?? false;
  }
  if (scriptCount === 0) return 'none';
  return isLasting || scriptCount > triedScriptsMax ? 'unlimited' : 'tried';
}

/** Returns about how many microseconds a script takes that runs to its limit. */
export function longestScriptUs({ scriptLimits }: RuleSet): number {
  return scriptLimits.steps / stepsPerSlowVisit;
}
