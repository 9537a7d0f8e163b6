/**
 * Checks the names in ACL rules such as `-config|set`, because a misspelt rule would deny nothing. Only the node that
 * receives ACL SETUSER checks them: logs and snapshots may hold such rules, and must still load.
 */

import type { ByteString } from '../../../base/index.ts';
import type { AccessFacts } from '../../command-spec/command.ts';
import { isCategory } from './categories.ts';

type NamedCommand = AccessFacts & { readonly name: string };
type Find = (name: string) => NamedCommand | undefined;

const unknownName = 'Unknown command or category name in ACL';
const emptyArgument = 'Syntax error';
const argumentOfSubcommand = 'Allowing first-arg of a subcommand is not supported';

/** The subcommands of Redis 7.2 that nodes lack. Rules may name them, so that users written for Redis carry over. */
const absentSubcommands: ReadonlySet<string> = new Set(
  Object.entries({
    cluster:
      'addslots addslotsrange bumpepoch count-failure-reports delslots delslotsrange flushslots forget ' +
      'getkeysinslot meet myshardid replicate reset saveconfig set-config-epoch setslot',
    memory: 'malloc-stats',
    module: 'loadex',
    sentinel:
      'config debug flushconfig info-cache is-master-down-by-addr monitor pending-scripts remove reset set ' +
      'simulate-failure',
  }).flatMap(([name, words]) => words.split(' ').map((word) => `${name}|${word}`)),
);

/** Returns why a rule, or one inside a selector, names no command or category. Null if all is well. */
export function commandRuleProblem(rule: ByteString, find: Find): string | null {
  const rules = rule.startsWith('(') ? rule.slice(1, -1).split(' ') : [rule];
  for (const each of rules.filter((one) => /^[+-]/.test(one))) {
    const problem = nameProblem(each.slice(1).toLowerCase(), each.startsWith('+'), find);
    if (problem) return problem;
  }
  return null;
}

function nameProblem(named: string, allows: boolean, find: Find): string | null {
  if (named.startsWith('@'))
    return named === '@all' || isCategory(named.slice(1)) ? null : unknownName;
  const [name = '', ...words] = named.split('|');
  const command = find(name);
  // No rule affects an internal command: `-transaction` is a slip for `-@transaction`.
  if (!command || command.internalTo) return unknownName;
  return words.length === 0 ? null : argumentProblem(command, words, allows);
}

/** Checks the words that follow the command's name and a `|`. */
function argumentProblem(
  { name, subcommands, isContainer }: NamedCommand,
  [first = '', ...more]: readonly string[],
  allows: boolean,
): string | null {
  const isSubcommand =
    isContainer &&
    (Object.hasOwn(subcommands ?? {}, first) || absentSubcommands.has(`${name}|${first}`));
  if (more.length > 0)
    return allows && isSubcommand && more.length === 1 ? argumentOfSubcommand : unknownName;
  if (first === '') return allows ? emptyArgument : unknownName;
  // A rule can allow any first argument of a command that has no subcommands, as `+select|1` does, but cannot deny one.
  return isSubcommand || (allows && !isContainer) ? null : unknownName;
}
