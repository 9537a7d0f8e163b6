/** The subcommand `lab check`: it grades a student's node. The work is done in src/lab/grader. */

import { type Command, Option } from 'commander';
import { badOption } from '../../../../core/base/index.ts';
import { shownWord } from '../../../../core/control/index.ts';
import {
  defaultLabSeed,
  gradeProgram,
  labSeedMax,
  labTimeoutMsMax,
} from '../../../../lab/grader/index.ts';
import { type LabStage, labStages } from '../../../../lab/harness/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { onOutputLost, printError, printJson } from '../../shell/output.ts';
import { exitAtSignals } from '../../shell/process-shutdown.ts';
import { readSeconds, readWhole } from '../option-values.ts';
import { labCheckCommand, strayWordIn } from '../own-command.ts';
import { globalOptionsOf } from '../verbs/verb.ts';
import { CheckDisplay } from './check-display.ts';

const failuresFolder = 'lab-failures';

interface LabCheckFlags {
  readonly stage?: LabStage;
  readonly seed: number;
  readonly save: boolean;
  readonly strict?: boolean;
  readonly wholeMessages?: boolean;
  readonly timeout?: number;
}

export function defineLabCheck(verb: Command, argv: readonly string[]): void {
  verb
    .description(
      `grades your own Raft node\n\nThe stages run in order, up to the first that fails. A failure is shrunk to a few steps, and saved in ./${failuresFolder} as a page that plays it. The next check replays it first. The exit code is 0 if all stages pass, and 1 if one fails.`,
    )
    .usage('[options] -- <command...>')
    .argument('[command...]', 'the program of a node, with its arguments')
    .addOption(
      new Option(
        '--stage <name>',
        "grade only this stage (default: all that the node's protocol has)",
      ).choices(labStages),
    )
    .option('--seed <number>', 'seed of the trials', readWhole(0, labSeedMax), defaultLabSeed)
    .option('--strict', 'fail a stage on a warning')
    .option('--whole-messages', 'cut no message short, for a library that cannot take that')
    .option('--timeout <seconds>', 'limit the whole check', readSeconds(1, labTimeoutMsMax / 1000))
    .option('--no-save', `neither read nor write ./${failuresFolder}`)
    .action((command: string[], flags: LabCheckFlags) => {
      checkCommand(command, argv);
      return labCheck(command, flags, globalOptionsOf(verb).json);
    });
}

/** Requires the student's command to follow `--`; otherwise its flags would be parsed as ours. */
function checkCommand(command: readonly string[], argv: readonly string[]): void {
  const example = labCheckCommand(['--stage', 'election'], ['node', 'raft.mjs']);
  const start = argv.indexOf('--') + 1;
  const [first = ''] = command;
  if (first === '') throw badOption(`name the program of your node after --, as in: ${example}`);
  if (start > 0 && argv.length - start === command.length) return;
  if (labStages.some((stage) => stage === first))
    throw badOption(`a stage needs --stage, as in: ${example}`);
  const shown = shownWord(first, labStages);
  if (strayWordIn(command)) throw badOption(`${shown} is not an option; try: ${example}`);
  throw badOption(
    start > 0
      ? `${shown} stands before --; put the whole command of your node after it, as in: ${example}`
      : `put -- before the program of your node, as in: ${command.some((word) => word.includes('=')) ? example : labCheckCommand([], command)}; in PowerShell, which may remove it, type '--'`,
  );
}

async function labCheck(command: string[], flags: LabCheckFlags, isJson: boolean): Promise<void> {
  exitAtSignals();
  // Assume failure until grading ends, so that an interrupted check does not exit with 0.
  process.exitCode = exitCodes.failed;
  onOutputLost(() => process.exit());
  const { stage, seed, save, strict, wholeMessages, timeout } = flags;
  const stages = stage && [stage];
  const display = new CheckDisplay(isJson);
  display.begin(command, seed);
  const grade = await gradeProgram(
    {
      command,
      stages,
      seed,
      strict,
      wholeMessages,
      timeoutMs: timeout && Math.round(timeout * 1000),
      failuresDir: save ? failuresFolder : undefined,
      onProgress: (progress) => display.showProgress(progress),
    },
    (news) => display.showNews(news),
  ).finally(() => display.endProgress());
  if (grade.passed) process.exitCode = exitCodes.done;
  if (isJson) printJson(grade);
  else display.showGrade(grade, (failed) => labCheckCommand(replayFlags(failed, flags), command));
  for (const warning of grade.warnings) printError(warning);
}

/** Returns the flags that repeat one stage of this check. */
function replayFlags(stage: LabStage, flags: LabCheckFlags): string[] {
  const { seed, strict, wholeMessages, timeout, save } = flags;
  return [
    ...['--stage', stage, '--seed', String(seed)],
    ...(strict ? ['--strict'] : []),
    ...(wholeMessages ? ['--whole-messages'] : []),
    ...(timeout ? ['--timeout', String(timeout)] : []),
    ...(save ? [] : ['--no-save']),
  ];
}
