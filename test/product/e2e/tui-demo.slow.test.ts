/** Two classroom demonstrations, driven by key presses in a real terminal with five nodes. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { before, test } from 'node:test';
import { type MessageNote, termOf } from '../../../src/core/control/index.ts';
import { shortPause } from '../../helpers/load.ts';
import { Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { retryUntil } from '../../helpers/retries.ts';
import { missing } from '../../helpers/tools.ts';
import { TuiDriver } from './tui.ts';

const options = { skip: missing('tmux'), timeout: 240_000 };

const file = fileScope();
let program: Program;
let tui: TuiDriver;

before(async () => {
  if (options.skip) return;
  program = Program.create(file);
  const size = { columns: 120, rows: 40 };
  const env = { NO_COLOR: undefined };
  // Use the product's default timing, because that is what an audience sees.
  tui = await TuiDriver.open(file, { program, nodes: 5, ...size, env, timing: [] });
});

const reportOf = (id: string) => tui.view().nodes.find((node) => node.id === id)?.report;

test(
  'the terminal UI shows a minority leader dropping its uncommitted entries after a partition heals',
  options,
  async () => {
    let minority: string[] = [];
    await tui.untilReady();
    // Slow the clock down, so that the leader has not yet stepped down when the writes arrive.
    await tui.waitForScreen(/ {2}0\.5x/, '1', '[');
    await tui.waitForScreen(/ {2}0\.2x/, '[');
    await tui.waitForScreen(/ {2}0\.1x/, '[');
    await retryUntil('the leader stepped down before it was written to', async () => {
      await tui.untilReady();
      const leader = tui.leader();
      const others = tui.view().nodes.flatMap(({ id }) => (id === leader ? [] : [id]));
      minority = [leader, others[0] ?? ''];
      for (const id of minority) {
        await tui.select(id);
        for (const other of others.slice(1)) {
          await tui.perform(`cut ${id} ${other}`, 'c', other.slice(1));
        }
      }
      await tui.waitForScreen(/w stop writes/, 'w');
      await tui.until(() => isAhead(leader) || reportOf(leader)?.role !== 'leader');
      const isCut = isAhead(leader);
      await tui.waitForScreen(/w write /, 'w');
      if (!isCut) await tui.perform('heal', 'h');
      return isCut;
    });
    for (const speed of ['0.2', '0.5', '1']) {
      await tui.perform(`speed ${speed}`, ']');
    }
    const [deposed = ''] = minority;
    await tui.until(() => !minority.includes(tui.leader()) && tui.leader() !== '');
    await tui.waitForScreen(/events matching dropped/, '/', 'dropped', 'Enter');
    await tui.waitForScreen(new RegExp(`${deposed} dropped entr`), 'h');
    await tui.untilReady();
    assert.ok(tui.terminal.colouredScreen().includes('\x1b['));
    await tui.waitForScreen(/All events ─/, 'Escape');
  },
);

function isAhead(id: string): boolean {
  const report = reportOf(id);
  return report !== undefined && report !== null && report.lastLogIndex > report.commitIndex;
}

test(
  "the `n` key steps through an election one message at a time while the cluster's clock is stopped",
  options,
  async () => {
    await retryUntil('time stopped during an election', async () => {
      await tui.untilReady();
      await tui.waitForScreen(/time is stopped: n runs the first/, '1', 'Space');
      await tui.until(({ held }) => held.length > 0);
      if (tui.leader() !== '') return true;
      await tui.perform('speed 1', 'Space');
      return false;
    });
    const term = termOf(tui.view());
    await tui.perform('kill leader', 'L');
    await tui.until(() => tui.leader() === '');
    await stepTo('PreVote');
    await stepTo('RequestVote');
    while (tui.leader() === '') await step();
    assert.ok(termOf(tui.view()) > term);
    await tui.waitForScreen(
      new RegExp(`^ leader ${tui.leader()} in term .*┏ ▸?${tui.leader()} `, 's'),
    );
    await tui.perform('speed 1', 'Space');
  },
);

/**
 * While time is stopped, runs the next pending message or timer, and waits until the cluster's reported state has
 * changed.
 */
async function step(): Promise<void> {
  const before = tui.view().held;
  tui.press('n');
  await tui.until(({ held }) => held !== before);
}

/**
 * Runs pending messages and timers until the screen shows a message of this type as the next one. If the cluster
 * already reports it as next, just waits for the screen to catch up.
 */
async function stepTo(type: MessageNote['type']): Promise<void> {
  const line = new RegExp(`next +n\\d → n\\d +${type} `);
  while (!line.test(tui.terminal.screen())) {
    const [next] = tui.view().held;
    if (next?.type === 'message' && next.message.type === type) await shortPause();
    else await step();
  }
}

test('Ctrl-C quits the terminal UI with exit code 0 and nothing on stderr', options, async () => {
  await tui.waitForScreen(/ended with 0/, 'C-c');
  assert.equal(readFileSync(`${program.home}/stderr`, 'utf8'), '');
});
