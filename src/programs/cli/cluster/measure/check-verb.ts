/** Defines the options of the `check` subcommand, which check.ts implements. */

import { type Command, InvalidArgumentError } from 'commander';
import { badOption } from '../../../../core/base/index.js';
import { defaultFaults, type FaultName, faultNames } from '../../../check/index.js';
import { readSeconds, readWhole } from '../option-values.js';
import { engineOption, readsOption, transportOption } from '../up/up-options.js';
import { globalOptionsOf } from '../verbs/verb.js';
import { type CheckFlags, check, seedMax } from './check.js';

export function defineCheck(verb: Command): void {
  verb
    .option(
      '--seconds <count>',
      'how long the load lasts',
      readSeconds(1, 3600, { isWhole: true }),
      30,
    )
    .option(
      '--clients <count>',
      'number of clients, each with one operation at a time',
      readWhole(1, 100),
      8,
    )
    .option('--keys <count>', 'number of keys in use at a time', readWhole(1, 100), 5)
    .option(
      '--faults <list>',
      `a comma-separated list of ${faultNames.join(', ')}; or none`,
      readFaults,
      defaultFaults,
    )
    .option(
      '--seed <number>',
      'seed of the load and the faults (default: random)',
      readWhole(0, seedMax),
    )
    .option('--history <file>', 'write one JSON object per operation to this file')
    .option('--probe', 'read each acknowledged write back immediately through another node')
    .option('--attach', 'check the running cluster of --name instead of starting one')
    .addOption(engineOption())
    .option('-n, --nodes <count>', 'number of nodes, 1 to 9 (default: 3)', readWhole(1, 9))
    .addOption(transportOption())
    .addOption(readsOption())
    .action(async (flags: CheckFlags) => {
      checkAttachFlags(flags);
      process.exitCode = await check(flags, globalOptionsOf(verb));
    });
}

function readFaults(text: string): readonly FaultName[] {
  if (text === 'none') return [];
  return text.split(',').map((name) => {
    const known = faultNames.find((fault) => fault === name);
    if (known !== undefined) return known;
    throw new InvalidArgumentError(`It must be none, or some of ${faultNames.join(',')}.`);
  });
}

/** @throws {LetoError} LETO_BAD_OPTION when --attach comes with options of a new cluster */
function checkAttachFlags({ attach, engine, nodes, transport, reads }: CheckFlags): void {
  if (!attach) return;
  const given = Object.entries({ engine, nodes, transport, reads }).find(
    ([, value]) => value !== undefined,
  );
  if (!given) return;
  throw badOption(`--${given[0]} does not go with --attach; leave one of them out`);
}
