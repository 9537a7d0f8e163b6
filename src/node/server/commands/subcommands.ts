/** Dispatches Redis subcommands, such as the GET of CONFIG GET, with Redis's errors for unknown ones. */

import type { Reply } from '../../../core/base/index.js';
import { helpReply, type SubcommandShape, subcommandCheck } from '../../../core/kv/index.js';
import type { Args, CommandContext, ServerCommand } from './server-command.js';

export interface Subcommand extends SubcommandShape {
  /** What HELP shows: the arguments, and in one or more lines what the subcommand does. */
  readonly help: readonly [args: string, text: string];
  /** True when the subcommand is in the ACL category `admin`. */
  readonly isAdmin?: boolean;
  readonly run: (context: CommandContext, args: Args) => Reply | null;
}

/** Returns the lines of a help text in Redis's own form. */
function helpOf(name: string, table: ReadonlyMap<string, Subcommand>): readonly string[] {
  const lines = [`${name} <subcommand> [<arg> [value] [opt] ...]. Subcommands are:`];
  for (const [word, subcommand] of table) {
    const [args, text] = subcommand.help;
    lines.push(`${word.toUpperCase()} ${args}`.trim());
    lines.push(...text.split('\n').map((line) => `    ${line}`));
  }
  lines.push('HELP', '    Prints this help.');
  return lines;
}

export function adminNamesIn(table: ReadonlyMap<string, Pick<Subcommand, 'isAdmin'>>): string[] {
  return [...table].filter(([, { isAdmin }]) => isAdmin).map(([name]) => name);
}

/** Returns the `ServerCommand` fields that dispatch to these subcommands, and adds a HELP subcommand. */
export function withSubcommands(
  name: string,
  subcommands: Readonly<Record<string, Subcommand>>,
): Required<
  Pick<ServerCommand, 'help' | 'isContainer' | 'adminSubcommands' | 'checkSubcommand' | 'run'>
> {
  const table = new Map(Object.entries(subcommands));
  const help = helpOf(name.toUpperCase(), table);
  const run: Subcommand['run'] = (context, [word = '', ...args]) => {
    const subcommand = table.get(word.toLowerCase());
    return subcommand ? subcommand.run(context, args) : helpReply(help);
  };
  return {
    help,
    isContainer: true,
    adminSubcommands: adminNamesIn(table),
    checkSubcommand: subcommandCheck(name, subcommands),
    run,
  };
}
