/** `leto-cluster attach` in a real terminal. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { allServing, card, selected } from './screen-patterns.ts';
import { Terminal } from './terminal.ts';

const options = { skip: missing('tmux'), timeout: 120_000 };

const program = Program.create(fileScope());

function attach(t: TestContext): Terminal {
  const env = { ...program.env, TERM: 'xterm-256color' };
  const terminal = new Terminal(t, 80, 24, env);
  terminal.keys(`${process.execPath} ${programFile} attach; echo ended with $?`, 'Enter');
  return terminal;
}

test(
  'attach shows a cluster run by another process, and quitting leaves the cluster running',
  options,
  async (t) => {
    const port = String(await reservePorts(3));
    assert.equal((await program.run('up', '-d', '-p', port, ...steadyFlags)).code, 0);
    const terminal = attach(t);
    await terminal.shows(allServing);
    await terminal.shows(selected('n1'));
    assert.equal((await program.run('kill', 'n2')).code, 0);
    await terminal.shows(card('n2', '✗ DEAD'));
    terminal.keys('q');
    const left = await terminal.shows(/ended with 0/);
    // The command has the program's path, so the terminal may wrap it anywhere.
    assert.match(left.replaceAll(/\s/g, ''), /whichkeepsrunning;stopitwith:.*leto-cluster.*down/);
    const { nodes } = JSON.parse((await program.run('status', '--json')).stdout) as Status;
    assert.deepEqual(
      nodes.map(({ state }) => state),
      ['running', 'dead', 'running'],
    );

    terminal.keys(`clear; ${process.execPath} ${programFile} attach; echo ended with $?`, 'Enter');
    await terminal.shows(card('n2', '✗ DEAD'));
    assert.equal((await program.run('down')).code, 0);
    assert.match(await terminal.shows(/ended with 0/), /cluster default has ended/);
  },
);
