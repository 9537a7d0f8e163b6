/** How the programs are launched: through `npm start`, unbuilt, in a developer's environment, or with an early SIGHUP. */

import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { LetoProcess, until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { Terminal } from '../../product/e2e/terminal.ts';
import { execute, executeLine } from '../../product/package/packed.ts';
import { root } from '../../product/style/source-files.ts';

/**
 * Maps options that a user types after `npm start` without `--`, so that npm swallows them, to how the error message
 * names them.
 */
const lostOptions = {
  '-n 5': 'an option',
  '-n5': '--nodes',
  '--nodes=5': '--nodes',
  '--data-dir x --web': '--data-dir, --web',
  '--no-pre-vote': '--no-pre-vote',
};

/**
 * Runs `npm start <typed> -- <rest>`. `rest` is always invalid, so no cluster starts even if the program fails to
 * notice a swallowed option.
 */
function npmStart(typed: string, rest = '--speed fast') {
  return executeLine(`npm start ${typed} -- ${rest}`, { cwd: root });
}

for (const [typed, named] of Object.entries(lostOptions)) {
  test(`"npm start ${typed}" reports that npm swallowed the option, and suggests a command`, async () => {
    const stderr = new RegExp(`did not pass on ${named}; .*"node bin/leto-cluster.js up"`);
    await assert.rejects(npmStart(typed), { code: 2, stderr });
  });
}

test('"npm start -d" warns that npm swallowed -d, while options after -- reach the program', async () => {
  await assert.rejects(npmStart('-d'), { stderr: /if you typed -d, npm did not pass it on/ });
  await assert.rejects(npmStart('', '-n 10'), { stderr: /^leto-cluster: (?!npm|if).*nodes/m });
});

test('in an unbuilt clone, both programs fail with a hint to run npm ci', async (t) => {
  const cwd = temporaryFolder(t);
  for (const name of ['bin', 'package.json'])
    cpSync(join(root, name), join(cwd, name), { recursive: true });
  for (const program of ['leto', 'leto-cluster']) {
    const stderr = new RegExp(
      `^${program}: the package is not built; in a clone run "npm ci".*\n$`,
    );
    await assert.rejects(execute(process.execPath, [`bin/${program}.js`], { cwd }), { stderr });
  }
});

test('the terminal UI works even if environment variables such as DEV, CI and DEBUG are set', {
  skip: missing('tmux'),
  timeout: 120_000,
}, async (t) => {
  const terminal = new Terminal(t, 100, 30, {
    ...Program.create(t).env,
    ...{ DEV: 'true', CI: 'true', INK_SCREEN_READER: 'true', NODE_ENV: 'development' },
    ...{ DEBUG: '*', PISCINA_ENABLE_ASYNC_ATOMICS: '1' },
  });
  terminal.keys(`"${process.execPath}" "${programFile}" up -p 0; echo "exit $?"`, 'Enter');
  assert.match(await terminal.shows(/accepts writes, 3 of 3|exit \d/), /accepts writes/);
  terminal.keys('q');
  const screen = await terminal.shows(/exit \d/);
  assert.match(screen, /exit 0/);
  assert.doesNotMatch(screen, /devtools/i);
});

/** Sends SIGHUP while `leto` loads its logger, which is before it reads its flags. */
const earlyHangUp = `
const { _extensions: loaders } = require('node:module');
const load = loaders['.js'];
loaders['.js'] = (module, file) => {
  if (file.endsWith('/pino/pino.js')) process.kill(process.pid, 'SIGHUP');
  return load(module, file);
};`;

test('a SIGHUP during startup does not kill leto, and triggers a reload afterwards', async (t) => {
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, 'hang-up.cjs'), earlyHangUp);
  const port = await reservePorts(2);
  const addresses = ['-listen', `127.0.0.1:${port}`, '-raftbind', `127.0.0.1:${port + 1}`];
  const within = ['env', 'NODE_OPTIONS=--require ./hang-up.cjs'];
  const node = new LetoProcess(t, ['-id', 'n1', '-raftdir', 'data', ...addresses], { cwd, within });
  await node.waitForLog(/has read its certificates, password and log level again/);
  const client = connectTo(t, port);
  await until(() =>
    client.connect().then(
      () => true,
      () => false,
    ),
  );
  await until(async () => (await client.call('raft', 'leader')) !== null);
  assert.equal(await client.set('a', 'b'), 'OK');
  assert.equal(await node.end('SIGTERM'), 0);
});
