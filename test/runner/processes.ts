/** Runs test files and scripts as child processes, and kills everything that they leave running. */

import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { isCpuBound, tierOf } from './choose-files.ts';
import type { OpenHandle } from './open-handles.ts';
import { FileRun, type Report } from './report.ts';
import type { Message } from './reporter.ts';

const entry = fileURLToPath(new URL('import-tests.ts', import.meta.url));
const compileCache = fileURLToPath(new URL('../../dist/compile-cache', import.meta.url));
const reporter = new URL('reporter.ts', import.meta.url).href;

/**
 * With these flags, allocation-heavy code needs about 25% less CPU time. They would distort memory
 * tests.
 */
const fastHeapFlags = [
  '--min-semi-space-size=16',
  '--max-semi-space-size=64',
  '--single-threaded-gc',
];

/**
 * Most quick tests end before V8's optimizing compiler has repaid its work, and no core is spare for it. With these
 * flags it starts later and does less.
 */
const shortRunFlags = ['--no-turbo-inlining', '--invocation-count-for-turbofan=12000'];

const isWindows = process.platform === 'win32';
/**
 * How long to wait for output after a process exits. A stray child process can keep the pipes open
 * forever.
 */
const lastOutputMsMax = 2000;

const running = new Set<ChildProcess>();

export interface FileRules {
  /** A file that takes longer counts as hanging. */
  readonly msMax: number;
  /** How long a process may live after its last test and hook. */
  readonly exitMsMax: number;
  /** The reason why a skipped test counts as a failure; null if skipping is allowed. */
  readonly skipIsFailure: string | null;
  /** The titles of the tests to leave out. */
  readonly leftOut?: readonly string[];
}

/** Runs test files in one process. If it dies, the files that have not started run in a new one. */
export async function runFiles(files: string[], rules: FileRules, report: Report): Promise<void> {
  const waiting = [...files];
  const runs: FileRun[] = [];
  const begin = () => {
    const next = new FileRun(report, `test/${waiting.shift()}`, rules.skipIsFailure);
    runs.push(next);
    return next;
  };
  const finish = () => {
    if (run.results.length === 0 && !rules.leftOut?.length)
      run.fail('the file has tests', 'none ran');
    run.finish();
  };
  const child = startTests(files, rules);
  let run = begin();
  let imported = 0;
  let lastTest = 'none';
  let isComplete = false;
  const printOutput = (line: string) => report.printOutput(`test/${files[imported]}`, line);
  const endHanging = (ms: number) => {
    run.fail('the file ends', `it hangs after ${ms / 1000} s; last begun: ${lastTest}`);
    kill(child);
  };
  const endHeld = (handles: readonly OpenHandle[]) => {
    isComplete = true;
    for (const [at, each] of runs.entries())
      failIfHolding(
        each,
        handles.filter((handle) => handle.at === at),
      );
    kill(child);
  };
  const timer = setTimeout(endHanging, rules.msMax, rules.msMax);
  child.on('message', (message: Message) => {
    if (message.type === 'began') lastTest = message.title;
    else if (message.type === 'note') printOutput(message.text);
    else if (message.type === 'importing') imported = message.at;
    else if (message.type === 'retry') report.addRetry(`test/${files[imported]}`, message.reason);
    else if (message.type === 'held') endHeld(message.by);
    else if (message.type === 'complete') isComplete = true;
    else if (message.type !== 'next-file') run.add(message);
    else {
      finish();
      run = begin();
      timer.refresh();
    }
  });
  const failure = await ended(child, printOutput);
  clearTimeout(timer);
  if (!run.hasFailed && !isComplete)
    run.fail('the file runs to its end', failure ?? 'it exits early, or has no tests');
  // A failed test in any file of the process also sets exit code 1, so report the exit only if no
  // test failed.
  else if (failure !== null && !runs.some(({ hasFailed }) => hasFailed))
    run.fail('the file ends well', failure);
  finish();
  if (waiting.length > 0) await runFiles(waiting, rules, report);
}

function failIfHolding(run: FileRun, handles: readonly OpenHandle[]): void {
  const lines = new Set(handles.map(({ description }) => `it is kept alive by ${description}`));
  if (lines.size > 0) run.fail('the process exits after its last test', [...lines].join('\n'));
}

/** Runs a Node script, where `line` is its path and arguments. The report counts it as one test. */
export async function runScript(line: string, report: Report): Promise<void> {
  const run = new FileRun(report, line, null);
  const child = start(process.execPath, line.split(' '), { stdio: ['ignore', 'pipe', 'pipe'] });
  const failure = await ended(child, (text) => report.printOutput(line, text));
  if (failure === null) run.add({ type: 'passed', title: line });
  else run.fail(line, failure);
  run.finish();
}

export function killAll(): void {
  for (const child of running) kill(child);
}

function startTests(files: readonly string[], rules: FileRules): ChildProcess {
  const paths = files.map((file) => resolve('test', file));
  const isQuick = files.every((file) => tierOf(file) === 'quick');
  const flags = [
    `--test-reporter=${reporter}`,
    ...(files.every(isCpuBound) ? fastHeapFlags : []),
    ...(isQuick ? shortRunFlags : []),
    ...(rules.leftOut ?? []).map((title) => `--test-skip-pattern=^${RegExp.escape(title)}$`),
  ];
  const { env } = process;
  return start(process.execPath, [...flags, entry, ...paths], {
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    env: {
      ...env,
      // NODE_OPTIONS also applies to the processes that the tests start.
      NODE_OPTIONS: `${env.NODE_OPTIONS ?? ''} --disable-warning=ExperimentalWarning`.trim(),
      // Every Node process would parse these certificates as it starts, and quick tests reach no other host.
      ...(isQuick && { NODE_EXTRA_CA_CERTS: undefined }),
      NODE_TEST_CONTEXT: undefined,
      // Without this cache, every process would strip the types of every file again.
      NODE_COMPILE_CACHE: compileCache,
      TEST_EXIT_MS_MAX: String(rules.exitMsMax),
      TEST_OWNER_PID: String(process.pid),
    },
  });
}

/** Starts a process in a new process group, so that one signal reaches all of its descendants. */
function start(command: string, args: readonly string[], options: SpawnOptions): ChildProcess {
  const child = spawn(command, args, { ...options, detached: !isWindows });
  running.add(child);
  return child;
}

/**
 * Waits for a process to exit. Resolves with a description of the failure, or with null on success.
 */
async function ended(child: ChildProcess, onLine: (line: string) => void) {
  const pipes = [child.stdout, child.stderr];
  for (const input of pipes)
    if (input) createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY }).on('line', onLine);
  child.once('exit', () => {
    if (!isWindows) kill(child);
    running.delete(child);
    setTimeout(() => {
      for (const pipe of pipes) pipe?.destroy();
    }, lastOutputMsMax).unref();
  });
  const [code, signal] = await once(child, 'close');
  if (code === 0) return null;
  return signal ? `killed by ${signal}` : `exit code ${code}`;
}

function kill({ pid }: ChildProcess): void {
  if (pid === undefined) return;
  try {
    if (!isWindows) process.kill(-pid, 'SIGKILL');
    // If taskkill fails, the descendants end with their owner, in lifeline.cjs.
    else if (spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']).status !== 0)
      process.kill(pid, 'SIGKILL');
  } catch {
    // The whole process group has already exited.
  }
}
