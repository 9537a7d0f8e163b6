/**
 * Runs the monkey on the page: `npm run tool -- monkey:page --minutes 5 --seed 1`. The exit code is 1 when the browser
 * complained, or the page showed something else than the cluster's status.
 */

import { parseArgs } from 'node:util';
import { runPageMonkey } from './page-monkey.js';

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '5' },
    seed: { type: 'string', default: '1' },
  },
});

const complaints = await runPageMonkey({
  minutes: Number(values.minutes),
  seed: Number(values.seed),
  onRest: (minute, actions) =>
    process.stdout.write(`minute ${minute}: ${actions} clicks and keys\n`),
});
process.stdout.write(`${complaints.length} complaints of the browser\n${complaints.join('\n')}\n`);
process.exitCode = complaints.length === 0 ? 0 : 1;
