/**
 * The subcommands of a command such as OBJECT: which there are, how many arguments they take, and Redis's errors for
 * all else. They are refused before the command runs, since a transaction must not take one that can never run.
 */

import { type ByteString, errorReply, type Reply } from '../../base/index.js';

/** What a subcommand may be given after its name. */
export interface SubcommandShape {
  readonly argCount: number | { readonly min: number; readonly max: number };
}

const shownCharsMax = 128;
const help: SubcommandShape = { argCount: 0 };

/** Returns the check of a command's first arguments: null when there is such a subcommand, and HELP is one. */
export function subcommandCheck(
  command: string,
  subcommands: Readonly<Record<string, SubcommandShape>>,
): (args: readonly ByteString[]) => Reply | null {
  const table = new Map(Object.entries({ help, ...subcommands }));
  return ([word = '', ...args]) => {
    const name = word.toLowerCase();
    const shape = table.get(name);
    if (!shape) {
      const shown = word.slice(0, shownCharsMax);
      return errorReply(`ERR unknown subcommand '${shown}'. Try ${command.toUpperCase()} HELP.`);
    }
    const { argCount } = shape;
    const { min, max } = typeof argCount === 'number' ? { min: argCount, max: argCount } : argCount;
    if (args.length >= min && args.length <= max) return null;
    return errorReply(`ERR wrong number of arguments for '${command}|${name}' command`);
  };
}
