/** A lesson below the panels of its cluster, in a real terminal. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Program, programFile } from '../helpers/program.js';
import { fileEnding } from '../helpers/resources.js';
import { missing } from '../helpers/tools.js';
import { Terminal } from './terminal.js';

const options = { skip: missing('tmux'), timeout: 240_000 };
const file = fileEnding();

function open(): { terminal: Terminal; program: Program } {
  const program = Program.create(file);
  const env = { ...program.env, TERM: 'xterm-256color' };
  const terminal = new Terminal(file, 100, 36, env);
  return { terminal, program };
}

function run(terminal: Terminal, line: string): void {
  terminal.keys(`${process.execPath} ${programFile} lesson ${line}; echo ended with $?`, 'Enter');
}

/** Presses L until there is a leader to kill. */
async function killLeader(terminal: Terminal): Promise<void> {
  for (let isDone = false; !isDone; ) {
    // Clears the message line, so that an earlier answer is not taken for this one.
    terminal.keys('n');
    await terminal.shows(/time is running; press space to stop it/);
    terminal.keys('L');
    const screen = await terminal.shows(/^(you did|failed): leto-cluster .*kill leader/m);
    isDone = screen.includes('you did');
  }
}

test(
  'a student does a step with the keys of the panels, goes back, and leaves in the middle',
  options,
  async () => {
    const { terminal } = open();
    run(terminal, 'election');
    await terminal.shows(/^Who leads, .* 1\/5 Write a key [\s\S]*^Enter do it for me/m);
    terminal.keys('Enter');
    await terminal.shows(/^Enter next: Kill the leader/m);
    terminal.keys('Enter');
    await terminal.shows(/2\/5 Kill the leader [\s\S]* :kill leader/);
    await killLeader(terminal);
    await terminal.shows(/^= n\d leads term \d, after [\s\S]*^Enter next: Restart the old leader/m);
    terminal.keys('B');
    await terminal.shows(/^A new cluster starts for step 1/m);
    await terminal.shows(/1\/5 Write a key [\s\S]*^Enter do it for me/m);
    terminal.keys('q');
    const screen = await terminal.shows(/ended with 1/);
    assert.match(screen, /leto-cluster: stopped in step 1 of 5/);
  },
);

test(
  'with --auto a presenter goes on with space, and an old report is not lost',
  options,
  async () => {
    const { terminal, program } = open();
    const report = join(program.home, 'old.md');
    writeFileSync(report, 'old');
    run(terminal, `first-write --report ${report}`);
    await terminal.shows(/old\.md exists\. Replace it\? \[y\/N\]/);
    terminal.keys('n', 'Enter');
    await terminal.shows(/old\.md stays as it is; choose another --report\nended with 2/);
    run(terminal, 'first-write --auto --pace 1h');
    await terminal.shows(/^space do it for me/m);
    terminal.keys('Space');
    await terminal.shows(/^space next: Ask a follower/m);
    terminal.keys('q');
    await terminal.shows(/ended with 1/);
  },
);
