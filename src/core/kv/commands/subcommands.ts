/**
 * Commands with subcommands, such as OBJECT. One table of subcommands yields the check of a call, the HELP text and
 * what COMMAND reports. The check is separate from execution, because MULTI must not queue a command that can never run.
 */

import { errorReply, type Reply } from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';
import type { CommandSpec, SubcommandSpec, SubcommandSpecs } from '../command-spec/command.ts';
import { wrongArity } from '../replies/command-errors.ts';
import { helpReply } from '../replies/reply-forms.ts';
import { releasedHelp } from './released-help.ts';

const shownCharsMax = 128;

const helpSubcommand: SubcommandSpec = { help: ['', 'Lists these subcommands.'] };

/** Returns how many arguments a subcommand accepts after its name. */
export function argCountsOf({ argCount = 0 }: SubcommandSpec): { min: number; max: number } {
  return typeof argCount === 'number' ? { min: argCount, max: argCount } : argCount;
}

/** Returns the lines of a HELP reply: the syntax of each subcommand that works, with its description indented below. */
function helpOf(command: string, subcommands: SubcommandSpecs): readonly string[] {
  const working = Object.entries({ ...subcommands, help: helpSubcommand }).filter(
    ([, { isRefused }]) => !isRefused,
  );
  return [
    `${command.toUpperCase()} <subcommand> [<arg> ...], with one of:`,
    ...working.flatMap(
      ([
        name,
        {
          help: [args, text],
        },
      ]) => [
        `${name.toUpperCase()} ${args}`.trim(),
        ...text.split('\n').map((line) => `    ${line}`),
      ],
    ),
  ];
}

/** Returns the fields of a command that follow from its subcommands. HELP is added to these. */
export function containerFields(command: string, own: SubcommandSpecs) {
  const subcommands = { ...own, help: helpSubcommand };
  const table = new Map(Object.entries(subcommands));
  const checkSubcommand = ([word = '', ...args]: Args): Reply | null => {
    const name = word.toLowerCase();
    const subcommand = table.get(name);
    if (!subcommand) {
      const shown = word.slice(0, shownCharsMax);
      return errorReply(`ERR unknown subcommand '${shown}'. Try ${command.toUpperCase()} HELP.`);
    }
    const { min, max } = argCountsOf(subcommand);
    return args.length >= min && args.length <= max ? null : wrongArity(`${command}|${name}`);
  };
  return { isContainer: true, subcommands, help: helpOf(command, own), checkSubcommand };
}

/**
 * Returns the fields of a state machine command with subcommands. `run` gets only valid calls other than HELP.
 * A log entry can ask for this HELP text, so changing a released one needs a new rule set.
 */
export function withSubcommands(
  command: keyof typeof releasedHelp,
  subcommands: SubcommandSpecs,
  run: CommandSpec['run'],
): ReturnType<typeof containerFields> & Pick<CommandSpec, 'run'> {
  const fields = containerFields(command, subcommands);
  return {
    ...fields,
    run: (store, args, nowMs) => {
      const malformed = fields.checkSubcommand(args);
      if (malformed) return malformed;
      if (args[0]?.toLowerCase() !== 'help') return run(store, args, nowMs);
      return helpReply(store.owner.rules.hasOwnHelp ? fields.help : releasedHelp[command]);
    },
  };
}
