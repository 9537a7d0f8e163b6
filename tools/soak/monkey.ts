/**
 * Presses random keys in the terminal UI for several minutes, tracks its memory use, and checks
 * that it exits cleanly.
 */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Prng } from '../../src/core/base/prng.ts';
import type { Status } from '../../src/core/control/index.ts';
import { keyBindings } from '../../src/core/control/index.ts';
import { reservePorts } from '../../test/helpers/ports.ts';
import { Program, programFile } from '../../test/helpers/program.ts';
import { Cleanups } from '../../test/helpers/resources.ts';
import { allServing, noPrompt } from '../../test/product/e2e/screen-patterns.ts';
import { Terminal } from '../../test/product/e2e/terminal.ts';

interface MonkeyOptions {
  readonly minutes: number;
  readonly seed: number;
  readonly onRest?: (rest: Rest) => void;
}

/** A measurement taken after all faults caused by the random keys have been repaired. */
interface Rest {
  readonly minute: number;
  readonly keys: number;
  readonly residentMiB: number;
}

interface MonkeyResult {
  readonly rests: readonly Rest[];
  /** The last screen of the terminal. */
  readonly screen: string;
  readonly hasEndedWell: boolean;
  readonly isGone: boolean;
}

const sizes = [
  [60, 15],
  [80, 24],
  [120, 40],
  [200, 60],
  [59, 14],
] as const;
const nodes = ['n1', 'n2', 'n3'];
const lastPort = 9;
const keysAtOnceMax = 6;
const gapMsMax = 60;
const resizeShare = 0.01;
const typedLines = ['set a b', 'get a', 'incr n', 'raft status', 'del a', '"', 'raft log', 'x y z'];
const typedShare = 0.03;

/** tmux's names for keys that are not named by their character. */
const tmuxNames: Readonly<Record<string, string>> = {
  '↑': 'Up',
  '↓': 'Down',
  '←': 'Left',
  '→': 'Right',
  Esc: 'Escape',
  'Shift-Tab': 'BTab',
  space: 'Space',
};

/**
 * Presses random keys, except those that quit. Once a minute, repairs the cluster and measures
 * memory use.
 */
export async function runMonkey({ minutes, seed, onRest }: MonkeyOptions): Promise<MonkeyResult> {
  const cleanups = new Cleanups();
  const program = Program.create(cleanups);
  const prng = new Prng(seed);
  const terminal = new Terminal(cleanups, 80, 24, program.env);
  try {
    const port = await reservePorts(lastPort);
    const up = `${process.execPath} ${programFile} up -p ${port}`;
    // Change to a temporary folder, because the program writes recordings to the current one. Use a subshell so that
    // Ctrl-Z suspends the whole command line. After a crash, `cat` swallows the random keys so that the shell does not
    // run them.
    terminal.keys(`(cd ${program.home}; ${up}; echo ended with $?; cat >/dev/null)`, 'Enter');
    await terminal.shows(allServing);
    const pid = await pidOf(program);
    const rests: Rest[] = [];
    let keys = 0;
    for (let minute = 1; minute <= minutes; minute += 1) {
      keys += await pressRandomKeys(terminal, prng);
      await repair(program, terminal);
      const rest = { minute, keys, residentMiB: await residentMiBOf(pid) };
      rests.push(rest);
      onRest?.(rest);
      await suspendAndResume(terminal);
    }
    const screen = await quit(terminal);
    const isGone = !(await isAlive(pid));
    return { rests, screen, hasEndedWell: /ended with 0/.test(screen), isGone };
  } finally {
    await cleanups.run();
  }
}

/** Presses keys for one minute, and returns how many it pressed. */
async function pressRandomKeys(terminal: Terminal, prng: Prng): Promise<number> {
  const names = keyBindings('cluster', 'terminal')
    .filter(({ action }) => action !== 'quit' && action !== 'suspend')
    .flatMap((binding) => binding.keys)
    .map(tmuxName);
  const endMs = performance.now() + 60_000;
  let count = 0;
  while (performance.now() < endMs) {
    if (prng.chance(resizeShare)) {
      const [columns, rows] = pick<readonly [number, number]>(prng, sizes);
      terminal.resize(columns, rows);
    }
    if (prng.chance(typedShare)) {
      terminal.keys(':', pick(prng, typedLines), pick(prng, ['Enter', 'Escape']));
    }
    const some = Array.from({ length: 1 + prng.below(keysAtOnceMax) }, () => pick(prng, names));
    terminal.keys(...some);
    count += some.length;
    await pause(prng.below(gapMsMax));
  }
  return count;
}

/**
 * Tests Ctrl-Z separately from the random keys, because the shell would run any keys that followed
 * it.
 */
async function suspendAndResume(terminal: Terminal): Promise<void> {
  terminal.keys('C-z');
  await terminal.shows(/Stopped/);
  terminal.keys('clear; fg', 'Enter');
  await terminal.shows(noPrompt);
}

/**
 * Quits and resolves with the last screen. The program asks for confirmation if a typed command has
 * stored data.
 */
async function quit(terminal: Terminal): Promise<string> {
  terminal.keys('q');
  const screen = await terminal.shows(/stop the cluster\?|ended with \d+/);
  if (screen.includes('stop the cluster?')) terminal.keys('y');
  return terminal.shows(/ended with \d+/);
}

function tmuxName(key: string): string {
  return (
    tmuxNames[key] ?? key.replace(/^Ctrl-(.)$/, (_, letter: string) => `C-${letter.toLowerCase()}`)
  );
}

function pick<T>(prng: Prng, values: readonly T[]): T {
  return values[prng.below(values.length)] as T;
}

/** Restores exactly three healthy members, so that measurements can be compared. */
async function repair(program: Program, terminal: Terminal): Promise<void> {
  terminal.keys('Escape', 'Escape');
  terminal.resize(80, 24);
  await program.run('speed', '1');
  await program.run('heal');
  await program.run('resume', 'all');
  const disks = (await status(program)).nodes.map(({ id }) => program.run('disk', id, 'ok'));
  await Promise.all(disks);
  await until(async () => {
    await program.run('restart', 'all');
    const { nodes: all, leader } = await status(program);
    if (leader === null) return false;
    const others = all.filter(({ id }) => !nodes.includes(id));
    for (const { id } of others) await program.run('remove', id);
    const missing = nodes.filter((id) => !all.some((node) => node.id === id));
    for (const _ of missing) await program.run('add');
    const { ready, nodes: left } = await status(program);
    return ready && left.length === nodes.length;
  });
}

async function pidOf({ env }: Program): Promise<number> {
  const record = join(env.LETO_CLUSTER_HOME ?? '', 'default', 'home.json');
  return JSON.parse(await readFile(record, 'utf8')).pid;
}

async function status(program: Program): Promise<Status> {
  return JSON.parse((await program.run('status', '--json')).stdout) as Status;
}

async function until(holds: () => Promise<boolean>): Promise<void> {
  while (!(await holds())) await pause(200);
}

async function residentMiBOf(pid: number): Promise<number> {
  const text = await readFile(`/proc/${pid}/status`, 'utf8');
  return Math.round(Number(/VmRSS:\s+(\d+)/.exec(text)?.[1]) / 1024);
}

async function isAlive(pid: number): Promise<boolean> {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
