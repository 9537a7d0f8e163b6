/**
 * npm's scripts `prepare` and `prepack`: they build the programs however the sources were installed.
 * docs/internals/design.md explains what each kind of install needs. Only errors are printed, because Yarn reads the
 * name of the tarball from the output of `npm pack`.
 */

import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, unlinkSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { npm } from './npm.mjs';

const { env } = process;
const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
/** npm sets this variable while it prepares a git URL. */
const isTemporaryClone = env._PACOTE_NO_PREPARE_ !== undefined;

/** The build tools are missing after `--omit=dev`, under NODE_ENV=production, and in a global install from git. */
function build({ isForUsers }) {
  const quietly = '--ignore-scripts --no-save --no-audit --no-fund';
  const hasTools = existsSync('node_modules/esbuild');
  if (!hasTools) npm(`install --include=dev --include=optional ${quietly}`);
  // In processes of their own, because Windows cannot delete the tools while they run.
  const steps = isForUsers
    ? [['tools/bundle.mjs', '--for-users'], ['tools/declarations.mjs']]
    : [['tools/bundle.mjs']];
  for (const step of steps) execFileSync(process.execPath, step, { stdio: 'inherit' });
  if (!hasTools && !isTemporaryClone) npm(`prune --omit=dev ${quietly}`);
}

/**
 * To prepare a git URL, npm runs `npm install` in a temporary clone. That command inherits `--global`, so it replaces
 * the package's global folder with a link to the clone, which npm deletes soon after. This puts a folder back.
 *
 * The dependencies are unpacked into that folder too. `bundleDependencies` in package.json makes npm wait with them
 * until this package is unpacked; otherwise some would be lost.
 */
function undoGlobalLink() {
  const prefix = env.npm_config_global_prefix;
  // Anywhere else, the link is the one that `npm link` was asked for.
  if (!isTemporaryClone || !prefix) return;
  // On Windows there is no folder `lib`.
  for (const modules of ['lib/node_modules', 'node_modules']) {
    const folder = join(prefix, modules, manifest.name);
    if (!existsSync(folder) || !lstatSync(folder).isSymbolicLink()) continue;
    if (realpathSync.native(folder) !== realpathSync.native('.')) continue;
    unlinkSync(folder);
    mkdirSync(folder);
  }
}

function prepare() {
  // npm 10 runs `prepare` for `npm pack --ignore-scripts` too.
  if (env.npm_config_ignore_scripts === 'true') return;
  undoGlobalLink();
  const isDependency = env.npm_package_resolved !== undefined;
  // `npm ci` and `npx` in a clone only run the programs. Any other install may be imported.
  const isOnlyRun =
    !isTemporaryClone &&
    (env.npm_command === 'exec' || (/^(ci|install)$/.test(env.npm_command) && !isDependency));
  // npm prepares a git URL twice, a clone again for each `npx` in it, and anything after `prepack`.
  const isRepeated = isDependency || env.npm_command === 'pack';
  const lastFile = isOnlyRun ? 'dist/app/library/index.cjs' : 'dist/app/library/index.d.cts';
  if (!isRepeated || !existsSync(lastFile)) build({ isForUsers: !isOnlyRun });
}

/** Earlier builds have left chunks that nothing loads. */
async function prepack() {
  await rm('dist/app', { recursive: true, force: true });
  build({ isForUsers: true });
}

await { prepare, prepack }[process.argv[2]]();
