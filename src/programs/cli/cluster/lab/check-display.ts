/** The human-readable output of `lab check`: progress on stderr, and results on stdout. */

import { resolve } from 'node:path';
import { unreachable, withVisibleControls } from '../../../../core/base/index.ts';
import {
  adviceOnSnapshots,
  type GradingNews,
  hasOldStarter,
  type LabGrade,
  type LabProgress,
  starterUpgradeCommand,
} from '../../../../lab/grader/index.ts';
import {
  isAdvice,
  type LabStage,
  labStages,
  reachLine,
  scriptedTrialsOf,
  stageDescriptions,
} from '../../../../lab/harness/index.ts';
import { wrapIndented } from '../../../../screens/picture/index.ts';
import { print } from '../../shell/output.ts';
import { ProgressBar } from '../measure/progress-bar.ts';
import { asOwnCommand } from '../own-command.ts';

const stageWidth = Math.max(...labStages.map(({ length }) => length));
const columnsMin = 40;
const columnsMax = 120;
const warningsShownMax = 3;
const replayOutcomes = {
  fixed: 'no longer happens',
  failing: 'has steps that still fail',
  undecided: 'has steps that no longer apply, and is kept until its stage passes',
};

export class CheckDisplay {
  readonly #bar = new ProgressBar(process.stderr);
  readonly #isJson: boolean;
  #command: readonly string[] = [];

  /** If `isJson` is set, no status lines are printed to stdout, which is reserved for the JSON result. */
  constructor(isJson: boolean) {
    this.#isJson = isJson;
  }

  begin(command: readonly string[], seed: number): void {
    this.#command = command;
    this.#say(`Checking ${withVisibleControls(command.join(' '))}, with seed ${seed}.`);
    this.#showStep('waiting for the program to answer Init');
  }

  showProgress({ stage, done, total }: LabProgress): void {
    if (!process.stderr.isTTY && this.#isJson) return;
    // The scripted trials are most of the trials, but take almost none of the time.
    const quick = scriptedTrialsOf(stage).length;
    this.#bar.show({
      step: stage.padEnd(stageWidth),
      done: Math.max(0, done - quick),
      total: total - quick,
    });
  }

  endProgress(): void {
    this.#bar.end();
  }

  showNews(news: GradingNews): void {
    switch (news.type) {
      case 'replayed':
        this.#say(`The failure in ${news.file} ${replayOutcomes[news.saved ?? 'undecided']}.`);
        return;
      case 'shrinking':
        this.#showStep(`${news.stage}: found a failure, making it short`);
        return;
      case 'passed':
        this.#say(`${news.stage.padEnd(stageWidth)}  passed: ${stageDescriptions[news.stage]}`);
        this.#say(
          fitted(' '.repeat(stageWidth + 2) + reachLine(news.stage, news.reached)).join('\n'),
        );
        return;
      default:
        unreachable(news);
    }
  }

  /** `replayCommand` returns the shell command that repeats the check of one stage. */
  showGrade(
    { stages, failure, file, departures, wholeMessages }: LabGrade,
    replayCommand: (stage: LabStage) => string,
  ): void {
    if (wholeMessages) print('With --whole-messages, the lab cut no message short.');
    const warnings = departures.filter(({ rule }) => rule !== failure?.cause?.rule);
    const shown = warnings
      .slice(0, warningsShownMax)
      .map(({ lines }) => lines.flatMap(fitted).join('\n'));
    if (warnings.length > shown.length)
      shown.push(`--json lists all ${departures.length} warnings.`);
    const onStrict = warnings.every(({ rule }) => isAdvice(rule)) ? '' : ' --strict fails on it.';
    if (shown.length > 0 && !failure)
      shown.push(`A warning did no harm in these runs, but may in others.${onStrict}`);
    if (shown.length > 0) print(`\n${shown.join('\n\n')}\n`);
    const failed = stages.find(({ status }) => status === 'failed');
    if (!failed || !failure) {
      showNextStage(
        stages.map(({ stage }) => stage),
        this.#command,
      );
      return;
    }
    print(`${failed.stage.padEnd(stageWidth)}  FAILED\n`);
    print(failure.lines.flatMap(fitted).join('\n'));
    if (file) print(`\nTo watch it, open this file in a browser:\n  ${resolve(file)}`);
    print(`\nTo replay it, or to test your fix, run:\n  ${replayCommand(failed.stage)}`);
  }

  #showStep(step: string): void {
    if (process.stderr.isTTY) this.#bar.show({ step, done: 0, total: 0 });
  }

  #say(line: string): void {
    if (this.#isJson) return;
    this.#bar.end();
    print(line);
  }
}

function showNextStage(passed: readonly LabStage[], command: readonly string[]): void {
  const next = labStages[Math.max(...passed.map((stage) => labStages.indexOf(stage))) + 1];
  if (passed.length > 1) print('All stages passed.');
  if (next) print(`${passed.length > 1 ? 'To go further' : 'Next'}: --stage ${next}`);
  if (next !== 'retries' || (passed.length === 1 && !hasOldStarter({ command }))) return;
  const reason =
    'The stages retries and snapshots were not checked, because your node does not support snapshots.';
  print([reason, ...adviceOnSnapshots({ command })].flatMap(fitted).join('\n'));
}

/** Wraps a line to the terminal with a hanging indent. Piped output, commands and a node's stderr are not wrapped. */
function fitted(line: string): string[] {
  if (line === starterUpgradeCommand) return [`  ${asOwnCommand(line)}`];
  const { isTTY, columns } = process.stdout;
  if (!isTTY || /^ +n\d \| /.test(line)) return [line];
  const head = /^[ >]*(\d+\. )?/.exec(line)?.[0] ?? '';
  const width = Math.min(Math.max(columns, columnsMin), columnsMax);
  const indent = ' '.repeat(head.length || 2);
  const [first = '', ...rest] = wrapIndented(line.slice(head.length), indent, width);
  return [head + first.slice(indent.length), ...rest];
}
