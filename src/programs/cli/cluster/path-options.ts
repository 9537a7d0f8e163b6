/** Expands `~` in every option and argument of a subcommand that names a file or a folder. */

import type { Command } from 'commander';
import { userPath } from '../../../node/platform/index.ts';

/** Placeholder names, as in `--out <page>`, that mark an option or argument as a possible path. */
const pathNames = ['file', 'folder', 'dir', 'page', 'lesson'];

export function expandPaths({ options, registeredArguments }: Command): void {
  for (const option of options)
    if (pathNames.some((name) => option.flags.endsWith(`<${name}>`))) option.argParser(userPath);
  for (const argument of registeredArguments)
    if (pathNames.includes(argument.name())) argument.argParser(userPath);
}
