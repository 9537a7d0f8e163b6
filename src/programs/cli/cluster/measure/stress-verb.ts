/** Defines the options of the `stress` subcommand, which stress.ts implements. */

import { type Command, Option } from 'commander';
import { transportKinds } from '../../../../core/control/index.js';
import { readWhole } from '../option-values.js';
import { globalOptionsOf } from '../verbs/verb.js';
import { type StressFlags, stress } from './stress.js';

const entriesMax = 1_000_000;
const clientsMax = 1000;
const batchMax = 10_000;
/** At least 3 nodes, to survive losing one. At most 8, to leave room for a replacement within the limit of 9. */
const nodesMin = 3;
const nodesMax = 8;

export function defineStress(verb: Command): void {
  verb
    .option('--entries <count>', 'number of entries to insert', readWhole(1, entriesMax), 100_000)
    .option(
      '--clients <count>',
      'number of clients, each with one batch at a time',
      readWhole(1, clientsMax),
      16,
    )
    .option('--batch <count>', 'entries per pipeline', readWhole(1, batchMax), 128)
    .option('-n, --nodes <count>', 'number of nodes, 3 to 8', readWhole(nodesMin, nodesMax), 3)
    .addOption(
      new Option('--transport <kind>', 'transport between nodes')
        .choices(transportKinds)
        .default('message-port'),
    )
    .option('--data-dir <folder>', 'an empty folder, kept at the end (default: a temporary folder)')
    .action(async (flags: StressFlags) => {
      process.exitCode = await stress(flags, globalOptionsOf(verb));
    });
}
