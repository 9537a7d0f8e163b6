/** Tests the test runner on small generated projects. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { type TestContext, test } from 'node:test';
import { atEnd, endWithTest } from '../helpers/resources.ts';
import { chooseFiles } from './choose-files.ts';
import { type FileRules, runFiles } from './processes.ts';
import { FileRun, Report } from './report.ts';
import { passes, project, start } from './small-project.ts';

test('chooseFiles finds test files by folder or by full or partial path, and suggests the nearest name for a typo', () => {
  const all = [
    'core/raft/log.test.ts',
    'core/raft/long.slow.test.ts',
    'product/redis/acl.slow.test.ts',
  ];
  const [log, long, acl] = all;
  assert.deepEqual(chooseFiles(all, [], ['quick']), [log]);
  assert.deepEqual(chooseFiles(all, [], ['slow']), [long, acl]);
  for (const name of [
    'core',
    'raft',
    './test/core/raft/',
    'test\\core\\raft',
    'raft/log',
    'test/core/raft/log.test.ts',
  ])
    assert.deepEqual(chooseFiles(all, [name], ['quick']), [log], name);
  assert.deepEqual(chooseFiles(all, ['raft'], ['slow']), [long]);
  assert.deepEqual(chooseFiles(all, ['redis', 'raft/long', 'raft', 'raft/log'], ['quick']), all);
  assert.throws(() => chooseFiles(all, ['rafd'], ['quick']), /called rafd; nearest: raft,/);
  assert.throws(() => chooseFiles(all, ['acl'], ['quick']), /nearest: product\/redis\/acl,/);
});

test('the runner runs the quick test files by default, and the slow or nightly ones only with --slow or --nightly', async (t) => {
  const files = {
    'raft/a': passes,
    'raft/b': passes + passes,
    'e2e/c.slow': passes,
    'e2e/d.nightly': passes,
  };
  const folder = project(t, files);
  const ran = async (...args: string[]) => {
    const { code, output } = await start(t, folder, args).ended;
    assert.equal(code, 0, output);
    return output.match(/(?<=^\d\/\d ok .* s {2}).*/gm)?.sort();
  };
  const [slow, nightly, install] = [
    'test/e2e/c.slow.test.ts',
    'test/e2e/d.nightly.test.ts',
    'tools/install.mjs test',
  ].map((name) => `${name} (1 passed)`);
  assert.deepEqual(await ran(), [
    'test/raft/a.test.ts (1 passed)',
    'test/raft/b.test.ts (2 passed)',
  ]);
  assert.deepEqual(await ran('--slow'), [slow, install]);
  assert.deepEqual(await ran('--slow', '--nightly'), [slow, nightly, install]);
});

test('no slow test runs if the npm packages that the slow tests need cannot be installed', async (t) => {
  const folder = project(t, { 'e2e/a.slow': passes }, "throw new Error('no network');");
  const { code, output } = await start(t, folder, ['--slow']).ended;
  assert.match(output, /Error: no network.*\n0 retries\n0 passed, 1 failed, 0 skipped\n$/s);
  assert.equal(code, 1);
});

test('a test file that fails, crashes, exits early or has no tests is reported as failed, and the other files still run', async (t) => {
  const files = {
    'raft/crashes': "test('a', () => process.kill(process.pid, 'SIGKILL'));",
    'raft/empty': '',
    'raft/fails': "test('b', () => { console.log('a hint'); throw new Error('the cause'); });",
    'raft/loads-not': "throw new Error('at the top');",
    'raft/passes': passes,
    'e2e/exits': `${passes} test('c', () => new Promise(() => setTimeout(process.exit, 20, 0)));`,
    'e2e/throws-late': "test('d', () => void setTimeout(() => { throw new Error('late'); }, 20));",
  };
  const { code, output } = await start(t, project(t, files)).ended;
  const verdicts = [...output.matchAll(/^\d\/7 (\w+) .* test\/(\S+)\.test\.ts/gm)];
  assert.deepEqual(
    Object.fromEntries(verdicts.map(([, verdict, name]) => [name, verdict])),
    Object.fromEntries(Object.keys(files).map((it) => [it, it === 'raft/passes' ? 'ok' : 'FAIL'])),
    output,
  );
  for (const text of ['Error: the cause', 'Error: at the top', 'Error: late'])
    assert.ok(output.includes(text), output);
  assert.equal(code, 1);
});

test('a skipped quick test always counts as a failure, and a skipped slow test does so only under CI', async (t) => {
  // This test file is the input for the runner under test. It uses every way to skip a test.
  const skips = `test('a', { skip: 'no tool' }, () => {}); test('b', (t) => t.skip());
    test('c', { todo: 'input for the runner, which must report it' });
    describe('d', { skip: true }, () => { ${passes} }); // Skipped on purpose, for the same reason.
  `;
  const folder = project(t, { 'e2e/a': skips, 'e2e/b.slow': skips });
  const ends = [
    start(t, folder),
    start(t, folder, ['--slow'], { CI: 'true' }),
    start(t, folder, ['--slow']),
  ];
  const outcomes = await Promise.all(ends.map(({ ended }) => ended));
  assert.deepEqual(
    outcomes.map(({ code, output }) => [code, output.split('\n').at(-2)]),
    [
      [1, '0 passed, 4 failed, 0 skipped'],
      [1, '1 passed, 4 failed, 0 skipped'],
      [0, '1 passed, 0 failed, 4 skipped'],
    ],
  );
});

test('the summary counts the retries of each file by their reason', async (t) => {
  const helper = new URL('../helpers/retries.ts', import.meta.url).href;
  const retrying = (...reasons: string[]) => `import { countRetry } from '${helper}';
    test('passes', () => ${JSON.stringify(reasons)}.forEach(countRetry));`;
  const files = { 'e2e/a': retrying('no leader', 'busy', 'no leader'), 'e2e/b': retrying('busy') };
  const { code, output } = await start(t, project(t, files)).ended;
  assert.deepEqual(output.match(/^retried .*/gm)?.sort(), [
    'retried 1x: busy (test/e2e/a.test.ts)',
    'retried 1x: busy (test/e2e/b.test.ts)',
    'retried 2x: no leader (test/e2e/a.test.ts)',
  ]);
  assert.match(output, /\n4 retries\n2 passed, 0 failed, 0 skipped\n$/);
  assert.equal(code, 0);
});

/** Runs the files in one process with short time limits, and returns what the runner prints. */
async function runWithLimits(
  t: TestContext,
  files: Record<string, string>,
  limits: Partial<FileRules>,
): Promise<string> {
  const before = process.cwd();
  process.chdir(project(t, files));
  atEnd(t, () => process.chdir(before));
  const names = Object.keys(files).map((name) => `${name}.test.ts`);
  const lines: string[] = [];
  const report = new Report(names.length, (line) => lines.push(line));
  await runFiles(
    names,
    { msMax: 60_000, exitMsMax: 60_000, skipIsFailure: null, ...limits },
    report,
  );
  report.printSummary();
  return lines.join('\n');
}

test('a test file that hangs is killed and reported as failed', async (t) => {
  const files = { 'e2e/a': "test('spins', () => { for (;;); });" };
  const output = await runWithLimits(t, files, { msMax: 300 });
  assert.match(output, /it hangs after 0.3 s.*\n0 passed, 1 failed/s);
});

test('a crash is blamed on its own file, even if the tests before it never waited for anything', async (t) => {
  const crashes = "test('b', () => process.kill(process.pid, 'SIGKILL'));";
  const output = await runWithLimits(
    t,
    { 'raft/a': passes.repeat(50), 'raft/b': crashes, 'raft/c': passes },
    {},
  );
  assert.deepEqual(output.match(/(?<=^\d\/3 )\w+/gm), ['ok', 'FAIL', 'ok'], output);
  assert.match(output, /\n51 passed, 1 failed/);
});

test('a process that outlives its last test fails, and the report names what holds it and the file that left it', async (t) => {
  const files = {
    'e2e/timer': "test('a', function forgetful() { setTimeout(() => {}, 600_000); });",
    'e2e/server': `import { createServer } from 'node:net';
      test('b', () => new Promise((done) => createServer().listen(0, '127.0.0.1', done)));`,
    'e2e/tidy': `await test('c', () => {
      console.log('a hint');
      clearTimeout(setTimeout(() => {}, 600_000));
      setTimeout(() => {}, 600_000).unref();
    });`,
  };
  const output = await runWithLimits(t, files, { exitMsMax: 100 });
  assert.match(output, /timer\.test\.ts\nit is kept alive by a timer\n.*forgetful/);
  assert.match(output, /server\.test\.ts\nit is kept alive by a TCP server/);
  assert.match(output, /\n3 passed, 2 failed/);
});

test('a mocked timer of an earlier test that is cleared late does not cancel a timer of the running test', async (t) => {
  const code = `const kinds = [['setTimeout', 'clearTimeout'], ['setInterval', 'clearInterval'], ['setImmediate', 'clearImmediate']];
    for (const [set, clear] of kinds) {
      let earlier;
      test('leaves a timer', (t) => {
        t.mock.timers.enable({ apis: [set] });
        earlier = globalThis[set](() => {}, 10);
      });
      test('fires the timer that it has not cleared', (t) => {
        t.mock.timers.enable({ apis: [set] });
        const fired = [];
        globalThis[set](() => fired.push('kept'), 10);
        globalThis[clear](globalThis[set](() => fired.push('cleared'), 10));
        globalThis[clear](earlier);
        t.mock.timers.tick(10);
        t.assert.deepEqual(fired, ['kept']);
      });
    }`;
  assert.match(await runWithLimits(t, { 'e2e/a': code }, {}), /\n6 passed, 0 failed/);
});

test("the time that a file's last hook takes to clean up does not count against the process", async (t) => {
  const code = `import { after } from 'node:test';
    setInterval(() => {}, 1000);
    after(() => new Promise((done) => setTimeout(() => done(console.log('cleaned up')), 200)));
    ${passes}`;
  assert.match(await runWithLimits(t, { 'e2e/a': code }, { exitMsMax: 50 }), /cleaned up/);
});

test('Ctrl-C also kills a detached process that a test has started', async (t) => {
  const server = endWithTest(t, createServer()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const stays = `net.connect(${(server.address() as AddressInfo).port}, '127.0.0.1')`;
  const code = `import { spawn } from 'node:child_process';
    spawn(process.execPath, ['-e', "${stays}"], { detached: true, stdio: 'ignore' });`;
  const { child, ended } = start(t, project(t, { 'e2e/a': code }));
  const [socket] = (await once(server, 'connection')) as [Socket];
  const closed = new Promise((resolve) => socket.on('error', () => {}).on('close', resolve));
  socket.resume();
  child.kill('SIGINT');
  await closed;
  assert.notEqual((await ended).code, 0);
});

test('the runner does not say to fix the code when a new format or rule set only lacks a fixture', () => {
  const advises = (reason: string) => {
    const lines: string[] = [];
    const report = new Report(1, (line) => lines.push(line));
    new FileRun(report, 'test/product/releases/rule-sets.test.ts', null).fail('a', reason);
    return lines.join().includes('Fix the code');
  };
  assert.deepEqual(['a reply differs', 'Rule set 9 needs a fixture'].map(advises), [true, false]);
});
