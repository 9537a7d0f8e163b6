/** Builds the commander program of `leto-cluster` from the table of verbs in src/core/control. */

import { existsSync } from 'node:fs';
import { Command, type Help, type Option, type ParseOptionsResult } from 'commander';
import {
  checkDashes,
  parseVerbWords,
  type ShellVerbName,
  unknownVerbError,
  type Verb,
  verbGroups,
  verbs,
  withUnitsJoined,
} from '../../../core/control/index.ts';
import { version } from '../own-files.ts';
import { printError } from '../shell/output.ts';
import { defineExercise } from './lab/exercise-verb.ts';
import { defineLab } from './lab/lab-command.ts';
import { defineLesson } from './lesson/lesson-verb.ts';
import { defineBench } from './measure/bench.ts';
import { defineCheck } from './measure/check.ts';
import { defineStress } from './measure/stress.ts';
import { takesUnit } from './option-values.ts';
import { expandPaths } from './path-options.ts';
import { defineAttach } from './show/attach.ts';
import { defineReplay } from './show/replay-verb.ts';
import { defineReport } from './show/report-verb.ts';
import { defineWorld } from './show/world-verb.ts';
import { defineUp } from './up/up-verb.ts';
import { usageErrorText } from './usage-errors.ts';
import { verbDetails } from './verb-details.ts';
import { defineBackup, defineRestore } from './verbs/backup-verbs.ts';
import {
  defineDestroy,
  defineDown,
  defineEvents,
  definePs,
  defineStatus,
} from './verbs/cluster-verbs.ts';
import { defineExport, defineImport } from './verbs/export-verbs.ts';
import { carryOut, describeFields } from './verbs/intent-verbs.ts';
import { defineLog, defineLogs } from './verbs/log-verbs.ts';
import { defineSend } from './verbs/send-verb.ts';
import { addGlobalOptions, globalOptionsOf } from './verbs/verb.ts';
import { defineWhy } from './verbs/why-verb.ts';

/** The shell-only subcommands. Each function adds that subcommand's arguments, options and action. */
const shellVerbs: Record<ShellVerbName, (verb: Command, argv: readonly string[]) => void> = {
  up: defineUp,
  down: defineDown,
  destroy: defineDestroy,
  ps: definePs,
  send: defineSend,
  backup: defineBackup,
  restore: defineRestore,
  export: defineExport,
  import: defineImport,
  status: defineStatus,
  attach: defineAttach,
  events: defineEvents,
  log: defineLog,
  logs: defineLogs,
  why: defineWhy,
  replay: defineReplay,
  report: defineReport,
  lesson: defineLesson,
  world: defineWorld,
  exercise: defineExercise,
  lab: defineLab,
  check: defineCheck,
  stress: defineStress,
  bench: defineBench,
};

/** The examples at the top of `leto-cluster --help`. */
const firstSteps = [
  ['up', 'start three nodes and watch them'],
  ['kill leader', 'in another terminal: force an election'],
  ['lesson election', 'follow a guided lesson'],
] as const;

/** Builds the program for `process.argv`. `act` executes the subcommands that act on a cluster, such as `kill`. */
export function buildProgram(argv: readonly string[], act = carryOut): Command {
  const program = addGlobalOptions(new TolerantCommand('leto-cluster'))
    .usage('[options] <subcommand>')
    .description('A real, durable Raft cluster on one host that you can watch and break.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .exitOverride();
  for (const verb of verbs) {
    const command = addVerb(program, verb);
    if (verb.type === 'shell') shellVerbs[verb.name](command, argv);
    else {
      describeFields(command, verb).action(() =>
        act(parseVerbWords(argv.slice(2)), globalOptionsOf(command)),
      );
    }
    expandPaths(command);
    addGlobalOptions(command);
  }
  rewordErrors(program);
  // Set the top-level help format last, or the subcommands would inherit it when they are added.
  return program
    .configureHelp({ formatHelp: overview })
    .on('command:*', ([word = '']: string[]) => {
      throw unknownVerbError(word);
    });
}

function rewordErrors(command: Command): void {
  command.configureOutput({ outputError: (text) => printError(usageErrorText(text, command)) });
  command.commands.forEach(rewordErrors);
}

function addVerb(program: Command, { name, summary, examples }: Verb): Command {
  const details = verbDetails[name];
  const lines = examples.map((example) => `  leto-cluster ${example}`);
  return program
    .command(name)
    .description(details === undefined ? summary : `${summary}\n\n${details}`)
    .addHelpText('after', `\nExamples:\n${lines.join('\n')}`);
}

/** The text of `leto-cluster --help`. */
function overview(program: Command, help: Help): string {
  type Item = readonly [term: string, text: string];
  const widthOf = (terms: readonly string[]) => Math.max(...terms.map(({ length }) => length));
  const list = (heading: string, items: readonly Item[], width = widthOf(items.map(([t]) => t))) =>
    [heading, ...items.map(([term, text]) => help.formatItem(term, width, text, help))].join('\n');
  const groups = Object.entries(verbGroups).map(([group, purpose]) =>
    list(
      `${group.charAt(0).toUpperCase()}${group.slice(1)}: ${purpose}`,
      verbs.filter((verb) => verb.group === group).map(({ name, summary }) => [name, summary]),
      widthOf(verbs.map(({ name }) => name)),
    ),
  );
  const sections = [
    `Usage: ${help.commandUsage(program)}`,
    program.description(),
    list(
      'Examples:',
      firstSteps.map(([line, purpose]) => [`leto-cluster ${line}`, purpose]),
    ),
    ...groups,
    list(
      'Options:',
      help.visibleOptions(program).map(({ flags, description }) => [flags, description]),
    ),
    'Run `leto-cluster <subcommand> --help` for its options and examples.',
  ];
  return `${sections.join('\n\n')}\n`;
}

/** The root command. Before parsing, it rejects pasted typographic dashes and joins `5 s` into one value. */
class TolerantCommand extends Command {
  /** @throws {LetoError} LETO_BAD_OPTION for a flag with a typographic dash */
  override parseOptions(words: string[]): ParseOptionsResult {
    const options = optionsFrom(this);
    const flags = options.flatMap(({ short, long }) => [short ?? [], long ?? []].flat());
    const end = words.includes('--') ? words.indexOf('--') : words.length;
    for (const word of words.slice(0, end)) checkDashes(word, [...flags, '--help', '-h']);
    const withUnits = options.filter(takesUnit).map(({ long }) => long);
    const isValue = (at: number) =>
      withUnits.some((flag) => words[at - 1] === flag || words[at]?.startsWith(`${flag}=`));
    // Join a number and its unit, as in `--at 5 s`, unless the unit is also the name of an existing file. In `replay
    // --at 5 s`, a file named `s` may be the recording to replay.
    const mayJoin = (at: number) => isValue(at) && !existsSync(words[at + 1] ?? '');
    return super.parseOptions(withUnitsJoined(words, mayJoin));
  }
}

function optionsFrom({ options, commands }: Command): Option[] {
  return [...options, ...commands.flatMap(optionsFrom)];
}
