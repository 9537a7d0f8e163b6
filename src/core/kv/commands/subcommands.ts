/**
 * Validates the subcommand name and argument count of commands such as OBJECT, with Redis's error messages. The check
 * is separate from execution, because MULTI must not queue a command that can never run.
 */

import { errorReply, type Reply } from '../../base/index.js';
import type { Args } from '../arguments/arguments.js';
import { wrongArity } from '../replies/command-errors.js';

/** How many arguments a subcommand accepts after its name. The default is none. */
export interface SubcommandShape {
  readonly argCount?: number | { readonly min: number; readonly max: number };
}

const shownCharsMax = 128;

/** Builds a validator that returns an error reply for a bad subcommand, or else null. HELP is accepted implicitly. */
export function subcommandCheck(
  command: string,
  subcommands: Readonly<Record<string, SubcommandShape>>,
): (args: Args) => Reply | null {
  const table = new Map(Object.entries<SubcommandShape>({ help: {}, ...subcommands }));
  return ([word = '', ...args]) => {
    const name = word.toLowerCase();
    const shape = table.get(name);
    if (!shape) {
      const shown = word.slice(0, shownCharsMax);
      return errorReply(`ERR unknown subcommand '${shown}'. Try ${command.toUpperCase()} HELP.`);
    }
    const { argCount = 0 } = shape;
    const { min, max } = typeof argCount === 'number' ? { min: argCount, max: argCount } : argCount;
    if (args.length >= min && args.length <= max) return null;
    return wrongArity(`${command}|${name}`);
  };
}
