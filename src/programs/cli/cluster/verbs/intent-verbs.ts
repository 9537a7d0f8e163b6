/**
 * The subcommands that act on a running cluster, such as `kill`. Commander only selects the subcommand, reads the
 * global options and prints the help. The remaining arguments are parsed into an Intent by src/core/control, like the
 * commands at the terminal UI's `:` prompt.
 */

import { resolve } from 'node:path';
import { Argument, type Command, Help } from 'commander';
import {
  type Intent,
  type IntentVerb,
  isOption,
  mayLeaveNodesOpen,
  verbLineOf,
} from '../../../../core/control/index.ts';
import { userPath } from '../../../../node/platform/index.ts';
import { print, printJson } from '../../shell/output.ts';
import { type GlobalOptions, helpOf, optionOf, withCluster } from './verb.ts';

/** Lists a subcommand's arguments and options in its help, without having commander parse them. */
export function describeFields(command: Command, verb: IntentVerb): Command {
  const fields = Object.values(verb.fields);
  const args = fields.filter((field) => !isOption(field));
  return command
    .allowUnknownOption()
    .allowExcessArguments()
    .usage(['[options]', ...args.map(({ syntax }) => syntax)].join(' '))
    .configureHelp({
      visibleArguments: () => args.map((field) => new Argument(field.syntax, helpOf(field))),
      visibleOptions: () => [
        ...fields.filter(isOption).map(optionOf),
        ...new Help().visibleOptions(command),
      ],
    });
}

/**
 * Runs an action such as `kill leader` on a running cluster, and prints a confirmation. The confirmation lists the
 * affected nodes unless the user named them.
 */
export async function carryOut(typed: Intent, { name, json }: GlobalOptions): Promise<void> {
  const intent = withAbsolutePath(typed);
  const affected = await withCluster(name, (client) => client.dispatch(intent));
  const isOpen = mayLeaveNodesOpen(intent);
  const { type: verb, ...details } = intent;
  const isNamed = 'target' in intent && affected.length === 1 && affected[0] === intent.target;
  const names = !isOpen || affected.length === 0 || isNamed ? '' : ` (${affected.join(', ')})`;
  if (json) printJson({ ok: true, verb, ...details, ...(isOpen ? { nodes: affected } : {}) });
  else print(`${verbLineOf(intent)}: done${names}`);
}

/** Makes the path of a `record` intent absolute, because the cluster's process may have another working folder. */
function withAbsolutePath(intent: Intent): Intent {
  if (intent.type !== 'record' || intent.file === undefined) return intent;
  return { ...intent, file: resolve(userPath(intent.file)) };
}
