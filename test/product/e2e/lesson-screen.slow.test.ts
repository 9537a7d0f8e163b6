/** Tests lessons in a real terminal, in both layouts: below the cluster dashboard, and as slides. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Program, programFile } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { Terminal } from './terminal.ts';

const options = { skip: missing('tmux'), timeout: 240_000 };
const file = fileScope();

const lessonText = `# Mine

A write and a kill.

- version: 2
- nodes: 5

## Write

Write a key.

- do: leader> set a 1; get a
- until: \`SET a 1\` is applied on all nodes
- answer: All nodes have it.

## Count

Count.

- look: keys
- do: leader> incr b
- reply: 1
- answer: It is counted.

## Kill

Kill n2.

- do: kill n2
- until: n2 is dead
- answer: It is gone.
`;

function open(text = lessonText): { terminal: Terminal; program: Program; lesson: string } {
  const program = Program.create(file);
  const lesson = join(program.home, 'mine.md');
  writeFileSync(lesson, text);
  const env = { ...program.env, TERM: 'xterm-256color' };
  const terminal = new Terminal(file, 80, 24, env);
  return { terminal, program, lesson };
}

function run(terminal: Terminal, line: string): void {
  terminal.keys(`${process.execPath} ${programFile} lesson ${line}; echo ended with $?`, 'Enter');
}

test(
  "a student can complete lesson steps from the terminal UI's prompt, from another shell or with a shortcut key",
  options,
  async () => {
    const { terminal, program, lesson } = open();
    run(terminal, `${lesson} --port 0`);
    const [shown = ''] =
      /:n\d> set a 1; get a/.exec(await terminal.shows(/> set a 1; get a/)) ?? [];
    terminal.keys(shown, 'Enter');
    await terminal.shows(/set a 1; get a → OK; "1"[\s\S]*^ Enter next: Count/m);
    terminal.keys('Enter');
    await terminal.shows(/2\/3 Count /);
    const words = ['send', 'leader', 'incr', 'b'];
    const [, advised = ''] = /add (--name \S+)/.exec((await program.run(...words)).stderr) ?? [];
    assert.equal((await program.run(...words, ...advised.split(' '))).stdout, '(integer) 1\n');
    await terminal.shows(/b = 1[\s\S]*^ Enter next: Kill/m);
    terminal.keys('Enter');
    await terminal.shows(/3\/3 Kill /);
    terminal.keys('Down', 'x');
    await terminal.shows(/▸n2 +✗[\s\S]*^│ It is gone/m);
    terminal.keys('B');
    await terminal.shows(/2\/3 Count [\s\S]*> incr b/);
    terminal.keys('q');
    assert.match(await terminal.shows(/ended with 1/), /leto-cluster: stopped in step 2 of 3/);
  },
);

test(
  'a lesson asks before overwriting a report file, and Space skips the pause between steps during automatic playback',
  options,
  async () => {
    const { terminal, program, lesson } = open();
    const report = join(program.home, 'old.md');
    writeFileSync(report, 'old');
    run(terminal, `${lesson} --report ${report}`);
    await terminal.shows(/Replace it\? \[y\/N\]/);
    terminal.keys('n', 'Enter');
    await terminal.shows(/ended with 2/);
    assert.equal(readFileSync(report, 'utf8'), 'old');
    run(terminal, `${lesson} --port 0 --auto --pace 1h`);
    await terminal.shows(/^ Enter /m);
    terminal.keys('Space');
    await terminal.shows(/^ Enter next: Count/m);
    terminal.keys('q');
    await terminal.shows(/ended with 1/);
  },
);

test(
  'in a lesson shown as slides, a student can type a command, switch to the dashboard and kill a node',
  options,
  async () => {
    const directed = lessonText
      .replace('version: 2', 'version: 3')
      .replace(
        '- answer: All',
        '- look: logs\n- reveal: commands\n- then point: entry 2: copied\n$&',
      )
      .replace(/## Count[^#]*/, '');
    const { terminal, lesson } = open(directed);
    run(terminal, `${lesson} --port 0`);
    assert.doesNotMatch(await terminal.shows(/You can type :n1> set a 1; get a/), /leader|term|╭/i);
    terminal.keys(':n1> set a 1; get a', 'Enter');
    await terminal.shows(
      /n5.* a=1[\s\S]*↑ copied[\s\S]*Write a key\.\s+All nodes[\s\S]*^ Enter next/m,
    );
    terminal.keys('v');
    await terminal.shows(/LEADER/);
    terminal.keys('v');
    await terminal.shows(/↑ copied/);
    terminal.keys('Enter');
    await terminal.shows(/2\/2 Kill /);
    terminal.keys('x');
    await terminal.shows(/choose a node with ↑↓, then press x again/);
    terminal.keys('Down', 'x');
    await terminal.shows(/n2.◂✗ dead[\s\S]*It is gone/);
    terminal.keys('q');
    await terminal.shows(/ended with/);
  },
);

test(
  'a presenter continues with Space, also after wrong keys, and can start again at the step that q has left',
  options,
  async () => {
    const { terminal } = open();
    run(terminal, 'workshop --port 0 --step log-repair:3');
    const question = /3\/10 Log Matching[\s\S]*Enter see what happens/;
    await terminal.shows(question);
    terminal.keys('S');
    await terminal.shows(/Time has moved on[\s\S]*O restore/);
    terminal.keys('Space');
    await terminal.shows(/n5.*c=10[\s\S]*This is Log Matching[\s\S]*Enter next/);
    // Neither of these can finish while time is stopped.
    for (const [step, key, notice] of [
      [/4\/10 [\s\S]*Enter next/, 'a', /You ran "add"/],
      [/5\/10 [\s\S]*Enter see what happens/, 'w', /You started background writes/],
    ] as const) {
      terminal.keys('Space');
      await terminal.shows(step);
      terminal.keys(key);
      await terminal.shows(notice);
    }
    terminal.keys('q');
    await terminal.shows(/--step log-repair:5\s[\s\S]*ended with 1/);
  },
);
