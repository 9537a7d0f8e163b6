/** `--open` opens the page in a browser without exposing the page's secret to other users. */

import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { shortPause } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { fileAppears, Program, programFile } from '../../helpers/program.ts';
import { type CleanupScope, endWithTest, fileScope } from '../../helpers/resources.ts';

// Other systems use a program other than xdg-open to open files.
const options = { skip: process.platform === 'linux' ? false : 'the fake browser needs Linux' };

const program = Program.create(fileScope());
/** The folder for the temporary file that redirects the browser to the page. */
const temporary = join(program.home, 'tmp');
mkdirSync(temporary);

/** Starts the program with this shell script as its `xdg-open`. The script runs in `folder`. */
function startWithOpener(
  t: CleanupScope,
  folder: string,
  script: string,
  ...args: string[]
): ChildProcess {
  mkdirSync(folder);
  const file = join(folder, 'xdg-open');
  writeFileSync(file, `#!/bin/sh\ncd ${folder}\n${script}\n`);
  chmodSync(file, 0o755);
  const path = `${folder}${delimiter}${process.env.PATH}`;
  const env = { ...program.env, PATH: path, TMPDIR: temporary };
  return endWithTest(t, spawn(process.execPath, [programFile, ...args], { env }));
}

/**
 * Waits for matching output. Keeps reading afterwards, because a cluster stops when its stdout is
 * closed.
 */
async function untilPrinted(child: ChildProcess, text: RegExp): Promise<string> {
  let printed = '';
  let isClosed = false;
  child.stdout?.on('data', (chunk) => {
    printed += chunk;
  });
  child.once('close', () => {
    isClosed = true;
  });
  while (!text.test(printed) && !isClosed) await shortPause();
  assert.match(printed, text);
  return printed;
}

test(
  "--open keeps the page's secret URL off the browser's command line by using an owner-only temporary file",
  options,
  async (t) => {
    const run = join(program.home, 'run.jsonl');
    const port = String(await reservePorts(3));
    const lab = join(program.home, 'starter');
    await program.run('lab', 'init', lab, '--solution');
    const labNode = ['--', process.execPath, join(lab, 'raft.mjs')];
    const verbs = [
      ['up', '--open', '--headless', '-p', port, '--record', run],
      ['attach', '--open'],
      ['replay', '--open', run],
      ['world', '--open'],
      ['exercise', '--open', '1; 1; 1'],
      ['lab', 'break', '--open'],
      ['lab', 'up', '--open', '--name', 'lab', '-n', '1', '-p', '0', ...labNode],
    ];
    const children: ChildProcess[] = [];
    for (const words of verbs) {
      const folder = join(program.home, `opener-${children.length}`);
      const script = 'echo "$*" >said; cp -p "$1" copy; mv copy opened';
      const child = startWithOpener(t, folder, script, ...words);
      children.unshift(child);
      const printed = await untilPrinted(child, /^page: .*\n/m);
      await fileAppears(join(folder, 'opened'));
      const opened = readFileSync(join(folder, 'opened'), 'utf8');
      const [, address] = /content="0; url=(http[^"]+)"/.exec(opened) ?? [];
      assert.ok(printed.includes(`page: ${address}\n`), `${printed} ${opened}`);
      assert.equal(statSync(join(folder, 'opened')).mode & 0o777, 0o600);
      assert.ok(!readFileSync(join(folder, 'said'), 'utf8').includes('http'));
    }
    for (const child of children) {
      child.kill('SIGTERM');
      await once(child, 'exit');
    }
    assert.deepEqual(readdirSync(temporary), []);
  },
);

test(
  'if no browser can be started, `lesson --open` prints the URL of the web page and runs the lesson anyway',
  options,
  async (t) => {
    const words = ['lesson', 'first-write', '--open', '--auto', '--pace', '0'];
    const folder = join(program.home, 'none');
    const child = startWithOpener(t, folder, 'exit 3', ...words);
    const closed = once(child, 'close');
    await untilPrinted(child, /^page: http\S+ \(found no browser .*\)\n[\s\S]*\ndone\n/m);
    assert.deepEqual(await closed, [0, null]);
  },
);
