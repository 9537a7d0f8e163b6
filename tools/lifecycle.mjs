/**
 * Implements npm's `prepare` and `prepack` scripts, which build the programs for every kind of
 * install. Only errors are printed, because Yarn reads the name of the tarball from the output of `npm pack`.
 *
 * The repository holds no built files, and `prepare` is the only script that npm runs for every kind of install from
 * git. A whole class may run `npm ci` on one network at the same time. So `npm ci` installs only what the programs and
 * the quick tests need, and builds no type declarations.
 *
 * `bundleDependencies` names the package itself. Naming a real dependency would not work, because npm would then fail
 * to install that dependency if the path of npm's cache contains a symbolic link.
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

/**
 * Builds the package, first installing the build tools if necessary. They are missing after
 * `--omit=dev`, under NODE_ENV=production, and in a global install from git.
 */
function build({ isForUsers }) {
  const quietly = '--ignore-scripts --no-save --no-audit --no-fund';
  const hasTools = existsSync('node_modules/esbuild');
  if (!hasTools) npm(`install --include=dev --include=optional ${quietly}`);
  // Run each step in a separate process, because Windows cannot delete the build tools while they
  // are loaded.
  const steps = isForUsers
    ? [['tools/bundle.mjs', '--for-users'], ['tools/declarations.mjs']]
    : [['tools/bundle.mjs']];
  for (const step of steps) execFileSync(process.execPath, step, { stdio: 'inherit' });
  if (!hasTools && !isTemporaryClone) npm(`prune --omit=dev ${quietly}`);
}

/**
 * To prepare a git URL, npm runs `npm install` in a temporary clone. That command inherits
 * `--global`, so it replaces the package's global folder with a link to the clone, which npm
 * deletes soon after. This puts a folder back.
 *
 * The dependencies are unpacked into that folder too. `bundleDependencies` in package.json makes
 * npm delay them until this package is unpacked; otherwise some would be lost.
 */
function undoGlobalLink() {
  const prefix = env.npm_config_global_prefix;
  // Outside a temporary clone, the link was created on purpose by `npm link`.
  if (!isTemporaryClone || !prefix) return;
  // Try both layouts, because Windows has no `lib` folder.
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
  // After `npm ci`, `npm install` or `npx` in a clone, the programs are run but never imported, so type declarations
  // can be skipped. After any other install, the package may also be imported and needs them.
  const isOnlyRun =
    !isTemporaryClone &&
    (env.npm_command === 'exec' || (/^(ci|install)$/.test(env.npm_command) && !isDependency));
  // Avoid building twice. npm runs `prepare` twice for a git URL, again for each `npx` in a clone,
  // and again after `prepack`.
  const isRepeated = isDependency || env.npm_command === 'pack';
  const lastFile = isOnlyRun ? 'dist/app/library/index.cjs' : 'dist/app/library/index.d.cts';
  if (!isRepeated || !existsSync(lastFile)) build({ isForUsers: !isOnlyRun });
}

/** Builds from scratch, because earlier builds may have left unused chunks. */
async function prepack() {
  await rm('dist/app', { recursive: true, force: true });
  build({ isForUsers: true });
}

await { prepare, prepack }[process.argv[2]]();
