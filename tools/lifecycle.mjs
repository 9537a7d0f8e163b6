/**
 * npm's scripts `prepare`, `prepack` and `postpack`: they build the programs however the sources were installed.
 * docs/internals/design.md explains what each kind of install needs. Only errors are printed, because Yarn reads the
 * name of the tarball from the output of `npm pack`.
 */

import { execSync } from 'node:child_process';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

const { env } = process;
const manifestText = readFileSync('package.json', 'utf8');
const manifest = JSON.parse(manifestText);
/** npm sets this variable while it prepares a git URL. */
const isTemporaryClone = env._PACOTE_NO_PREPARE_ !== undefined;
/** Holds package.json while a tarball is packed. */
const savedManifest = 'dist/package.json.saved';

/** Runs npm in this folder, whatever settings the npm that runs this script has passed on. */
function npm(command) {
  const here = '--global=false --location=project --dry-run=false --package-lock-only=false';
  try {
    execSync(`npm ${command} ${here} --loglevel=error`, { stdio: 'pipe' });
  } catch ({ stdout, stderr }) {
    process.stderr.write(`"npm ${command}" failed:\n${stdout}${stderr}`);
    process.exit(1);
  }
}

/** The build tools are missing after `--omit=dev`, under NODE_ENV=production, and in a global install from git. */
function build() {
  const quietly = '--ignore-scripts --no-save --no-audit --no-fund';
  const hasTools = existsSync('node_modules/esbuild');
  if (!hasTools) npm(`install --include=dev --include=optional ${quietly}`);
  npm('run build');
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
  // npm prepares a git URL twice, and a clone again for each `npx` in it.
  const isDependency = env.npm_package_resolved !== undefined;
  if (!isDependency || !existsSync('dist/app/library/index.d.cts')) build();
}

/** A tarball is built already, and npm would warn its users about a `prepare` script. */
function prepack() {
  rmSync('dist/app', { recursive: true, force: true });
  build();
  // A run that was interrupted has saved the complete file already.
  if (!manifest.scripts.prepare) return;
  writeFileSync(savedManifest, manifestText);
  delete manifest.scripts.prepare;
  delete manifest.bundleDependencies;
  writeFileSync('package.json', `${JSON.stringify(manifest, null, 2)}\n`);
}

function postpack() {
  if (existsSync(savedManifest)) renameSync(savedManifest, 'package.json');
}

({ prepare, prepack, postpack })[process.argv[2]]();
