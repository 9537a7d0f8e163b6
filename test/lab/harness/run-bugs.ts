/**
 * Prints how many inputs the grader needs to catch each planted bug, and how many steps the
 * resulting trace has. Each figure is the worst of ten seeds.
 *
 *     npm run tool -- lab:bugs [--seed <first>] [--seeds <count>] [--processes] [--set first|second|third] [<part of a name>]
 *
 * `--processes` also times a full check in child processes, using the slowest seed.
 * `--correct` runs the correct variants instead of the bugs.
 * `--set` runs one of the sets in test/lab/independent instead, through all of its stages.
 */

import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { gradeProgram } from '../../../src/lab/grader/index.ts';
import { type LabStage, labStages } from '../../../src/lab/harness/index.ts';
import { independentNodes, stagesOfSet } from '../independent/sets.ts';
import { correctVariants } from './correct-variants.ts';
import { type AnyNodeClass, caught } from './counted-nodes.ts';
import { plantedBugs } from './planted-bugs.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    seeds: { type: 'string', default: '10' },
    processes: { type: 'boolean', default: false },
    set: { type: 'string' },
    correct: { type: 'boolean', default: false },
  },
});
if (values.set && values.processes) throw new Error('--processes runs only the planted bugs');
const seeds = Array.from({ length: Number(values.seeds) }, (_, at) => Number(values.seed) + at);
const server = fileURLToPath(new URL('run-planted-node.ts', import.meta.url));

function printRow(cells: readonly (string | number)[]): void {
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

async function secondsInProcesses(name: string, seed: number): Promise<string> {
  const startMs = performance.now();
  const { passed } = await gradeProgram({ command: [process.execPath, server, name], seed });
  return passed ? 'missed' : ((performance.now() - startMs) / 1000).toFixed(1);
}

async function printBug(name: string, NodeClass: AnyNodeClass, stage: LabStage): Promise<void> {
  const catches = seeds.flatMap((seed) => {
    for (const tried of values.set ? stagesOfSet(values.set) : [stage]) {
      const result = caught(NodeClass, tried, seed);
      if (result)
        return { ...result, seed, tried, inputs: result.searchInputs + result.explainInputs };
    }
    return [];
  });
  if (catches.length < seeds.length) process.exitCode = 1;
  const [slowest] = catches.sort((a, b) => b.inputs - a.inputs);
  printRow([
    name,
    slowest?.tried ?? stage,
    `${catches.length} of ${seeds.length}`,
    Math.max(0, ...catches.map(({ searchInputs }) => searchInputs)),
    Math.max(0, ...catches.map(({ explainInputs }) => explainInputs)),
    Math.max(0, ...catches.map(({ failure }) => failure.trace.steps.length)),
    [...new Set(catches.map(({ failure }) => failure.harm.guarantee))].join(', '),
    ...(values.processes && slowest ? [await secondsInProcesses(name, slowest.seed)] : []),
  ]);
}

function printVariant(name: string, NodeClass: AnyNodeClass, last: LabStage): void {
  const stages = labStages.slice(0, labStages.indexOf(last) + 1);
  const failingSeeds = seeds.filter((seed) =>
    stages.some((stage) => caught(NodeClass, stage, seed)),
  );
  if (failingSeeds.length > 0) process.exitCode = 1;
  printRow([name, last, failingSeeds.join(', ') || 'none']);
}

const bugHeads = ['Bug', 'Stage', 'Caught', 'Inputs to catch', 'Inputs to shrink', 'Steps', 'Harm'];
const heads = values.correct
  ? ['Correct node', 'Up to stage', 'Seeds that accuse it']
  : [...bugHeads, ...(values.processes ? ['Seconds'] : [])];
printRow(heads);
printRow(heads.map(() => '---'));
const independent =
  values.set && (await independentNodes(values.set, values.correct ? 'correct' : 'harmful'));
for (const stage of values.set ? stagesOfSet(values.set).slice(-1) : labStages) {
  const nodes = Object.entries(
    independent || (values.correct ? correctVariants : plantedBugs)[stage],
  );
  for (const [name, NodeClass] of nodes.filter(([name]) => name.includes(positionals[0] ?? ''))) {
    await (values.correct ? printVariant : printBug)(name, NodeClass, stage);
  }
}
