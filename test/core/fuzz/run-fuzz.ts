/**
 * Runs the fuzzer: `npm run tool -- fuzz --minutes 20 --seed 1`. `--target` chooses one generator of cases, and
 * `--cases` ends the run after that many seeds. The exit code is 1 if a command threw, hung, or used far more CPU time
 * than the cost that the state machine charged for it.
 */

import { inspect, parseArgs } from 'node:util';
import { runInNewContext } from 'node:vm';
import { commandTarget, quickCommandTarget } from './command-target.ts';
import {
  type Cost,
  calibrate,
  latestRuleSet,
  ratioOf,
  remeasure,
  repeatCommand,
  runCase,
} from './fuzz-runner.ts';
import { describeWords, type FuzzTarget } from './fuzz-target.ts';
import { luaTarget } from './lua-target.ts';

const allTargets: readonly FuzzTarget[] = [luaTarget, commandTarget, quickCommandTarget];

/**
 * A command is reported as too slow if it takes more than this many times as long as an ordinary script that is charged
 * the same number of steps.
 */
const ratioMax = 10;
/**
 * If a command takes more than this many times as long as expected, its case is measured again, up to `repeatsMax`
 * times, to rule out noise.
 */
const suspectRatio = 4;
const repeatsMax = 3;
const shownWorstMax = 5;
/** A case that runs longer than this counts as hung. */
const caseMsMax = 120_000;
/**
 * A case also runs under the older versions of the command rules only if none of its commands took longer than this
 * under the latest. Released versions cannot change, so slowness under them could not be fixed.
 */
const earlierRulesUsMax = 50_000;

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '1' },
    seed: { type: 'string', default: '1' },
    cases: { type: 'string', default: 'Infinity' },
    target: { type: 'string' },
  },
});

const targets = allTargets.filter(({ name }) => name === (values.target ?? name));
const [minutes, firstSeed, seedsMax] = [+values.minutes, +values.seed, +values.cases];
if (targets.length === 0 || !(minutes > 0 && Number.isSafeInteger(firstSeed) && seedsMax > 0)) {
  const names = allTargets.map(({ name }) => name).join('|');
  print(`usage: npm run tool -- fuzz [--minutes N] [--seed S] [--cases N] [--target ${names}]`);
  process.exit(2);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

let stepUs = calibrate();
let findingCount = 0;
let worst: { readonly ratio: number; readonly line: string }[] = [];

function worstOf(costs: readonly Cost[]): Cost | undefined {
  return [...costs].sort((a, b) => ratioOf(b, stepUs) - ratioOf(a, stepUs))[0];
}

function checkCase(target: FuzzTarget, seed: number): void {
  const commands = target.draw(seed);
  const stepsMax = target.scriptStepsMax?.(seed);
  let costs = runCase(commands, latestRuleSet, stepsMax);
  if (costs.every(({ cpuUs }) => cpuUs <= earlierRulesUsMax))
    for (let ruleSet = 1; ruleSet < latestRuleSet; ruleSet += 1)
      runCase(commands, ruleSet, stepsMax);
  const isAbove = (ratio: number) => costs.some((cost) => ratioOf(cost, stepUs) > ratio);
  for (let repeat = 0; repeat < repeatsMax && isAbove(suspectRatio); repeat += 1)
    costs = remeasure(costs, stepsMax);
  // Measure the speed of an ordinary script again before reporting, because the computer may have become slower since
  // the last measurement.
  if (isAbove(ratioMax)) stepUs = calibrate();
  const cost = worstOf(costs);
  if (!cost) return;
  const ratio = ratioOf(cost, stepUs);
  const figures = `${ratio.toFixed(1)} times: ${Math.round(cost.cpuUs / 1000)} ms for ${cost.steps} steps`;
  const line = `${figures}; ${repeatCommand(target, seed)}`;
  worst = [...worst, { ratio, line }].sort((a, b) => b.ratio - a.ratio).slice(0, shownWorstMax);
  if (ratio > ratioMax) report(`too slow, ${line}\n  ${describeWords(cost.words)}`);
}

function report(finding: string): void {
  findingCount += 1;
  print(`FOUND ${finding}`);
}

// Each target gets the same share of the time.
const tallies = targets.map((target) => ({ target, cases: 0, spentMs: 0 }));
for (const endMs = performance.now() + minutes * 60_000; performance.now() < endMs;) {
  const [tally] = tallies
    .filter(({ cases }) => cases < seedsMax)
    .sort((a, b) => a.spentMs - b.spentMs);
  if (!tally) break;
  const [seed, startMs] = [firstSeed + tally.cases, performance.now()];
  try {
    runInNewContext('run()', { run: () => checkCase(tally.target, seed) }, { timeout: caseMsMax });
  } catch (error) {
    report(`an exception; ${repeatCommand(tally.target, seed)}\n${inspect(error)}`);
  }
  tally.cases += 1;
  tally.spentMs += performance.now() - startMs;
}

for (const { target, cases } of tallies)
  print(`${target.name}: ${cases} cases from seed ${firstSeed} on`);
print(
  `An ordinary step takes ${Math.round(stepUs * 1000)} ns. The worst, of at most ${ratioMax} times that:`,
);
for (const { line } of worst) print(`  ${line}`);
print(`${findingCount} findings`);
process.exitCode = findingCount === 0 ? 0 : 1;
