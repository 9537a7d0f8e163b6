/** Signals terminate the programs even while a thread is stuck in a flush. */

import assert from 'node:assert/strict';
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { LetoNodes, until } from '../../helpers/leto.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

const letoFile = fileURLToPath(new URL('../../../bin/leto.js', import.meta.url));
const needs = { skip: missing('mkfifo') };

/**
 * Runs Node with a disk that hangs once `hang` is called. `hang` resolves when a thread is stuck.
 */
function run(t: TestContext, ...args: string[]) {
  const { home: cwd, env } = Program.create(t);
  const [HANGING_PIPE, TMPDIR] = [join(cwd, 'pipe'), join(cwd, 'tmp')];
  mkdirSync(TMPDIR);
  const preload = `--import=${new URL('./hang-flushes.ts', import.meta.url)}`;
  const hang = async (flush: () => unknown) => {
    execFileSync('mkfifo', [HANGING_PIPE]);
    flush();
    await until(() => existsSync(`${HANGING_PIPE}.reached`));
  };
  const start = () =>
    endWithTest(
      t,
      spawn(process.execPath, [preload, ...args], {
        cwd,
        env: { ...env, HANGING_PIPE, TMPDIR, LETO_THREAD_OPTIONS: preload },
        stdio: 'ignore',
      }),
    );
  return { start, hang, cwd, temporary: TMPDIR };
}

function hasEnded(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null;
}

/** Repeats the signal until the child exits, because signals that arrive together count as one. */
function signalUntilEnded(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  return until(() => !child.kill(signal) || hasEnded(child));
}

for (const signal of ['SIGTERM', 'SIGINT'] as const) {
  test(
    `sending ${signal} repeatedly terminates a node that is stuck in a disk flush`,
    needs,
    async (t) => {
      const nodes = await LetoNodes.create(t);
      const ports = ['-listen', `:${nodes.respPort(1)}`, '-raftbind', `:${nodes.raftPort(1)}`];
      const { start, hang } = run(t, letoFile, '-id', 'id1', '-raftdir', 'data', ...ports);
      const child = start();
      await nodes.command(1, 'set', 'key', 'kept');
      await hang(() => nodes.ask(1, 'set', 'key', 'stuck').catch(() => {}));
      await signalUntilEnded(child, signal);
      assert.equal(child.signalCode, 'SIGKILL');
    },
  );
}

test(
  'sending SIGHUP repeatedly terminates a cluster that is stuck in a disk flush, and deletes its temporary data',
  needs,
  async (t) => {
    const nodes = await LetoNodes.create(t);
    const flags = ['--nodes', '1', '--flush', '--port', `${nodes.respPort(1)}`];
    const { start, hang, cwd, temporary } = run(
      t,
      programFile,
      'up',
      ...flags,
      '--ready-file',
      'ready',
    );
    const child = start();
    await until(() => existsSync(join(cwd, 'ready')));
    await hang(() => nodes.ask(1, 'set', 'key', 'stuck').catch(() => {}));
    await signalUntilEnded(child, 'SIGHUP');
    assert.deepEqual(
      readdirSync(temporary).filter((name) => name.startsWith('leto-cluster-')),
      [],
    );
  },
);

test(
  'a single SIGINT terminates a backup whose flush hangs, and the partial file is deleted',
  needs,
  async (t) => {
    const nodes = await LetoNodes.create(t);
    nodes.run(1);
    await nodes.command(1, 'set', 'key', 'kept');
    const { start, hang, cwd } = run(
      t,
      letoFile,
      '-backup',
      'saved.leto',
      '-join',
      `:${nodes.respPort(1)}`,
    );
    const children: ChildProcess[] = [];
    await hang(() => children.push(start()));
    const [child = assert.fail()] = children;
    child.kill('SIGINT');
    await until(() => hasEnded(child));
    assert.equal(child.signalCode, 'SIGINT');
    assert.deepEqual(
      readdirSync(cwd).filter((name) => name.includes('saved')),
      [],
    );
  },
);
