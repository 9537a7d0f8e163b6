/** Starts a user's program so that it can be killed with all its descendants, and never outlives this process. */

import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import type { Socket } from 'node:net';
import { delimiter, extname, join, resolve } from 'node:path';
import { isWindows } from './system.ts';

export interface ProgramTree {
  readonly child: ChildProcess;
  /** Kills the program and its descendants. It may be called again. */
  kill(): void;
  /** Lets this process end while the program runs. */
  unref(): void;
}

type TreeOptions = Pick<SpawnOptions, 'env' | 'stdio'> & { readonly cwd: string };

/** Starts a program that can be killed with its descendants. On failure it throws, or `child` emits `error`. */
export function startProgramTree(command: readonly string[], options: TreeOptions): ProgramTree {
  const [program = '', ...words] = command;
  return (isWindows ? startOnWindows : startInGroup)(program, words, options);
}

/**
 * Starts the program in a new process group. A watchdog shell waits for EOF on a pipe from this process, and then kills
 * the group. This needs no signal handlers in the host program, and works even after SIGKILL. The watchdog starts
 * first, because this process could be killed during the milliseconds that spawning takes.
 */
function startInGroup(program: string, words: string[], options: TreeOptions): ProgramTree {
  const guard = spawn('/bin/sh', ['-c', 'read pid || exit; read line; kill -s KILL -- -$pid'], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  }).on('error', () => {});
  guard.stdin?.on('error', () => {});
  let child: ChildProcess | undefined;
  try {
    child = spawn(program, words, { ...options, detached: true });
  } finally {
    if (child?.pid === undefined) guard.stdin?.end();
    else guard.stdin?.write(`${child.pid}\n`);
  }
  const { pid } = child;
  if (pid === undefined) return { child, kill: () => {}, unref: () => {} };
  let isKilled = false;
  const kill = () => {
    // Kill only once, because the OS may then reuse the process group id for unrelated processes.
    if (isKilled) return;
    isKilled = true;
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // Every process in the group has already exited.
    }
    guard.kill('SIGKILL');
  };
  return { child: child.once('exit', kill), kill, unref: () => [child, guard].forEach(unrefChild) };
}

function unrefChild(child: ChildProcess): void {
  child.unref();
  child.channel?.unref();
  for (const pipe of [child.stdin, child.stderr]) (pipe as Socket | null)?.unref();
}

const windowsKills = new Set<() => void>();
const taskkillMsMax = 10_000;

function killAllOnWindows(): void {
  for (const kill of windowsKills) kill();
}

/**
 * Starts a program whose process tree is killed with taskkill when Node exits, because Windows itself ends only Node's
 * direct children. Ctrl-C needs no handler, as it reaches the whole tree.
 */
function startOnWindows(program: string, words: string[], options: TreeOptions): ProgramTree {
  const batchFile = batchFileNamed(program, options.cwd);
  const child = batchFile
    ? spawn(systemProgram('cmd.exe'), ['/d', '/s', '/c', batchLine([batchFile, ...words])], {
        ...options,
        windowsVerbatimArguments: true,
      })
    : spawn(program, words, options);
  const forget = () => {
    windowsKills.delete(kill);
    if (windowsKills.size === 0) process.off('exit', killAllOnWindows);
  };
  const kill = () => {
    if (!windowsKills.has(kill)) return;
    forget();
    const flags = ['/pid', String(child.pid), '/t', '/f'];
    spawnSync(systemProgram('taskkill.exe'), flags, { stdio: 'ignore', timeout: taskkillMsMax });
    child.kill();
  };
  const unref = () => unrefChild(child);
  if (child.pid === undefined) return { child, kill, unref };
  if (windowsKills.size === 0) process.on('exit', killAllOnWindows);
  windowsKills.add(kill);
  return { child: child.once('exit', forget), kill, unref };
}

function systemProgram(name: string): string {
  return join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', name);
}

/** Returns the path of `program` if cmd.exe would resolve it to a batch file, which Node cannot spawn directly. */
function batchFileNamed(program: string, cwd: string): string | null {
  const folders = /[\\/]/.test(program) ? [] : (process.env.PATH ?? '').split(delimiter);
  const extensions = ['.com', '.exe', '.bat', '.cmd'];
  const hasExtension = extensions.includes(extname(program).toLowerCase());
  const names = hasExtension ? [program] : extensions.map((extension) => program + extension);
  const path = [cwd, ...folders]
    .flatMap((folder) => names.map((name) => resolve(cwd, folder.replaceAll('"', ''), name)))
    .find(isFile);
  return path !== undefined && /\.(bat|cmd)$/i.test(path) ? path : null;
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** Builds a command line for cmd.exe. Inside quotes, only `"` and `%` need escaping. */
function batchLine(words: readonly string[]): string {
  const quoted = words.map((word) =>
    /^[\w./:\\-]+$/.test(word) ? word : `"${word.replaceAll('"', '""').replaceAll('%', '"^%"')}"`,
  );
  return `"${quoted.join(' ')}"`;
}
