/** The subcommand `up`. up.ts runs a cluster in this process, and up-detached.ts starts one in the background. */

import type { Command } from 'commander';
import { planCluster } from '../../../../core/control/index.ts';
import { printError } from '../../shell/output.ts';
import { globalOptionsOf } from '../verbs/verb.ts';
import { up } from './up.ts';
import { isInBackground, upDetached } from './up-detached.ts';
import { addUpOptions, readClusterOptions, type UpFlags } from './up-options.ts';

export function defineUp(verb: Command, argv: readonly string[]): void {
  addUpOptions(verb).action(async (flags: UpFlags) => {
    const globals = globalOptionsOf(verb);
    const { options, warnings } = readClusterOptions(flags, globals.name);
    // Refuse bad options before anything is started.
    planCluster(options);
    for (const warning of warnings) printError(warning);
    if (flags.detach && !isInBackground()) process.exitCode = await upDetached(argv, globals);
    else await up(options, flags, globals);
  });
}
