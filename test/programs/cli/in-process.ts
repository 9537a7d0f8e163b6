/** Runs `leto-cluster` and `leto` inside the test's process, one at a time. That takes milliseconds, unlike a new process. */

import assert from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import { join } from 'node:path';
import { ControlServer, type LocalCluster } from '../../../src/engines/cluster/index.ts';
import { main } from '../../../src/programs/cli/cluster/main.ts';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { atEnd, type CleanupScope, Cleanups, temporaryFolder } from '../../helpers/resources.ts';

type Listener = (...args: unknown[]) => void;

/** Tells a program's output from that of Node's test reporter, which writes to stdout at the same time. */
const inProgram = new AsyncLocalStorage<true>();

/** Collects what `work` prints, and undoes all that a program may do to its process. */
export function capture(work: () => unknown) {
  const output = { stdout: '', stderr: '' };
  const scope = new Cleanups();
  for (const name of ['stdout', 'stderr'] as const) {
    const passOn = process[name].write.bind(process[name]);
    const write = (text: string, ...rest: []) => {
      if (!inProgram.getStore()) return passOn(text, ...rest);
      output[name] += text;
      return true;
    };
    override(scope, process[name], { write, isTTY: false });
    keepListeners(scope, process[name], 'error');
  }
  const others = process.listeners('SIGINT');
  for (const event of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK', 'uncaughtException'])
    keepListeners(scope, process, event);
  // The channel to the test runner looks like the one to `up -d`.
  const toRunner = process.send?.bind(process);
  const send = (message: object, ...rest: []) =>
    'exitCode' in message || 'pageLines' in message || toRunner?.(message, ...rest);
  override(scope, process, { send, disconnect() {}, umask() {}, exitCode: 0 });
  const ended = Promise.resolve()
    .then(() => inProgram.run(true, work))
    .then(() => ({ code: process.exitCode, ...output }))
    .finally(() => scope.run());
  /** Acts as Ctrl-C does, and waits for the end. */
  const interrupt = () => {
    for (const listener of process.listeners('SIGINT'))
      if (!others.includes(listener)) inProgram.run(true, listener, 'SIGINT');
    return ended;
  };
  return { output, ended, interrupt };
}

function override(scope: CleanupScope, target: object, members: object): void {
  const before = Object.keys(members).map((name) => [name, Reflect.get(target, name)]);
  Object.assign(target, members);
  atEnd(scope, () => Object.assign(target, Object.fromEntries(before)));
}

function keepListeners(scope: CleanupScope, emitter: NodeJS.EventEmitter, event: string): void {
  const current = () => emitter.rawListeners(event) as Listener[];
  const before = current();
  atEnd(scope, () => {
    for (const listener of current()) if (!before.includes(listener)) emitter.off(event, listener);
    for (const listener of before) if (!current().includes(listener)) emitter.on(event, listener);
  });
}

/** `leto-cluster` with a temporary folder, `home`, in which its list of clusters lies too. */
export function programInProcess(t: CleanupScope) {
  const home = temporaryFolder(t, 'h');
  const clustersHome = join(home, 'home');
  const start = (...args: string[]) =>
    capture(() => {
      const scope = new Cleanups();
      setVariable(scope, 'LETO_CLUSTER_HOME', clustersHome);
      return main(['node', 'leto-cluster', ...args]).finally(() => scope.run());
    });
  const run = (...args: string[]) => start(...args).ended;
  const succeed = async (...args: string[]) => {
    const { code, stdout, stderr } = await run(...args);
    assert.equal(code, 0, stderr);
    return stdout;
  };
  return {
    home,
    clustersHome,
    start,
    run,
    lines: async (...args: string[]) => linesOf(await succeed(...args)),
    json: async (...args: string[]) => JSON.parse(await succeed('--json', ...args)),
    fails: async (code: number, message: RegExp, ...args: string[]) => {
      const outcome = await run(...args);
      assert.match(outcome.stderr, message);
      assert.equal(outcome.code, code, outcome.stderr);
    },
  };
}

/** Lets the verbs find a cluster of this process, until `down` or the end of the test. */
export async function serveToVerbs(t: CleanupScope, clustersHome: string, cluster: LocalCluster) {
  setVariable(t, 'LETO_CLUSTER_HOME', clustersHome);
  let released: Promise<void> | undefined;
  const release = (): Promise<void> => {
    released ??= server.release(!cluster.isTemporary);
    return released;
  };
  const server: ControlServer = await ControlServer.claim(cluster.name, () => void release());
  atEnd(t, release);
  await server.serve(cluster);
  return { server, release };
}

/** Returns the lines that have text, without indentation and without the padding of columns. */
export function linesOf(text: string): string[] {
  return text.split('\n').flatMap((line) => line.trim().replace(/ +/g, ' ') || []);
}
