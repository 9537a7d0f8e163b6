/** Dispatches Redis subcommands, such as the GET of CONFIG GET, with Redis's errors for unknown ones. */

import type { Reply } from '../../../core/base/index.ts';
import { containerFields, helpReply, type SubcommandSpec } from '../../../core/kv/index.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';

export interface Subcommand extends SubcommandSpec {
  readonly run: (context: CommandContext, args: Args) => Reply | null;
}

/** Returns the `ServerCommand` fields that dispatch to these subcommands, and adds a HELP subcommand. */
export function withSubcommands(
  name: string,
  subcommands: Readonly<Record<string, Subcommand>>,
): ReturnType<typeof containerFields> & Pick<ServerCommand, 'run'> {
  const table = new Map(Object.entries(subcommands));
  const fields = containerFields(name, subcommands);
  const run: Subcommand['run'] = (context, [word = '', ...args]) => {
    const subcommand = table.get(word.toLowerCase());
    return subcommand ? subcommand.run(context, args) : helpReply(fields.help);
  };
  return { ...fields, run };
}
