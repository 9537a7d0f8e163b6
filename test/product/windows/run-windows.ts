/**
 * `npm run tool -- windows`: runs user-checks.mjs against the packed package with a Windows build of Node. On Linux
 * that runs under Wine. With `--native`, and on Windows, the same checks run with this Node.
 */

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { isWindows } from '../../../src/node/platform/system.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { pack, unpack } from '../package/packed.ts';
import { root } from '../style/source-files.ts';
import { runNode, runWithCleanups } from './machine.ts';
import { startWine } from './wine.ts';

const checksMsMax = 15 * 60_000;
const portsOfChecks = 60;
/** Users' paths have spaces and accents. */
const projectName = 'Raft für alle';

await runWithCleanups(async (cleanups, signal) => {
  const isNative = isWindows || process.argv.includes('--native');
  // Use /tmp, because a Unix socket path has at most 103 bytes. The path of a control socket is 82 bytes longer than
  // this parent folder, and the TMPDIR of macOS alone is 48 bytes long.
  const parent = isNative && !isWindows ? '/tmp' : tmpdir();
  const folder = temporaryFolder(cleanups, 'windows', parent);
  const machine = isNative
    ? { drive: folder, node: [process.execPath] as const, env: process.env }
    : await startWine(cleanups, folder);
  const project = join(machine.drive, projectName);
  await install(await pack(folder), project);
  const env = { FIRST_PORT: String(await reservePorts(portsOfChecks)) };
  const words = ['--test-reporter=spec', 'user-checks.mjs'];
  return runNode(cleanups, machine, words, { cwd: project, env, timeout: checksMsMax, signal });
});

/**
 * Copies the packages from this clone, so no registry is needed. LevelDB's package includes the
 * binaries for all systems.
 */
async function install(tarball: string, project: string): Promise<void> {
  const modules = join(project, 'node_modules');
  mkdirSync(modules, { recursive: true });
  await unpack(tarball, join(modules, 'leto-cluster'));
  for (const path of packagesAtRunTime()) {
    await cp(path, join(project, relative(root, path)), { recursive: true });
  }
  for (const file of ['user-checks.mjs', 'programs.mjs'])
    await cp(join(root, 'test/product/windows', file), join(project, file));
}

/** Returns the folders of the dependencies, of ioredis, and of their transitive dependencies. */
function packagesAtRunTime(): Set<string> {
  const folders = new Set([root]);
  for (const folder of folders) {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const peers = folder === root ? manifest.peerDependencies : {};
    for (const name of Object.keys({ ...manifest.dependencies, ...peers }))
      folders.add(folderOfPackage(name, folder));
  }
  folders.delete(root);
  return folders;
}

function folderOfPackage(name: string, user: string): string {
  const places = createRequire(join(user, 'package.json')).resolve.paths(`${name}/`) ?? [];
  const found = places.map((place) => join(place, name)).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`${name} is not installed; run npm ci`);
  return found;
}
