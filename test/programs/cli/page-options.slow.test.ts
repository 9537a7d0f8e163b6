/** Where each subcommand with a browser page serves or writes it. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, type TestContext, test } from 'node:test';
import { firstView, textOf } from '../../engines/recording/fixtures.ts';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, fileScope } from '../../helpers/resources.ts';

const program = Program.create(fileScope());
const recording = join(program.home, 'run.jsonl');
const lab = join(program.home, 'lab');

before(async () => {
  writeFileSync(recording, textOf([{ t: 0, view: firstView() }]));
  await program.run('lab', 'init', lab, '--solution');
  await program.run('up', '-d', '-n', '1', '-p', '0');
});

/** Starts a subcommand, and resolves with the host and port at which its page answers. */
async function servedAt(t: TestContext, ...words: string[]): Promise<string> {
  const child = program.start(...words);
  atEnd(t, () => child.kill() && program.ended(child));
  let printed = '';
  for (const output of [child.stdout, child.stderr])
    output?.on('data', (chunk) => {
      printed += chunk;
    });
  const pageLine = /^page: (\S+)\n/m;
  await until(() => pageLine.test(printed) || child.exitCode !== null);
  const [, address = ''] = pageLine.exec(printed) ?? assert.fail(printed);
  assert.match(await (await fetch(address)).text(), /^<!doctype html>/i);
  return new URL(address).host;
}

const own = ['--name', 'own', '-p', '0'];
const clusterPages = {
  up: [...own, '-n', '1'],
  attach: [],
  lesson: ['first-write', ...own],
  'lab up': [...own, '-n', '1', '--', process.execPath, join(lab, 'raft.mjs')],
};

for (const [verb, rest] of Object.entries(clusterPages)) {
  test(`\`${verb}\` serves its page on the port of --web and the address of --web-host`, {
    skip: process.platform === 'darwin' && 'macOS has no 127.0.0.2',
  }, async (t) => {
    const port = await reservePorts(1);
    const flags = ['--web', `${port}`, '--web-host', '127.0.0.2'];
    assert.equal(await servedAt(t, ...verb.split(' '), ...flags, ...rest), `127.0.0.2:${port}`);
  });
}

test('`replay` serves its page on the port of --web', async (t) => {
  const port = await reservePorts(1);
  assert.equal(await servedAt(t, 'replay', recording, '--web', `${port}`), `127.0.0.1:${port}`);
});

const documents = { world: [], exercise: ['1; 1; 1'], 'lab break': [] };

for (const [verb, rest] of Object.entries(documents)) {
  const words = [...verb.split(' '), ...rest];

  test(`\`${verb}\` serves its page on the port of --port`, async (t) => {
    const port = await reservePorts(1);
    assert.equal(await servedAt(t, ...words, '--port', `${port}`), `127.0.0.1:${port}`);
  });

  test(`\`${verb} --out\` replaces a file only with --force, and the page has the address of --base-url`, async () => {
    const out = join(program.home, `${words[0]}.html`);
    writeFileSync(out, 'mine');
    const write = [...words, '--out', out, '--base-url', 'https://example.org/raft/'];
    assert.match((await program.run(...write)).stderr, /exists already/);
    assert.equal(readFileSync(out, 'utf8'), 'mine');
    assert.equal((await program.run(...write, '--force')).code, 0);
    assert.ok(readFileSync(out, 'utf8').includes('content="https://example.org/raft/"'));
  });
}
