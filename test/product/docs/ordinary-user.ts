/**
 * An account like a student's: it is not root, its home folder has a space in its name, and it cannot write to npm's
 * global folder. If the tests run as root, its commands run under another user id. Otherwise they keep the current one.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, realpathSync } from 'node:fs';
import { chmod, cp, mkdir, readdir, symlink } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { atEnd, type CleanupScope, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { execute, executeLine } from '../package/packed.ts';

/** This is not the id of nobody, as whom the tests of the autograder run programs at the same time. */
const unusedId = 54321;
const account = process.getuid?.() === 0 ? { uid: unusedId, gid: unusedId } : null;

/** The variables that the user inherits, because npm may need them to reach the registry. */
const networkVariable = /^(https?_proxy|no_proxy|NODE_EXTRA_CA_CERTS)$/i;

export class OrdinaryUser {
  readonly home: string;
  readonly #scope: CleanupScope;
  readonly #folder: string;
  readonly #env: NodeJS.ProcessEnv;

  private constructor(scope: CleanupScope) {
    this.#scope = scope;
    // The names are short, because the path of a cluster's socket is limited.
    this.#folder = temporaryFolder(scope, 'u');
    this.home = join(this.#folder, 'a b');
    // Leave out the folders that `npm test` adds, and any that would let the user find an installed leto-cluster.
    const path = (process.env.PATH ?? '')
      .split(delimiter)
      .filter((entry) => !entry.includes('node_modules'))
      .filter((entry) => !existsSync(join(entry, 'leto-cluster')));
    this.#env = {
      ...Object.fromEntries(Object.entries(process.env).filter(([it]) => networkVariable.test(it))),
      PATH: [join(this.#folder, 'bin'), ...path].join(delimiter),
      HOME: this.home,
      TMPDIR: join(this.home, 'tmp'),
      NO_COLOR: '1',
      npm_config_prefix: join(this.#folder, 'global'),
    };
  }

  static async create(scope: CleanupScope): Promise<OrdinaryUser> {
    const user = new OrdinaryUser(scope);
    await chmod(user.#folder, 0o755);
    await mkdir(join(user.home, 'tmp'), { recursive: true });
    await user.own(user.home);
    await user.#addGlobalFolder();
    await user.#addNode();
    user.#env.npm_config_registry = (await executeLine('npm config get registry')).stdout.trim();
    return user;
  }

  get path(): string {
    return this.#env.PATH ?? '';
  }

  useRegistry(url: string): void {
    this.#env.npm_config_registry = url;
    this.#env.npm_config_noproxy = new URL(url).hostname;
  }

  /** Gives the user a file or folder that the test has created. */
  async own(path: string): Promise<void> {
    if (account) await execute('chown', ['-hR', `${account.uid}:${account.gid}`, path]);
  }

  /** Runs a line in a shell. The output has stdout before stderr. */
  async run(line: string, cwd: string, env: NodeJS.ProcessEnv = {}) {
    const child = endWithTest(this.#scope, spawn('bash', ['-c', line], this.#options(cwd, env)));
    child.stdin.end();
    const ends = [text(child.stdout), text(child.stderr), once(child, 'close')] as const;
    const [stdout, stderr, [code]] = await Promise.all(ends);
    return { code: code as number | null, output: (stdout + stderr).trimEnd() };
  }

  /** Starts a command that stays in the foreground. */
  start(line: string, cwd: string, env: NodeJS.ProcessEnv = {}): ChildProcess {
    const options = { ...this.#options(cwd, env), stdio: 'ignore' } as const;
    return endWithTest(this.#scope, spawn('bash', ['-c', `exec ${line}`], options));
  }

  #options(cwd: string, env: NodeJS.ProcessEnv) {
    return { ...account, cwd, env: { ...this.#env, ...env } };
  }

  async #addGlobalFolder(): Promise<void> {
    for (const name of ['bin', 'lib/node_modules']) {
      const folder = join(this.#folder, 'global', name);
      await mkdir(folder, { recursive: true });
      await chmod(folder, 0o555);
      atEnd(this.#scope, () => chmod(folder, 0o755));
    }
  }

  /** Puts the Node and the npm of this test on the user's PATH, and copies them if they lie where only root can read. */
  async #addNode(): Promise<void> {
    let node = process.execPath;
    let npm = join(realpathSync((await executeLine('command -v npm')).stdout.trim()), '../..');
    const canRead = async (path: string) =>
      (await this.run(`test -r "${path}"`, this.home)).code === 0;
    if (!(await canRead(node))) node = await this.#copyNode();
    if (!(await canRead(npm))) {
      await cp(npm, join(this.#folder, 'npm'), { recursive: true, verbatimSymlinks: true });
      npm = join(this.#folder, 'npm');
    }
    const bin = join(this.#folder, 'bin');
    await mkdir(bin);
    await symlink(node, join(bin, 'node'));
    for (const name of ['npm', 'npx'])
      await symlink(join(npm, `bin/${name}-cli.js`), join(bin, name));
  }

  async #copyNode(): Promise<string> {
    const copy = join(this.#folder, 'node');
    await cp(process.execPath, join(copy, 'bin/node'));
    // Some builds of Node load shared libraries from beside their bin folder.
    const libraries = join(dirname(process.execPath), '../lib');
    for (const name of await readdir(libraries).catch(() => [])) {
      if (!/\.(so|dylib)\b/.test(name)) continue;
      await cp(join(libraries, name), join(copy, 'lib', name), { verbatimSymlinks: true });
    }
    // Such a build also reads OpenSSL's settings from its original folder, and does not start if that is forbidden.
    this.#env.OPENSSL_CONF = '/etc/ssl/openssl.cnf';
    return join(copy, 'bin/node');
  }
}
