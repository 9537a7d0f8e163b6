/**
 * Trial runs of scripts. A node warns its peers before it blocks for long, but it cannot predict a script's run time.
 * So it first runs the script with a small step budget, which is enough for nearly all scripts. If the budget runs out,
 * it rolls back, warns its peers, and reapplies the entry with the full limit. Replies and state are the same either
 * way. Reasons: docs/internals/design.md#long-turns
 */

import type { ByteString } from '../../../base/index.ts';
import type { Command, FindCommand } from '../../command-spec/command.ts';
import { stepsPerSlowVisit } from '../../costs/visits.ts';
import type { RuleSet } from '../../rule-sets.ts';
import { transactionWords } from '../transaction.ts';

/** Thrown when a Lua script exceeds the low limits of its first run, so that it is rerun with the full limits. */
export const trialEnded = Symbol('a script reached a limit on trial');

/** A transaction with more Lua scripts than this is assumed to be slow, so its speed is not tested first. */
const triedScriptsMax = 10;

/**
 * How a command uses Lua. With `tried`, its scripts first run under a low step limit, to find out whether they are
 * fast. With `unlimited`, they are assumed to be slow and run under the full limit right away.
 */
type ScriptUse = 'none' | 'tried' | 'unlimited';

/** Classifies how a command uses Lua. For a transaction, `commands` are the commands that it contains. */
export function scriptUseOf(
  { spec, args }: Command,
  find: FindCommand,
  commands = transactionWords(spec.name, args),
): ScriptUse {
  if (spec.group !== 'scripting') return commands === null ? 'none' : classify(commands, find);
  return spec.runsScript?.(args) ? 'tried' : classify([[spec.name, ...args.slice(0, 3)]], find);
}

function classify(commands: readonly (readonly ByteString[])[], find: FindCommand): ScriptUse {
  let scriptCount = 0;
  let isLasting = false;
  for (const words of commands) {
    const at = words[0]?.toLowerCase().startsWith('for_user') ? 2 : 0;
    const name = words[at]?.toLowerCase() ?? '';
    const isLoadOf = (what: string) => name === what && words[at + 1]?.toLowerCase() === 'load';
    if (isLoadOf('function')) return 'unlimited';
    const spec = find(name);
    if (isLoadOf('script') || spec?.runsScript?.(words.slice(at + 1))) scriptCount += 1;
    isLasting ||= spec?.cannotBeUndone ?? false;
  }
  if (scriptCount === 0) return 'none';
  return isLasting || scriptCount > triedScriptsMax ? 'unlimited' : 'tried';
}

/** Estimates the longest time that a Lua script can run before its limit on work stops it, in microseconds. */
export function longestScriptUs({ scriptLimits }: RuleSet): number {
  return scriptLimits.steps / stepsPerSlowVisit;
}
