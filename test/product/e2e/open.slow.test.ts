/** `--open` leads a browser to the page, and tells the page's secret to nobody else. */

import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { turn } from '../../helpers/load.js';
import { reservePorts } from '../../helpers/ports.js';
import { fileAppears, Program, programFile } from '../../helpers/program.js';
import { type Ending, endWithTest, fileEnding } from '../../helpers/resources.js';

// Other systems open files by other programs.
const options = { skip: process.platform === 'linux' ? false : 'the fake browser needs Linux' };

const program = Program.create(fileEnding());
/** Where the program keeps the file that leads to the page. */
const temporary = join(program.home, 'tmp');
mkdirSync(temporary);

/** Starts the program with this shell script as the one that opens files. It runs in `folder`. */
function startWithOpener(
  t: Ending,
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

/** Goes on reading afterwards: a cluster ends when nobody reads what it prints. */
async function untilPrinted(child: ChildProcess, text: RegExp): Promise<string> {
  let printed = '';
  let isClosed = false;
  child.stdout?.on('data', (chunk) => {
    printed += chunk;
  });
  child.once('close', () => {
    isClosed = true;
  });
  while (!text.test(printed) && !isClosed) await turn();
  assert.match(printed, text);
  return printed;
}

test(
  'each verb with a page opens it by a private file, which is gone at the end',
  options,
  async (t) => {
    const run = join(program.home, 'run.jsonl');
    const port = String(await reservePorts(3));
    const verbs = [
      ['up', '--headless', '-p', port, '--record', run],
      ['attach'],
      ['replay', run],
      ['world'],
    ];
    const children: ChildProcess[] = [];
    for (const words of verbs) {
      const folder = join(program.home, words[0] ?? '');
      const script = 'echo "$*" >said; cp -p "$1" copy; mv copy opened';
      const child = startWithOpener(t, folder, script, ...words, '--open');
      children.unshift(child);
      const printed = await untilPrinted(child, /^page: .*\n/m);
      await fileAppears(join(folder, 'opened'));
      const opened = readFileSync(join(folder, 'opened'), 'utf8');
      const [, address] = /content="0; url=(http[^"]+#[^"]+)"/.exec(opened) ?? [];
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

test('without a browser the page is there, and its address says what to do', options, async (t) => {
  const words = ['lesson', 'first-write', '--open', '--auto', '--pace', '0'];
  const folder = join(program.home, 'none');
  const child = startWithOpener(t, folder, 'exit 3', ...words);
  const closed = once(child, 'close');
  await untilPrinted(child, /^page: http\S+ \(found no browser .*\)\n[\s\S]*\ndone\n/m);
  assert.deepEqual(await closed, [0, null]);
});
