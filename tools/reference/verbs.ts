/** Generates the page that lists the subcommands of `leto-cluster`, from their definitions and their help. */

import type { Command } from 'commander';
import { assertPresent } from '../../src/core/base/index.ts';
import { usageOfVerb, type Verb, verbGroups, verbs } from '../../src/core/control/index.ts';
import { buildProgram } from '../../src/programs/cli/cluster/program.ts';
import { verbDetails } from '../../src/programs/cli/cluster/verb-details.ts';
import { exitCodesSection } from './exit-codes.ts';
import { codeBlock, plain, sentence, table } from './markdown.ts';
import { optionCells, ownOptionsOf, withoutDefault } from './option-rows.ts';
import { statusFieldsTable } from './status-fields.ts';
import { valuesSection } from './values.ts';

export function verbsPage(): string {
  const program = buildProgram([]);
  const commandOf = (verb: Verb) =>
    assertPresent(
      program.commands.find((command) => command.name() === verb.name),
      'every verb is a command',
    );
  const groups = Object.entries(verbGroups).map(([group, purpose]) => ({
    title: `${group.charAt(0).toUpperCase()}${group.slice(1)}`,
    purpose: sentence(purpose),
    members: verbs.filter((verb) => verb.group === group),
  }));
  const overview = groups.map(({ title, purpose, members }) => [
    title,
    purpose,
    members.map(({ name }) => `[\`${name}\`](#${name})`).join(' '),
  ]);
  const sections = groups.flatMap(({ title, purpose, members }) => [
    // Add the group's purpose to its heading, so that a group and a verb with the same name get different anchors and
    // `#run` leads to the verb.
    `## ${title}: ${purpose.charAt(0).toLowerCase()}${purpose.slice(1, -1)}`,
    ...members.map((verb) => verbSection(verb, commandOf(verb))),
  ]);
  return `# Subcommands of \`leto-cluster\`

\`leto-cluster --help\` lists the subcommands, and \`leto-cluster <subcommand> --help\` shows the options and examples of one.

${table(['group', 'purpose', 'subcommands'], overview)}

## Syntax

Unless it is marked *Shell only*, a subcommand also works on the \`:\` line of the terminal UI, on the command line of the
browser page, and in the \`do:\` lines of [lessons](../teaching/writing-lessons.md). The syntax is the same everywhere:

- Options can come before, between or after the arguments, as \`--drop 0.3\` or \`--drop=0.3\`. If an option is repeated,
  the last value counts, unless its description says otherwise. Every word after \`--\` is an argument.
- Times, sizes and shares can have [units](#sizes-and-times), as in \`--delay 2s --drop 30%\`.
- Put a word with spaces in single or double quotes. Outside a shell, a backslash is an ordinary character.
- Subcommands and options are case-sensitive, and node names are not.
- On the \`:\` line and in the page, Tab completes subcommands, nodes, options and fixed values. A line that does not begin with
  a subcommand goes to the selected node as a Redis command: \`snapshot n2\` is the subcommand, and \`SNAPSHOT\` is the command.

In a shell, every subcommand takes these options, before or after its name. Wrong usage has the [exit code](#exit-codes) 2.

${optionTable(program.createHelp().visibleOptions(program).map(optionCells))}

${[...sections, valuesSection, exitCodesSection()].join('\n\n')}
`;
}

function verbSection(verb: Verb, command: Command): string {
  const isShellOnly = verb.type === 'shell';
  const usage = isShellOnly ? shellUsageOf(command) : usageOfVerb(verb);
  return [
    `### ${verb.name}`,
    `\`${usage}\`${isShellOnly ? ' · *Shell only*' : ''}`,
    [sentence(verb.summary), plain(verbDetails[verb.name] ?? '')].join(' ').trimEnd(),
    ...(verb.name === 'up' ? ['See [the options of `up`](up-options.md).'] : fieldTable(command)),
    ...(verb.name === 'status' ? [statusFieldsTable()] : []),
    ...examplesOf(verb),
    ...command.commands.flatMap((inner) => innerSection(verb, inner)),
  ].join('\n\n');
}

/** Leaves out a single example that has nothing but the verb's name. */
function examplesOf({ name, examples }: Verb): string[] {
  if (examples.every((example) => example === name)) return [];
  return [codeBlock('text', examples.map((example) => `leto-cluster ${example}`).join('\n'))];
}

/** Returns the section for a subcommand of a verb, such as `lab init`. */
function innerSection({ name }: Verb, command: Command): string[] {
  const [summary = '', ...details] = command.description().split('\n\n');
  return [
    `#### ${name} ${command.name()}`,
    `\`${name} ${shellUsageOf(command)}\``,
    [sentence(summary), ...details.map(plain)].join(' '),
    ...fieldTable(command),
  ];
}

/** The description of an argument that adds nothing to a usage such as `kill <node|leader|all>`. */
const repeatsUsage = /^A node((,| or) `\w+`)*\.$/;

function fieldTable(command: Command): string[] {
  const args = command
    .createHelp()
    .visibleArguments(command)
    .map((argument) => {
      const [text, fallback] = withoutDefault(argument.description);
      return [`\`${argument.name()}\``, fallback ?? '', sentence(text)];
    });
  const options = ownOptionsOf(command).map(optionCells);
  if (options.length === 0 && args.every(([, , text = '']) => repeatsUsage.test(text))) return [];
  const kinds = [
    ...(args.length > 0 ? ['argument'] : []),
    ...(options.length > 0 ? ['option'] : []),
  ];
  return [optionTable([...args, ...options], kinds.join(' or '))];
}

function shellUsageOf(command: Command): string {
  const options = ownOptionsOf(command);
  return [
    command.name(),
    command.usage().replace(/^\[options\] ?/, ''),
    ...options.filter(({ mandatory }) => mandatory).map(({ flags }) => flags),
    options.some(({ mandatory }) => !mandatory) ? '[options]' : '',
  ]
    .filter((part) => part !== '')
    .join(' ');
}

/** Leaves out the column of defaults when it would be empty. */
function optionTable(rows: readonly (readonly string[])[], title = 'option'): string {
  const hasDefaults = rows.some(([, fallback]) => fallback !== '');
  const shown = (cells: readonly string[]) => cells.filter((_, at) => at !== 1 || hasDefaults);
  return table(shown([title, 'default', 'description']), rows.map(shown));
}
