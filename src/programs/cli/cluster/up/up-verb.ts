/** The subcommand `up`. up.ts runs a cluster in this process, and up-detached.ts starts one in the background. */

import type { Command } from 'commander';
import { globalOptionsOf } from '../verbs/verb.js';
import { up } from './up.js';
import { isInBackground, upDetached } from './up-detached.js';
import { addUpOptions, type UpFlags } from './up-options.js';

export function defineUp(verb: Command, argv: readonly string[]): void {
  addUpOptions(verb).action(async (flags: UpFlags) => {
    const globals = globalOptionsOf(verb);
    if (flags.detach && !isInBackground())
      process.exitCode = await upDetached(argv, flags, globals);
    else await up(flags, globals);
  });
}
