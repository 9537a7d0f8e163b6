/** Dispatches Redis subcommands, such as the GET of CONFIG GET, with Redis's errors for unknown ones. */

import { errorReply, type Reply } from '../../../core/base/index.ts';
import {
  argCountsOf,
  containerFields,
  helpReply,
  type SubcommandSpec,
} from '../../../core/kv/index.ts';
import type { Args, CommandContext, CommandTable, ServerCommand } from './server-command.ts';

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
  const checkSubcommand = (args: Args) => {
    const [word = ''] = args;
    const subcommand = table.get(word.toLowerCase());
    const { min, max } = subcommand ? argCountsOf(subcommand) : { min: 0, max: 0 };
    // Redis words the error in another way if a subcommand with optional arguments gets too many.
    if (min === max || args.length - 1 <= max) return fields.checkSubcommand(args);
    return errorReply(
      `ERR unknown subcommand or wrong number of arguments for '${word}'. Try ${name.toUpperCase()} HELP.`,
    );
  };
  return { ...fields, checkSubcommand, run };
}

/** Finds the command of a call that a client only asks about. A subcommand that does not exist makes the call unknown. */
export function findCalled(commands: CommandTable, name: string, [first]: Args) {
  const command = commands.find(name);
  if (!command?.isContainer || first === undefined) return command;
  return Object.hasOwn(command.subcommands ?? {}, first.toLowerCase()) ? command : undefined;
}
