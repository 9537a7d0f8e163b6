/**
 * Detects options that were typed after `npm start` but never arrived. Without `--`, which PowerShell may remove, npm
 * takes them as its own settings: `--web` becomes the variable `npm_config_web`, and of `-n 5` only `5` is passed on.
 */

import type { Command } from 'commander';
import { badOption } from '../../../core/base/index.ts';

const advice =
  'put your options after "node bin/leto-cluster.js up" instead, which works in every shell';

/**
 * Flags that both we and npm accept. Finding one in npm's settings only causes a warning, because the setting may come
 * from an .npmrc file rather than from the command line.
 */
const sharedWithNpm = [
  { flag: '-d', setting: 'loglevel', value: 'info' },
  { flag: '--json', setting: 'json', value: 'true' },
  { flag: '--no-color', setting: 'color', value: '' },
];

/**
 * Returns a warning if npm may have swallowed an option, otherwise null. `args` starts with the subcommand.
 * @throws {LetoError} if npm certainly swallowed an option
 */
export function checkNpmStart(
  program: Command,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): string | null {
  // Check only this package's `npm start`: other projects' scripts may set npm_config_* variables on purpose.
  if (env.npm_lifecycle_event !== 'start' || env.npm_package_name !== program.name()) return null;
  const [verb, first = '-'] = args;
  const options = program.commands.find((command) => command.name() === verb)?.options ?? [];
  const settings = Object.keys(env).flatMap((name) => /^npm_config_(.+)/.exec(name)?.[1] ?? []);
  const lost = options
    .filter(({ long, short }) => {
      if (sharedWithNpm.some(({ flag }) => flag === long)) return false;
      const name = long?.replace(/^--(no-)?/, '').replaceAll('-', '_');
      // Strip trailing digits to match short flags: npm turns `-n5` into the variable `npm_config_n5`.
      return settings.some((it) => it === name || `-${it.replace(/\d+$/, '')}` === short);
    })
    .map(({ long }) => long);
  if (lost.length > 0 || !first.startsWith('-'))
    throw badOption(`npm did not pass on ${lost.join(', ') || 'an option'}; ${advice}`);
  const doubtful = sharedWithNpm
    .filter(({ setting, value }) => env[`npm_config_${setting}`] === value)
    .map(({ flag }) => flag);
  if (doubtful.length === 0) return null;
  return `if you typed ${doubtful.join(' or ')}, npm did not pass it on; ${advice}`;
}
