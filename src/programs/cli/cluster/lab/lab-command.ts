/** The `lab` command and its subcommands. */

import type { Command } from 'commander';
import { expandPaths } from '../path-options.ts';
import { addGlobalOptions } from '../verbs/verb.ts';
import { defineLabBreak } from './break-verb.ts';
import { defineLabCheck } from './check-verb.ts';
import { defineLabInit } from './init-verb.ts';
import { defineLabUp } from './up-verb.ts';

/**
 * The subcommands of `lab`, in help order. Each function adds a description, arguments, options and an action. The
 * first paragraph of the description becomes the summary. The usage examples are in src/core/control.
 */
const labVerbs: Record<string, (verb: Command, argv: readonly string[]) => void> = {
  break: defineLabBreak,
  init: defineLabInit,
  check: defineLabCheck,
  up: defineLabUp,
};

export function defineLab(lab: Command, argv: readonly string[]): void {
  lab.usage('<subcommand>').helpCommand(false);
  for (const [name, define] of Object.entries(labVerbs)) {
    const verb = lab.command(name);
    define(verb, argv);
    verb.summary(verb.description().split('\n')[0] ?? '');
    expandPaths(verb);
    addGlobalOptions(verb);
  }
}
