/** Every key of the terminal UI, pressed in a real terminal on a real cluster. */

import assert from 'node:assert/strict';
import { rmSync, statSync } from 'node:fs';
import { before, test } from 'node:test';
import { keyBindings } from '../../../src/core/control/index.js';
import { eventRuns, runWords } from '../../../src/screens/picture/index.js';
import { retryUntil } from '../../helpers/leto.js';
import { Program } from '../../helpers/program.js';
import { fileEnding } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';
import { Cockpit } from './cockpit.js';
import { card, lastAction, noPrompt, selected } from './screen-patterns.js';

const options = { skip: missing('tmux'), timeout: 240_000 };

const file = fileEnding();
let program: Program;
let cockpit: Cockpit;

before(async () => {
  if (options.skip) return;
  program = Program.create(file);
  const size = { columns: 80, rows: 24 };
  cockpit = await Cockpit.open(file, { program, nodes: 3, ...size });
});

const node = (id: string) => cockpit.view().nodes.find((one) => one.id === id);
const state = (id: string) => node(id)?.state;
const follower = () => cockpit.view().nodes.find(({ id }) => id !== cockpit.leader())?.id ?? '';

/** Returns whether an event of this kind has happened to the node. */
const happened = (event: string, id: string | null) =>
  cockpit.view().events.some((one) => one.event === event && one.node === id);

test('the arrow keys, j and k select a node', options, async () => {
  await cockpit.select('n1');
  await cockpit.isSeen(selected('n2'), 'j');
  await cockpit.isSeen(selected('n3'), 'Down');
  await cockpit.isSeen(selected('n2'), 'Up');
  await cockpit.isSeen(selected('n1'), 'k');
  await cockpit.isSeen(selected('n2'), 'Right');
  await cockpit.isSeen(selected('n1'), 'Left');
});

test('x kills the selected node, and r restarts it only if it is dead', options, async () => {
  const id = follower();
  await cockpit.select(id);
  await cockpit.does(`kill ${id}`, 'x');
  await cockpit.until(() => state(id) === 'dead');
  await cockpit.does(`restart ${id}`, 'r');
  await cockpit.until(() => state(id) === 'running');
  await cockpit.isSeen(new RegExp(`${id} is running: only a dead node`), 'r');
});

test('p pauses the selected node and resumes it', options, async () => {
  const id = follower();
  await cockpit.select(id);
  await cockpit.does(`pause ${id}`, 'p');
  await cockpit.until(() => state(id) === 'paused');
  await cockpit.isSeen(card(id, '‖ PAUSED'));
  await cockpit.does(`resume ${id}`, 'p');
  await cockpit.until(() => state(id) === 'running');
});

test(
  't transfers leadership to the selected node, s makes it take a snapshot',
  options,
  async () => {
    await cockpit.untilReady();
    const id = follower();
    await cockpit.select(id);
    await cockpit.doesWhenReady(`transfer ${id}`, 't');
    await cockpit.until(() => cockpit.leader() === id);
    await cockpit.doesWhenReady(`snapshot ${id}`, 's');
    await cockpit.until(() => (node(id)?.report?.snapshotIndex ?? 0) > 0);
  },
);

test('c cuts and heals a link, i isolates a node, h heals all links', options, async () => {
  await cockpit.select('n1');
  const cuts = (count: number) => cockpit.until(({ links }) => links.length === count);
  await cockpit.isSeen(/cut or heal link n1 to: \[n2\] +n3/, 'c');
  await cockpit.does('cut n1 n3', '3');
  await cuts(2);
  await cockpit.isSeen(/link n1 to: \[n2\] +n3/, 'c');
  await cockpit.isSeen(/link n1 to: +n2 +\[n3\]/, 'Right');
  await cockpit.isSeen(/link n1 to: \[n2\] +n3/, 'Left');
  await cockpit.does('heal n1 n3', 'Right', 'Enter');
  await cuts(0);
  await cockpit.does('isolate n1', 'i');
  await cuts(4);
  await cockpit.does('heal', 'h');
  await cuts(0);
});

test("D makes a node's disk slow, and restores it", options, async () => {
  await cockpit.isSeen(/set the disk of n1 to: \[1 ok\] +2 slow/, 'D');
  await cockpit.does('disk n1 slow 100', '2');
  await cockpit.until(() => happened('diskChanged', 'n1'));
  await cockpit.does('disk n1 ok', 'D', '1');
});

test(
  'P partitions the nodes, C cuts a link one way, l makes a link lossy, and u undoes a change',
  options,
  async () => {
    const faults = () => JSON.stringify(cockpit.view().links.map(({ from, to }) => [from, to]));
    const links = (pairs: readonly (readonly [string, string])[]) =>
      cockpit.until(() => faults() === JSON.stringify(pairs));
    const both = [
      ['n1', 'n3'],
      ['n2', 'n3'],
      ['n3', 'n1'],
      ['n3', 'n2'],
    ] as const;
    await cockpit.isSeen(/groups: 12 3_ +n1,n2 \| n3/, 'P', '12 3');
    await cockpit.does('partition n1,n2 n3', 'Enter');
    await cockpit.isSeen(/✂ n1 n2 \| n3/);
    await links(both);
    await cockpit.does('heal', 'h');
    await links([]);
    await cockpit.does('undo.*', 'u');
    await links(both);
    await cockpit.does('heal', 'h');
    await cockpit.select('n1');
    await cockpit.isSeen(/lose what n1 sends to: \[n2\] +n3/, 'C');
    await cockpit.does('cut n1 n3 --one-way', '3');
    await links([['n1', 'n3']]);
    await cockpit.does('undo.*', 'u');
    await links([]);
    await cockpit.isSeen(/the link n1 to n2: \[1 healthy\]/, 'l', '2');
    await cockpit.does('link n1 n2 --drop 0.3', '2');
    await cockpit.isSeen(/2 links? lossy|1 link lossy/);
    await cockpit.does('undo.*', 'u');
    await links([]);
    // The screen shows a command that works in a shell, where `undo` takes no arguments.
    assert.match(cockpit.terminal.screen(), lastAction('undo'));
  },
);

test('e makes one election timer expire, and R starts and stops a recording', options, async () => {
  await cockpit.untilReady();
  await cockpit.select(follower());
  await cockpit.doesWhenReady('timeout n\\d', 'e');
  await cockpit.isSeen(/REC 0:0[1-9]/, 'R');
  await cockpit.until(({ faults }) => faults.recording !== null);
  const { file = '' } = cockpit.view().faults.recording ?? {};
  await cockpit.does('record --stop', 'R');
  await cockpit.until(({ faults }) => faults.recording === null);
  assert.ok(statSync(file).size > 0);
  rmSync(file);
});

/** Runs one held event, and resolves when another event is held in its place. */
async function step(): Promise<void> {
  const before = JSON.stringify(cockpit.view().held);
  await cockpit.does('step', 'n');
  await cockpit.until(({ held }) => JSON.stringify(held) !== before);
}

/**
 * Presses a key that only applies to messages, and retries until it acts on one. The first held
 * event may be a timer, or may run before the key press arrives.
 */
async function actOnMessage(key: string, verb: string): Promise<void> {
  await retryUntil('a key met a timer instead of a message', async () => {
    do await step();
    while (cockpit.view().held[0]?.type !== 'message');
    if (await cockpit.tries(`${verb} \\w+`, key)) return true;
    // Any key clears the error line, which the next step would otherwise mistake for its own
    // result.
    await cockpit.isSeen(/Next: press n/, '4');
    return false;
  });
}

test('while time is stopped, b delays a pending message, Backspace drops one, and Enter runs an event', options, async () => {
  await cockpit.untilReady();
  await cockpit.isSeen(/time is stopped: n runs the first of these/, '4', 'Space');
  await actOnMessage('b', 'delay');
  await actOnMessage('BSpace', 'lose');
  await cockpit.does('run \\w+', 'Enter');
  await cockpit.does('speed 1', 'Space');
  await cockpit.isSeen(/^(?!.* Messages )/s, '1', 'Escape');
});

test('[ and ] change the speed, Space stops time, and n runs the next pending event', options, async () => {
  const speed = (wanted: number) => cockpit.until((view) => view.speed === wanted);
  await cockpit.does('speed 0.5', '[');
  await speed(0.5);
  await cockpit.does('speed 1', ']');
  await speed(1);
  await cockpit.isSeen(/time is stopped: n runs the first of these/, 'Space');
  await speed(0);
  await cockpit.until(({ held }) => held.length > 0);
  await step();
  await cockpit.does('speed 1', 'Space');
  await speed(1);
});

test('T aligns the election timers, and L kills the leader', options, async () => {
  await cockpit.doesWhenReady('align', 'T');
  await cockpit.until(() => happened('timersAligned', null));
  await cockpit.doesWhenReady('kill leader', 'L');
  await cockpit.until(({ nodes }) => nodes.some(({ state }) => state === 'dead'));
  await cockpit.until(() => cockpit.leader() !== '');
  await cockpit.does('restart n\\d', 'r');
  await cockpit.untilReady();
});

test(
  'a adds a voter, A adds a learner, V promotes it, and d removes a node after confirmation',
  options,
  async () => {
    await cockpit.doesWhenReady('add', 'a');
    const isVoter = () => node('n4')?.report?.voter;
    await cockpit.until(() => isVoter() === true);
    await cockpit.select('n4');
    await cockpit.isSeen(/remove n4 from the cluster\?/, 'd');
    await cockpit.isSeen(noPrompt, 'x');
    assert.equal(state('n4'), 'running');
    await cockpit.isSeen(/\(y\/N\)/, 'd');
    await cockpit.doesWhenReady('remove n4', 'y');
    await cockpit.until(() => node('n4') === undefined);
    await cockpit.doesWhenReady('add --learner', 'A');
    await cockpit.until(() => isVoter() === false);
    await cockpit.select('n4');
    await cockpit.doesWhenReady('promote n4', 'V');
    await cockpit.until(() => isVoter() === true);
    await cockpit.select('n4');
    await cockpit.isSeen(/\(y\/N\)/, 'd');
    await cockpit.doesWhenReady('remove n4', 'y');
    await cockpit.until(({ nodes }) => nodes.length === 3);
  },
);

test('the : prompt sends a Redis command to the selected node, and Up recalls the last command', options, async () => {
  await cockpit.untilReady();
  await cockpit.select(cockpit.leader());
  const written = await cockpit.isSeen(
    /n\d> set a "b c" +│\n│ (OK|✗)/,
    ':',
    'set a "b c"',
    'Enter',
  );
  assert.match(written, /\n│ OK/);
  await cockpit.isSeen(/> set a "b c"_/, ':', 'Up');
  await cockpit.isSeen(/> get a_/, 'C-u', 'get a');
  assert.match(await cockpit.isSeen(/> get a +│\n│ ("b c"|✗)/, 'Enter'), /> get a +│\n│ "b c"/);
});

test('Space stops time and opens the Messages panel, even right after a Redis command', options, async () => {
  await cockpit.does('speed 0', 'Space');
  const screen = cockpit.terminal.screen();
  await cockpit.does('speed 1', 'Space');
  assert.match(screen, /╭ Messages /);
});

test('the : prompt runs subcommands with Tab completion, and the > prompt sends a Redis command', options, async () => {
  const id = follower();
  await cockpit.isSeen(/leto-cluster pause _ n1 n2 n3 leader/, ':', 'pa', 'Tab', 'u', 'Tab');
  await cockpit.does(`pause ${id}`, id, 'Enter');
  await cockpit.until(() => state(id) === 'paused');
  await cockpit.does('resume all', ':', 'resume all', 'Enter');
  await cockpit.isSeen(/> ping +│\n│ PONG/, '>', 'ping', 'Enter');
  await cockpit.isSeen(/in any panel:/, ':', 'help', 'Enter');
  await cockpit.isSeen(/LEADER[\s\S]*╭ Client /, 'Escape');
});

test('w starts continuous writes to the leader, and pressing w again stops them', options, async () => {
  await cockpit.untilReady();
  await cockpit.isSeen(/writes succeed[\s\S]* \d+ writes acknowledged/, 'w');
  await cockpit.isSeen(/^.*accepts writes[\s\S]* \d+ writes acknowledged, all read back/, 'w');
  // The write load uses one key. The other key is `a`, from an earlier test.
  await cockpit.until(({ nodes }) => nodes.every(({ report }) => report?.keys === 2));
});

/** Returns a pattern for a whole screen on which the panel with this digit has the focus. */
function focused(digit: number): RegExp {
  const title = ['Logs', 'Links', 'Messages', 'All events', 'Inspector', 'Client'][digit - 2];
  // While the nodes have the focus, no frame is marked.
  const panels = title ? `.*▶ ${title}.*` : '[^▶]*▸n\\d [^▶]*';
  return new RegExp(`^[^\\n]* in term ${panels}${noPrompt.source}`, 's');
}

test(
  'digits, Tab and Shift-Tab move between panels, + and _ zoom, Esc goes back',
  options,
  async () => {
    for (const digit of [7, 6, 5, 4, 3, 2, 1]) await cockpit.isSeen(focused(digit), String(digit));
    await cockpit.isSeen(focused(7), 'BTab');
    await cockpit.isSeen(focused(1), 'Tab');
    await cockpit.isSeen(focused(2), 'Tab');
    const alone = /^.* in term .*\n▶ Logs/;
    await cockpit.isSeen(alone, '+');
    await cockpit.isSeen(/LEADER[\s\S]*▶ Logs/, '_');
    await cockpit.isSeen(alone, '+');
    await cockpit.isSeen(/LEADER[\s\S]*▶ Logs/, 'Escape');
  },
);

test("/ filters the events panel by text, and the inspector's keys by prefix", options, async () => {
  await cockpit.isSeen(/events matching killed[\s\S]*n\d was killed/, '5', '/', 'killed');
  const screen = await cockpit.isSeen(noPrompt, 'Enter');
  assert.doesNotMatch(screen, /is a candidate/);
  await cockpit.isSeen(/▶ All events ─/, 'Escape');
  await cockpit.isSeen(/2 keys ─[\s\S]*a = /, '6', '+');
  await cockpit.isSeen(/1 key with prefix tri/, '/', 'tri', 'Enter');
  await cockpit.isSeen(/LEADER[\s\S]*▶ Inspector: n/, 'Escape');
  const unfiltered = await cockpit.isSeen(/^(?!.*with prefix).*▶ Inspector/s, 'Escape');
  assert.match(unfiltered, /2 keys ─/);
});

test('the scroll keys move to the oldest events and back to the newest', options, async () => {
  // On a busy machine the startup may log extra events, so look up which one is the oldest.
  const [run] = eventRuns(cockpit.view().events, '');
  assert.ok(run);
  const oldest = new RegExp(runWords(run).text.split(':')[0] ?? '');
  await cockpit.isSeen(/events, 1 back/, '5', 'k');
  await cockpit.isSeen(/events, 11 back/, 'PageUp');
  await cockpit.isSeen(/events, 1 back/, 'PageDown');
  await cockpit.isSeen(oldest, 'g');
  await cockpit.isSeen(/▶ All events ─/, 'G');
  await cockpit.isSeen(oldest, 'Home');
  await cockpit.isSeen(/▶ All events ─/, 'End');
  await cockpit.isSeen(/(Logs|index) .*\[\d+\]/, '2', 'Left');
  await cockpit.isSeen(/▶ Logs (─+╮\n│ index)?[ \d]+[^[\n]*\n/, 'Escape');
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
    await cockpit.isSeen(new RegExp(`${panel}: `), String(at + 1), '?');
    await cockpit.isSeen(focused(at + 1), at % 2 === 0 ? '?' : 'Escape');
  }
});

test('Ctrl-L redraws the screen after another program wrote to it', options, async () => {
  cockpit.terminal.overwrite('\x1b[2Jforeign text');
  await cockpit.isSeen(/^.* in term [\s\S]*q quit/, 'C-l');
  assert.doesNotMatch(cockpit.terminal.screen(), /foreign text/);
});

test(
  'every panel fits at 60x15 and 120x40, and NO_COLOR removes all colours',
  options,
  async () => {
    for (const [columns, rows] of [
      [60, 15],
      [120, 40],
    ] as const) {
      cockpit.terminal.resize(columns, rows);
      // The program learns of the new size a moment later.
      await cockpit.terminal.shows(new RegExp(`^(.*\\n){${rows - 1}}.*q quit`));
      for (const digit of [7, 6, 5, 4, 3, 2, 1]) {
        const screen = await cockpit.isSeen(focused(digit), String(digit));
        assert.match(screen.split('\n')[rows - 1] ?? '', noPrompt, screen);
      }
    }
    const screen = cockpit.terminal.screen();
    for (const title of ['Logs', 'Links', 'Messages', 'Events', 'Inspector', 'Client'])
      assert.match(screen, new RegExp(`╭ ${title}`));
    assert.ok(!cockpit.terminal.colouredScreen().includes('\x1b['));
  },
);

test('q stops the cluster after confirmation, and this file has tested every key binding', options, async () => {
  await cockpit.isSeen(/stop the cluster\?/, 'q');
  await cockpit.isSeen(/ended with 0/, 'y');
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
    keys.filter((key) => !cockpit.pressed.has(key)),
    [],
  );
});
