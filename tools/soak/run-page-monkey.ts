/**
 * Runs the random-click test of the page: `npm run tool -- monkey:page --minutes 5 --seed 1`. The
 * exit code is 1 if the browser logged anything, or if the page did not match the cluster's status.
 */

import { parseArgs } from 'node:util';
import { runPageMonkey } from './page-monkey.ts';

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
