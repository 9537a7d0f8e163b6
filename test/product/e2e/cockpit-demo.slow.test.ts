/** Two classroom demonstrations, driven by key presses in a real terminal with five nodes. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { before, test } from 'node:test';
import { type MessageNote, termOf } from '../../../src/core/control/index.js';
import { retryUntil } from '../../helpers/leto.js';
import { turn } from '../../helpers/load.js';
import { Program } from '../../helpers/program.js';
import { fileEnding } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';
import { Cockpit } from './cockpit.js';

const options = { skip: missing('tmux'), timeout: 240_000 };

const file = fileEnding();
let program: Program;
let cockpit: Cockpit;

before(async () => {
  if (options.skip) return;
  program = Program.create(file);
  const size = { columns: 120, rows: 40 };
  const env = { NO_COLOR: undefined };
  // Use the product's default timing, because that is what an audience sees.
  cockpit = await Cockpit.open(file, { program, nodes: 5, ...size, env, timing: [] });
});

const reportOf = (id: string) => cockpit.view().nodes.find((node) => node.id === id)?.report;

test(
  'entries that a minority could not commit vanish when the network heals',
  options,
  async () => {
    let minority: string[] = [];
    await cockpit.untilReady();
    // Slow the clock down, so that the leader has not yet stepped down when the writes arrive.
    await cockpit.isSeen(/ {2}0\.5x/, '1', '[');
    await cockpit.isSeen(/ {2}0\.2x/, '[');
    await cockpit.isSeen(/ {2}0\.1x/, '[');
    await retryUntil('the leader stepped down before it was written to', async () => {
      await cockpit.untilReady();
      const leader = cockpit.leader();
      const others = cockpit.view().nodes.flatMap(({ id }) => (id === leader ? [] : [id]));
      minority = [leader, others[0] ?? ''];
      for (const id of minority) {
        await cockpit.select(id);
        for (const other of others.slice(1)) {
          await cockpit.does(`cut ${id} ${other}`, 'c', other.slice(1));
        }
      }
      await cockpit.isSeen(/w stop writes/, 'w');
      await cockpit.until(() => isAhead(leader) || reportOf(leader)?.role !== 'leader');
      const isCut = isAhead(leader);
      await cockpit.isSeen(/w write /, 'w');
      if (!isCut) await cockpit.does('heal', 'h');
      return isCut;
    });
    for (const speed of ['0.2', '0.5', '1']) {
      await cockpit.does(`speed ${speed}`, ']');
    }
    const [deposed = ''] = minority;
    await cockpit.until(() => !minority.includes(cockpit.leader()) && cockpit.leader() !== '');
    await cockpit.isSeen(/events matching dropped/, '/', 'dropped', 'Enter');
    await cockpit.isSeen(new RegExp(`${deposed} dropped entr`), 'h');
    await cockpit.untilReady();
    assert.ok(cockpit.terminal.colouredScreen().includes('\x1b['));
    await cockpit.isSeen(/All events ─/, 'Escape');
  },
);

function isAhead(id: string): boolean {
  const report = reportOf(id);
  return report !== undefined && report !== null && report.lastLogIndex > report.commitIndex;
}

test('an election can be stepped through, message by message', options, async () => {
  await retryUntil('time stopped during an election', async () => {
    await cockpit.untilReady();
    await cockpit.isSeen(/time is stopped: n runs the first/, '1', 'Space');
    await cockpit.until(({ held }) => held.length > 0);
    if (cockpit.leader() !== '') return true;
    await cockpit.does('speed 1', 'Space');
    return false;
  });
  const term = termOf(cockpit.view());
  await cockpit.does('kill leader', 'L');
  await cockpit.until(() => cockpit.leader() === '');
  await stepTo('PreVote');
  await stepTo('RequestVote');
  while (cockpit.leader() === '') await step();
  assert.ok(termOf(cockpit.view()) > term);
  await cockpit.isSeen(
    new RegExp(`^ leader ${cockpit.leader()} in term .*┏ ▸?${cockpit.leader()} `, 's'),
  );
  await cockpit.does('speed 1', 'Space');
});

/** Runs one held event, and waits until the view reflects it. */
async function step(): Promise<void> {
  const before = cockpit.view().held;
  cockpit.press('n');
  await cockpit.until(({ held }) => held !== before);
}

/**
 * Steps until the screen shows a message of this type as the next event. The screen lags behind the
 * view.
 */
async function stepTo(type: MessageNote['type']): Promise<void> {
  const line = new RegExp(`next +n\\d → n\\d +${type} `);
  while (!line.test(cockpit.terminal.screen())) {
    const [next] = cockpit.view().held;
    if (next?.type === 'message' && next.message.type === type) await turn();
    else await step();
  }
}

test('Ctrl-C exits with code 0 and an empty stderr', options, async () => {
  await cockpit.isSeen(/ended with 0/, 'C-c');
  assert.equal(readFileSync(`${program.home}/stderr`, 'utf8'), '');
});
