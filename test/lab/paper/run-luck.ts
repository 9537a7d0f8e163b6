/**
 * Prints how often the liveness check gives up on a correct node, in the moments where luck matters most.
 *
 *     npm run tool -- lab:luck [--samples <count>] [<shortest timeout>-<longest timeout> ...]
 *
 * The number of elections that a moment needs falls off geometrically, so the last column extrapolates from its mean
 * to rates that are too low to count.
 */

import { parseArgs } from 'node:util';
import { unluckyElectionsMax } from '../../../src/lab/harness/judge/calm-limits.ts';
import { starterNode } from './starter-node.ts';
import { hardMoments, sampleElection, timeoutOf, timerDesigns } from './timers.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { samples: { type: 'string', default: '2000' } },
});
const seeds = Array.from({ length: Number(values.samples) }, (_, at) => at + 1);

function printRow(...cells: (string | number)[]): void {
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

printRow('Timeouts', 'Timer', 'Moment', 'Failed', 'Elections, mean', 'Most', 'Expected rate');
for (const range of positionals.length > 0 ? positionals : ['150-300', '300-400', '150-170']) {
  const [shortest = 0, longest = 0] = range.split('-').map(Number);
  const timeout = timeoutOf(`${shortest} + ${longest - shortest} * this.random`);
  for (const [design, edits] of Object.entries(timerDesigns)) {
    const NodeClass = await starterNode('luck', [timeout, ...edits]);
    for (const [name, moment] of Object.entries(hardMoments)) {
      const samples = seeds.map((seed) => sampleElection(NodeClass, moment, seed));
      const failed = samples.filter(({ hasFailed }) => hasFailed).length;
      const mean = samples.reduce((sum, { elections }) => sum + elections, 0) / seeds.length;
      const most = samples.reduce((max, { elections }) => Math.max(max, elections), 0);
      const rate = Math.exp(-unluckyElectionsMax / mean).toExponential(0);
      printRow(range, design, name, `${failed} of ${seeds.length}`, mean.toFixed(1), most, rate);
      if (failed > 0) process.exitCode = 1;
    }
  }
}
