/** Defines the options of the `bench` subcommand, which bench.ts implements. */

import { type Command, Option } from 'commander';
import { nodesMax, transportKinds } from '../../../../core/control/index.js';
import { readAddress, readSeconds, readWhole } from '../option-values.js';
import { globalOptionsOf } from '../verbs/verb.js';
import { type BenchFlags, bench } from './bench.js';

const secondsMin = 0.1;
const secondsMax = 60;
/** The smallest cluster that keeps working when the benchmark kills its leader. */
const nodesMin = 3;
const roundsMax = 99;

export function defineBench(verb: Command): void {
  verb
    .option(
      '--seconds <count>',
      'how long each of the 16 loads lasts in a round',
      readSeconds(secondsMin, secondsMax),
      1,
    )
    .option(
      '--rounds <count>',
      'how many times each load is measured; the median is reported',
      readWhole(1, roundsMax),
      3,
    )
    .option(
      '--against <host:port>',
      'a Redis server to compare with, under the same load; its keys bench:* are overwritten',
      readAddress,
    )
    .option(
      '--save <file>',
      'append the figures to this file, and compare with the last ones in it',
    )
    .option('-n, --nodes <count>', 'number of nodes, 3 to 9', readWhole(nodesMin, nodesMax), 3)
    .addOption(
      new Option('--transport <kind>', 'transport between nodes')
        .choices(transportKinds)
        .default('message-port'),
    )
    .action(async (flags: BenchFlags) => {
      process.exitCode = await bench(flags, globalOptionsOf(verb));
    });
}
