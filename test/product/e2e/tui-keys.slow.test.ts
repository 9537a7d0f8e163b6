/** Every key of the terminal UI, pressed in a real terminal on a real cluster. */

import assert from 'node:assert/strict';
import { rmSync, statSync } from 'node:fs';
import { before, test } from 'node:test';
import { keyBindings } from '../../../src/core/control/index.ts';
import { eventRuns, runWords } from '../../../src/screens/picture/index.ts';
import { Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { retryUntil } from '../../helpers/retries.ts';
import { missing } from '../../helpers/tools.ts';
import { card, lastAction, noPrompt, selected } from './screen-patterns.ts';
import { TuiDriver } from './tui.ts';

const options = { skip: missing('tmux'), timeout: 240_000 };

const file = fileScope();
let program: Program;
let tui: TuiDriver;

before(async () => {
  if (options.skip) return;
  program = Program.create(file);
  const size = { columns: 80, rows: 24 };
  tui = await TuiDriver.open(file, { program, nodes: 3, ...size });
});

const node = (id: string) => tui.view().nodes.find((one) => one.id === id);
const state = (id: string) => node(id)?.state;
const follower = () => tui.view().nodes.find(({ id }) => id !== tui.leader())?.id ?? '';

/** Returns whether an event of this kind has happened to the node. */
const happened = (event: string, id: string | null) =>
  tui.view().events.some((one) => one.event === event && one.node === id);

test('pressing j, k or an arrow key selects the next or previous node', options, async () => {
  await tui.select('n1');
  await tui.waitForScreen(selected('n2'), 'j');
  await tui.waitForScreen(selected('n3'), 'Down');
  await tui.waitForScreen(selected('n2'), 'Up');
  await tui.waitForScreen(selected('n1'), 'k');
  await tui.waitForScreen(selected('n2'), 'Right');
  await tui.waitForScreen(selected('n1'), 'Left');
});

test('x kills the selected node, and r restarts it only if it is dead', options, async () => {
  const id = follower();
  await tui.select(id);
  await tui.perform(`kill ${id}`, 'x');
  await tui.until(() => state(id) === 'dead');
  await tui.perform(`restart ${id}`, 'r');
  await tui.until(() => state(id) === 'running');
  await tui.waitForScreen(new RegExp(`${id} is running: only a dead node`), 'r');
});

test('p pauses the selected node and resumes it', options, async () => {
  const id = follower();
  await tui.select(id);
  await tui.perform(`pause ${id}`, 'p');
  await tui.until(() => state(id) === 'paused');
  await tui.waitForScreen(card(id, '‖ PAUSED'));
  await tui.perform(`resume ${id}`, 'p');
  await tui.until(() => state(id) === 'running');
});

test(
  't transfers leadership to the selected node, s makes it take a snapshot',
  options,
  async () => {
    await tui.untilReady();
    const id = follower();
    await tui.select(id);
    await tui.performWhenReady(`transfer ${id}`, 't');
    await tui.until(() => tui.leader() === id);
    await tui.performWhenReady(`snapshot ${id}`, 's');
    await tui.until(() => (node(id)?.report?.snapshotIndex ?? 0) > 0);
  },
);

test(
  'pressing "c" cuts or restores a network link, "i" isolates a node, and "h" restores all links',
  options,
  async () => {
    await tui.select('n1');
    const cuts = (count: number) => tui.until(({ links }) => links.length === count);
    await tui.waitForScreen(/cut or heal link n1 to: \[n2\] +n3/, 'c');
    await tui.perform('cut n1 n3', '3');
    await cuts(2);
    await tui.waitForScreen(/link n1 to: \[n2\] +n3/, 'c');
    await tui.waitForScreen(/link n1 to: +n2 +\[n3\]/, 'Right');
    await tui.waitForScreen(/link n1 to: \[n2\] +n3/, 'Left');
    await tui.perform('heal n1 n3', 'Right', 'Enter');
    await cuts(0);
    await tui.perform('isolate n1', 'i');
    await cuts(4);
    await tui.perform('heal', 'h');
    await cuts(0);
  },
);

test('m cuts the leader off, which takes a write that it cannot commit', options, async () => {
  await tui.untilReady();
  const id = tui.leader();
  await tui.waitForScreen(/UNCERTAIN/, 'm');
  await tui.perform('heal', 'h');
  await tui.until(() => happened('truncated', id));
  await tui.untilReady();
  tui.press('Escape');
  await tui.waitForScreen(/^(?!.*╭ Client)/s);
  await tui.select('n1');
});

test(
  "pressing D opens a menu that sets a node's disk to slow or back to normal",
  options,
  async () => {
    await tui.waitForScreen(/set the disk of n1 to: \[1 ok\] +2 slow/, 'D');
    await tui.perform('disk n1 slow 100', '2');
    await tui.until(() => happened('diskChanged', 'n1'));
    await tui.perform('disk n1 ok', 'D', '1');
  },
);

test(
  'P partitions the nodes, C cuts a link one way, l makes a link lossy, and u undoes a change',
  options,
  async () => {
    const faults = () => JSON.stringify(tui.view().links.map(({ from, to }) => [from, to]));
    const links = (pairs: readonly (readonly [string, string])[]) =>
      tui.until(() => faults() === JSON.stringify(pairs));
    const both = [
      ['n1', 'n3'],
      ['n2', 'n3'],
      ['n3', 'n1'],
      ['n3', 'n2'],
    ] as const;
    await tui.waitForScreen(/groups: 12 3_ +n1,n2 \| n3/, 'P', '12 3');
    await tui.perform('partition n1,n2 n3', 'Enter');
    await tui.waitForScreen(/✂ n1 n2 \| n3/);
    await links(both);
    await tui.perform('heal', 'h');
    await links([]);
    await tui.perform('undo.*', 'u');
    await links(both);
    await tui.perform('heal', 'h');
    await tui.select('n1');
    await tui.waitForScreen(/lose what n1 sends to: \[n2\] +n3/, 'C');
    await tui.perform('cut n1 n3 --one-way', '3');
    await links([['n1', 'n3']]);
    await tui.perform('undo.*', 'u');
    await links([]);
    await tui.waitForScreen(/the link n1 to n2: \[1 healthy\]/, 'l', '2');
    await tui.perform('link n1 n2 --drop 0.3', '2');
    await tui.waitForScreen(/2 links? lossy|1 link lossy/);
    await tui.perform('undo.*', 'u');
    await links([]);
    // The screen must show the action as a valid shell command, and in a shell `undo` takes no arguments.
    assert.match(tui.terminal.screen(), lastAction('undo'));
  },
);

test(
  "pressing e fires the selected node's election timeout, and pressing R starts or stops recording the cluster to a file",
  options,
  async () => {
    await tui.untilReady();
    await tui.select(follower());
    await tui.performWhenReady('timeout n\\d', 'e');
    await tui.waitForScreen(/REC 0:0[1-9]/, 'R');
    await tui.until(({ faults }) => faults.recording !== null);
    const { file = '' } = tui.view().faults.recording ?? {};
    await tui.perform('record --stop', 'R');
    await tui.until(({ faults }) => faults.recording === null);
    assert.ok(statSync(file).size > 0);
    rmSync(file);
  },
);

/** While time is stopped, runs the next pending message or timer, and resolves when the list of pending ones has changed. */
async function step(): Promise<void> {
  const before = JSON.stringify(tui.view().held);
  await tui.perform('step', 'n');
  await tui.until(({ held }) => JSON.stringify(held) !== before);
}

/**
 * Presses a key that acts only on a pending message, and retries until that works. The first pending event may be a
 * timer instead, or may run before the key press arrives.
 */
async function actOnMessage(key: string, verb: string): Promise<void> {
  await retryUntil('a key met a timer instead of a message', async () => {
    do await step();
    while (tui.view().held[0]?.type !== 'message');
    if (await tui.tryPerform(`${verb} \\w+`, key)) return true;
    // Press a harmless key to clear the error line. Otherwise the next attempt would take that error for its own
    // result.
    await tui.waitForScreen(/Next: press n/, '4');
    return false;
  });
}

test(
  "with the cluster's clock stopped, pressing b delays an in-flight message, Backspace drops one, and Enter delivers one or fires a timer",
  options,
  async () => {
    await tui.untilReady();
    await tui.waitForScreen(/time is stopped: n runs the first of these/, '4', 'Space');
    await actOnMessage('b', 'delay');
    await actOnMessage('BSpace', 'lose');
    await tui.perform('run \\w+', 'Enter');
    await tui.perform('speed 1', 'Space');
    await tui.waitForScreen(/^(?!.* Messages )/s, '1', 'Escape');
  },
);

test(
  'pressing "[" or "]" changes the cluster\'s clock speed, Space stops the clock, "S" starts it, "n" steps to the next message or timer, and "f" to the next notable event',
  options,
  async () => {
    const speed = (wanted: number) => tui.until((view) => view.speed === wanted);
    await tui.perform('speed 0.5', '[');
    await speed(0.5);
    await tui.perform('speed 1', ']');
    await speed(1);
    await tui.waitForScreen(/time is stopped: n runs the first of these/, 'Space');
    await speed(0);
    await tui.until(({ held }) => held.length > 0);
    await step();
    const id = follower();
    await tui.perform(`timeout ${id}`, ':', `timeout ${id}`, 'Enter');
    await tui.waitForScreen(/\n n\d (refused|voted|is a candidate) /, 'f');
    await tui.perform('speed 1', 'S');
    await speed(1);
  },
);

test(
  'pressing T makes the election timers expire together, and pressing L kills the leader',
  options,
  async () => {
    await tui.performWhenReady('align', 'T');
    await tui.until(() => happened('timersAligned', null));
    await tui.performWhenReady('kill leader', 'L');
    await tui.until(({ nodes }) => nodes.some(({ state }) => state === 'dead'));
    await tui.until(() => tui.leader() !== '');
    await tui.perform('restart n\\d', 'r');
    await tui.untilReady();
  },
);

test(
  'pressing "a" adds a voter, "A" adds a learner, "V" promotes the learner, and "d" removes a node after confirmation',
  options,
  async () => {
    await tui.performWhenReady('add', 'a');
    const isVoter = () => node('n4')?.report?.voter;
    await tui.until(() => isVoter() === true);
    await tui.select('n4');
    await tui.waitForScreen(/remove n4 from the cluster\?/, 'd');
    await tui.waitForScreen(noPrompt, 'x');
    assert.equal(state('n4'), 'running');
    await tui.waitForScreen(/\(y\/N\)/, 'd');
    await tui.performWhenReady('remove n4', 'y');
    await tui.until(() => node('n4') === undefined);
    await tui.performWhenReady('add --learner', 'A');
    await tui.until(() => isVoter() === false);
    await tui.select('n4');
    await tui.performWhenReady('promote n4', 'V');
    await tui.until(() => isVoter() === true);
    await tui.select('n4');
    await tui.waitForScreen(/\(y\/N\)/, 'd');
    await tui.performWhenReady('remove n4', 'y');
    await tui.until(({ nodes }) => nodes.length === 3);
  },
);

test(
  'the : prompt sends a Redis command to the selected node, and Up recalls the last command',
  options,
  async () => {
    await tui.untilReady();
    await tui.select(tui.leader());
    const written = await tui.waitForScreen(
      /n\d> set a "b c" +│\n│ (OK|✗)/,
      ':',
      'set a "b c"',
      'Enter',
    );
    assert.match(written, /\n│ OK/);
    await tui.waitForScreen(/> set a "b c"_/, ':', 'Up');
    await tui.waitForScreen(/> get a_/, 'C-u', 'get a');
    assert.match(
      await tui.waitForScreen(/> get a +│\n│ ("b c"|✗)/, 'Enter'),
      /> get a +│\n│ "b c"/,
    );
  },
);

test(
  "Space stops the cluster's clock and opens the Messages panel, even right after a Redis command",
  options,
  async () => {
    await tui.perform('speed 0', 'Space');
    const screen = tui.terminal.screen();
    await tui.perform('speed 1', 'Space');
    assert.match(screen, /╭ Messages /);
  },
);

test(
  'the ":" prompt runs leto-cluster commands such as pause, with Tab completion, and the ">" prompt sends Redis commands',
  options,
  async () => {
    const id = follower();
    await tui.waitForScreen(/leto-cluster pause _ n1 n2 n3 leader/, ':', 'pa', 'Tab', 'u', 'Tab');
    await tui.perform(`pause ${id}`, id, 'Enter');
    await tui.until(() => state(id) === 'paused');
    await tui.perform('resume all', ':', 'resume all', 'Enter');
    await tui.waitForScreen(/> ping +│\n│ PONG/, '>', 'ping', 'Enter');
    await tui.waitForScreen(/in any panel:/, ':', 'help', 'Enter');
    await tui.waitForScreen(/LEADER[\s\S]*╭ Client /, 'Escape');
  },
);

test(
  'w starts continuous writes to the leader, and pressing w again stops them',
  options,
  async () => {
    await tui.untilReady();
    await tui.waitForScreen(/writes succeed[\s\S]* \d+ writes acknowledged/, 'w');
    await tui.waitForScreen(/^.*accepts writes[\s\S]* \d+ writes acknowledged, all read back/, 'w');
    // Expect two keys: the one that the continuous writes use, and `a` from an earlier test.
    await tui.until(({ nodes }) => nodes.every(({ report }) => report?.keys === 2));
  },
);

/** Returns a pattern for a whole screen on which the panel with this digit has the focus. */
function focused(digit: number): RegExp {
  const title = ['Logs', 'Links', 'Messages', 'All events', 'Inspector', 'Client'][digit - 2];
  // While the node list has the focus, no panel title has the ▶ marker.
  const panels = title ? `.*▶ ${title}.*` : '[^▶]*▸n\\d [^▶]*';
  return new RegExp(`^[^\\n]* in term ${panels}${noPrompt.source}`, 's');
}

test(
  'digits, Tab and Shift-Tab move between panels, + and _ zoom, Esc goes back',
  options,
  async () => {
    for (const digit of [7, 6, 5, 4, 3, 2, 1])
      await tui.waitForScreen(focused(digit), String(digit));
    await tui.waitForScreen(focused(7), 'BTab');
    await tui.waitForScreen(focused(1), 'Tab');
    await tui.waitForScreen(focused(2), 'Tab');
    const alone = /^.* in term .*\n▶ Logs/;
    await tui.waitForScreen(alone, '+');
    await tui.waitForScreen(/LEADER[\s\S]*▶ Logs/, '_');
    await tui.waitForScreen(alone, '+');
    await tui.waitForScreen(/LEADER[\s\S]*▶ Logs/, 'Escape');
  },
);

test(
  "/ filters the events panel by text, and the list of a node's stored keys by prefix",
  options,
  async () => {
    await tui.waitForScreen(/events matching killed[\s\S]*n\d was killed/, '5', '/', 'killed');
    const screen = await tui.waitForScreen(noPrompt, 'Enter');
    assert.doesNotMatch(screen, /is a candidate/);
    await tui.waitForScreen(/▶ All events ─/, 'Escape');
    await tui.waitForScreen(/2 keys ─[\s\S]*a = /, '6', '+');
    await tui.waitForScreen(/1 key with prefix tri/, '/', 'tri', 'Enter');
    await tui.waitForScreen(/LEADER[\s\S]*▶ Inspector: n/, 'Escape');
    const unfiltered = await tui.waitForScreen(/^(?!.*with prefix).*▶ Inspector/s, 'Escape');
    assert.match(unfiltered, /2 keys ─/);
  },
);

test('the scroll keys move to the oldest events and back to the newest', options, async () => {
  // On a busy machine the startup may log extra events, so look up which one is the oldest.
  const [run] = eventRuns(tui.view().events, '');
  assert.ok(run);
  const oldest = new RegExp(runWords(run).text.split(':')[0] ?? '');
  await tui.waitForScreen(/events, 1 back/, '5', 'k');
  await tui.waitForScreen(/events, 11 back/, 'PageUp');
  await tui.waitForScreen(/events, 1 back/, 'PageDown');
  await tui.waitForScreen(oldest, 'g');
  await tui.waitForScreen(/▶ All events ─/, 'G');
  await tui.waitForScreen(oldest, 'Home');
  await tui.waitForScreen(/▶ All events ─/, 'End');
  await tui.waitForScreen(/(Logs|index) .*\[\d+\]/, '2', 'Left');
  await tui.waitForScreen(/▶ Logs (─+╮\n│ index)?[ \d]+[^[\n]*\n/, 'Escape');
});

test('? shows the key bindings of the focused panel', options, async () => {
  for (const [at, panel] of [
    'nodes',
    'log',
    'links',
    'messages',
    'events',
    'inspector',
    'client',
  ].entries()) {
    await tui.waitForScreen(new RegExp(`${panel}: `), String(at + 1), '?');
    await tui.waitForScreen(focused(at + 1), at % 2 === 0 ? '?' : 'Escape');
  }
});

test('Ctrl-L redraws the screen after another program wrote to it', options, async () => {
  tui.terminal.overwrite('\x1b[2Jforeign text');
  await tui.waitForScreen(/^.* in term [\s\S]*q quit/, 'C-l');
  assert.doesNotMatch(tui.terminal.screen(), /foreign text/);
});

test(
  'every panel fits at 60x15 and 120x40, and NO_COLOR removes all colours',
  options,
  async () => {
    for (const [columns, rows] of [
      [60, 15],
      [120, 40],
    ] as const) {
      tui.terminal.resize(columns, rows);
      // Wait until the program has noticed the new size and redrawn the screen.
      await tui.terminal.shows(new RegExp(`^(.*\\n){${rows - 1}}.*q quit`));
      for (const digit of [7, 6, 5, 4, 3, 2, 1]) {
        const screen = await tui.waitForScreen(focused(digit), String(digit));
        assert.match(screen.split('\n')[rows - 1] ?? '', noPrompt, screen);
      }
    }
    const screen = tui.terminal.screen();
    for (const title of ['Logs', 'Links', 'Messages', 'Events', 'Inspector', 'Client'])
      assert.match(screen, new RegExp(`╭ ${title}`));
    assert.ok(!tui.terminal.colouredScreen().includes('\x1b['));
  },
);

test(
  'q asks for confirmation and stops the cluster (also checks that this file tests every key binding)',
  options,
  async () => {
    await tui.waitForScreen(/stop the cluster\?/, 'q');
    await tui.waitForScreen(/ended with 0/, 'y');
    assert.equal((await program.run('status')).code, 3);
    const names: Record<string, string> = {
      '↑': 'Up',
      '↓': 'Down',
      '←': 'Left',
      '→': 'Right',
      'Shift-Tab': 'BTab',
      space: 'Space',
      Esc: 'Escape',
      'Ctrl-L': 'C-l',
      'Ctrl-C': 'q',
      // Ctrl-Z is tested in terminal.slow.test.ts, which has a shell to return to.
      'Ctrl-Z': 'q',
    };
    const keys = keyBindings('cluster', 'terminal').flatMap((binding) =>
      binding.keys.map((key) => names[key] ?? key),
    );
    assert.deepEqual(
      keys.filter((key) => !tui.pressed.has(key)),
      [],
    );
  },
);
