/** Checks that the page shows the right cluster at the right time: live, rewound, recorded, or simulated from a link. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { nodeId } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { fromWorldLink, toWorldLink } from '../../../src/screens/web/page/sources/world-link.ts';
import { badTokenCode } from '../../../src/screens/web/protocol.ts';
import { eventLine, firstView, textOf } from '../../engines/recording/fixtures.ts';
import { nodeWith, viewOf } from '../picture/made-up.ts';
import { makeEvent, withEvents } from '../tui/fixtures.ts';
import { nowMs } from '../tui/panel-fixtures.ts';
import { User, withLivePage } from './live-page.ts';
import { importFromPage, withTab } from './page-in-node.ts';
import { all, styleOf } from './reading.ts';

const cluster = withEvents(
  viewOf([nodeWith(1, '2|', { role: 'leader' }), nodeWith(2, '2|')]),
  makeEvent(2, 'n1', 'becameLeader'),
);
const death = { type: 'node', id: nodeId('n1'), change: { state: 'dead' } } as const;
const roles = (user: User) => user.attributes('.node .node-shape', 'data-phase');

/** Waits for work that runs outside the page's clock, such as compression. */
async function until(user: User, isDone: () => unknown): Promise<void> {
  const endSeconds = process.uptime() + 60;
  while (!isDone()) {
    if (process.uptime() > endSeconds) assert.fail(`the page never reached ${isDone}`);
    await user.wait();
  }
}

test("the page hides the presenter's token, connects again a second after a loss, and gives up when it is refused", () =>
  withLivePage(cluster, async (user, server) => {
    const { tokenOfTab } = await importFromPage('sources/tab-token.ts');
    assert.deepEqual(server.received[0], { type: 'hello', version: 2, token: 'secret' });
    assert.deepEqual(
      [server.socket.url, user.tab.window.location.hash, tokenOfTab()],
      ['ws://localhost/', '', 'secret'],
    );
    await user.press('x');
    await server.close(1006);
    assert.match(String(user.texts('.trouble')), /cannot be reached/);
    assert.deepEqual(user.texts('.note, .next-steps'), [
      'the connection to the cluster was closed',
    ]);
    await user.wait(999);
    assert.equal(server.sockets.length, 1);
    await user.wait(1);
    assert.equal(server.sockets.length, 2);
    await server.show(cluster);
    assert.deepEqual([user.texts('.trouble'), user.texts('.next-steps').length], [[], 1]);
    assert.deepEqual(user.attributes('[type=range]', 'max'), ['1000']);
    await server.show({ ...cluster, events: [makeEvent(12, null, 'stopped')] });
    assert.deepEqual(user.attributes('[type=range]', 'max'), ['1'], 'another cluster has no past');
    assert.deepEqual(user.texts('.trouble'), [
      'The cluster has ended. The timeline still shows its past.',
    ]);
    await server.close(badTokenCode);
    await user.wait(5000);
    assert.match(String(user.texts('.trouble')), /no longer valid/);
    assert.equal(server.sockets.length, 2);
  }));

test('the timeline of a live cluster shows leaders and faults to scale, and rewinds the picture to any time', () =>
  withLivePage(cluster, async (user, server) => {
    await user.wait(6000);
    await server.say({
      type: 'changes',
      nowMs: nowMs + 7000,
      changes: [death, { type: 'event', event: makeEvent(17, 'n1', 'killed') }],
    });
    await user.wait(4000);
    const bars = all(user.tab.body, '.chart span').map((bar) => [
      bar.textContent,
      styleOf(bar, 'left'),
      styleOf(bar, 'width'),
    ]);
    assert.deepEqual(bars, [
      ['n1, term 2', 0, 60],
      ['no leader, 4.0 s', 60, 40],
    ]);
    assert.equal(styleOf(user.find('.track .is-fault'), 'left'), 60);
    assert.deepEqual(
      [roles(user), user.texts('.below output')],
      [['dead', 'follower'], ['live · drag to go back']],
    );
    await user.fill('[type=range]', '3000');
    assert.deepEqual(
      [roles(user), user.texts('.track .is-fault, .next-steps')],
      [['leader', 'follower'], []],
    );
    await user.click('Pause', 'Play faster');
    await user.press('ArrowLeft');
    assert.deepEqual(user.texts('.below output'), ['2x', '0:02 / 0:06']);
    await user.click('Back to now', 'More');
    assert.equal(roles(user)[0], 'dead');
    await user.fire('[data-event=killed] .moment', 'click');
    assert.deepEqual([roles(user)[0], user.texts('.below button')[0]], ['leader', 'Play']);
    assert.ok(Math.abs(Number(user.attributes('[type=range]', 'value')) - 6000) <= 1);
  }));

const recording = textOf([
  { t: 0, view: firstView() },
  { t: 1000, telemetry: death },
  eventLine(9000, 'n2', 'resumed'),
]);

test('a recording that is dropped on the page plays, and any other file is refused with a reason', () =>
  withLivePage(cluster, async (user) => {
    const drop = (file: object) =>
      user.fire('main', 'drop', {
        dataTransfer: { files: [Object.assign(file, { name: 'run' })] },
      });
    assert.ok(await drop({ size: 2 ** 40 }));
    assert.match(String(user.texts('.trouble')), /^run is larger than \d{2,3} MiB/);
    await user.press('Escape');
    assert.deepEqual(user.texts('.trouble'), []);
    await drop(new Blob(['a letter\n']));
    await until(user, () => user.texts('.trouble').length);
    await drop(new Blob([recording]));
    await until(user, () => roles(user).length === 3);
    assert.deepEqual([roles(user)[0], user.texts('.trouble')], ['leader', []]);
    await user.wait(1500);
    assert.equal(roles(user)[0], 'dead');
  }));

test('a report gives way to the player of its recording, with its own style sheet, and returns', () =>
  withTab('reduced', async (tab) => {
    const user = new User(tab);
    const { head } = tab.window.document;
    head.innerHTML = '<style data-for="report"></style><style data-for="page"></style>';
    const media = () => all(head, 'style').map((one) => one.getAttribute('media'));
    await tab.render('recorded-page.tsx', 'RecordedPage', {
      recording: { textContent: gzipSync(recording).toString('base64') },
    });
    await user.wait();
    await user.click('Play this run');
    await until(user, () => roles(user).length === 3);
    assert.deepEqual(media(), ['not all', 'all']);
    await user.click('Report');
    assert.deepEqual([media(), roles(user)], [['all', 'not all'], []]);
  }));

test('a report plays a recording that is dropped on it or on its player, and says why it refuses another file', () =>
  withTab('reduced', async (tab) => {
    const user = new User(tab);
    const drop = (text: string) =>
      user.fire(tab.body, 'drop', { dataTransfer: { files: [new File([text], 'other')] } });
    await tab.render('recorded-page.tsx', 'RecordedPage', {
      recording: { textContent: gzipSync(recording).toString('base64') },
    });
    await user.wait();
    await drop('a letter\n');
    await until(user, () => user.texts('.trouble').length);
    await user.click('Play this run');
    await until(user, () => roles(user).length === 3);
    await drop(textOf([{ t: 0, view: { ...firstView(), nodes: firstView().nodes.slice(0, 2) } }]));
    await until(user, () => roles(user).length === 2);
    await user.click('Report of the first run', 'Play this run');
    await until(user, () => roles(user).length === 3);
  }));

test('a viewer is told that the page is view-only, and its help has only keys that work', async () => {
  for (const mayAct of [false, true]) {
    const look = async (user: User) => {
      await user.press('?');
      const keys = user.texts('.help kbd');
      assert.deepEqual(user.texts('.view-only'), mayAct ? [] : ['View only']);
      if (mayAct) assert.ok(keys.includes('L'));
      else assert.deepEqual(keys, ['↑', 'k', '↓', 'j', '?', 'Esc']);
    };
    await withLivePage(cluster, look, { mayAct });
  }
});

test('a double click acts once, except on a button that is meant for quick presses', () =>
  withLivePage(cluster, async (user, server) => {
    const { ignoreDoubleClicks } = await importFromPage('input/double-clicks.ts');
    ignoreDoubleClicks();
    const click = (text: string, detail: number) => {
      const button = all(user.tab.body, 'button').find((one) => one.textContent === text);
      return user.fire(button ?? assert.fail(`no ${text}`), 'click', { detail });
    };
    await click('Kill leader', 1);
    await click('Kill leader', 2);
    assert.deepEqual(server.take(), ['kill leader']);
    for (const detail of [1, 2, 3]) await click('Write once', detail);
    assert.equal(server.take().length, 3);
    await click('More', 1);
    await click('Write once', 2);
    assert.deepEqual(server.take(), [], 'a button that has slid under the pointer is not pressed');
    await user.press('w');
    await click('Stop writes', 1);
    server.take();
    await click('Write once', 2);
    assert.deepEqual(server.take(), [], 'nor is one that has changed its meaning');
  }));

/** Opens the page of a simulation as a browser does that loads this entry of its history. */
function withEntry(
  { fragment, state }: { fragment: string; state: unknown },
  use: (user: User) => Promise<void>,
): Promise<void> {
  return withTab('reduced', async (tab) => {
    const user = new User(tab);
    tab.window.history.replaceState(state, '', fragment);
    await tab.render('linked-page.tsx', 'LinkedPage', { fragment, lessons: [] });
    await until(user, () => roles(user).length);
    await use(user);
  });
}

test('a reload restores every branch, and keeps the linked one if the others are damaged or newer', async () => {
  const world = createWorld({ nodes: 1, seed: 1 });
  world.advance(1000);
  world.act({ type: 'kill', target: 'n1' });
  let entry = { fragment: `${toWorldLink(world.recipe)}&at=800`, state: null as unknown };
  await withEntry(entry, async (user) => {
    const { location, history } = user.tab.window;
    await user.press('p');
    await until(user, () => history.state);
    entry = { fragment: location.hash, state: structuredClone(history.state) };
  });
  const linked = { fromMs: 800, recipe: null };
  const version1 = { version: 1, branches: [{ fromMs: 0, recipe: world.recipe }, linked] };
  for (const state of [entry.state, version1]) {
    await withEntry({ ...entry, state }, async (user) => {
      assert.deepEqual(
        [user.texts('[aria-label=Branch] option'), roles(user)],
        [['First branch', 'Branch 2, from 0.8 s'], ['paused']],
      );
      await user.fill('[aria-label=Branch]', '0');
      assert.deepEqual(roles(user), ['dead']);
    });
  }
  const impossible = {
    ...world.recipe,
    acts: [{ atMs: 1, intent: { type: 'kill', target: 'n9' } }],
  };
  for (const state of [
    { ...version1, version: 2 },
    { version: 1, branches: [] },
    { version: 1, branches: [{ fromMs: 0, recipe: impossible }, linked] },
  ]) {
    await withEntry({ ...entry, state }, async (user) => {
      assert.match(String(user.texts('.trouble')), /^The other branches could not be restored: /);
      assert.deepEqual([user.texts('[aria-label=Branch]'), roles(user)], [[], ['paused']]);
    });
  }
});

test('time resumes in the first seconds of a simulation at the speed that the user chose last', () => {
  const world = createWorld({ nodes: 1, seed: 1 });
  world.advance(1000);
  world.act({ type: 'speed', factor: 0.1 });
  return withEntry(
    { fragment: `${toWorldLink(world.recipe)}&at=500`, state: null },
    async (user) => {
      await user.click('Resume time');
      await user.wait(200);
      await user.click('Stop time');
      assert.deepEqual(user.texts('.below output, [aria-label=Branch]'), [
        'simulated · 0.52 s / 1.00 s',
      ]);
    },
  );
});

test('a link opens a simulation at its moment, and after an action both the address and a copied link lead to the new branch', () =>
  withTab('reduced', async (tab) => {
    const user = new User(tab);
    const world = createWorld({ nodes: 1, seed: 1 });
    world.advance(1000);
    world.act({ type: 'kill', target: 'n1' });
    await tab.render('linked-page.tsx', 'LinkedPage', {
      fragment: `${toWorldLink(world.recipe)}&at=800`,
      lessons: [],
    });
    await until(user, () => roles(user).length);
    assert.deepEqual(
      [roles(user), user.texts('.below output')],
      [['leader'], ['simulated · 0.80 s / 1.00 s']],
    );
    assert.deepEqual(user.texts('.below button, .welcome'), [
      'Continue from here',
      'Back to the end',
    ]);
    await user.press('p');
    assert.deepEqual(user.texts('[aria-label=Branch] option'), [
      'First branch',
      'Branch 2, from 0.8 s',
    ]);
    await until(user, () => tab.window.location.hash);
    const linked = await fromWorldLink(tab.window.location.hash);
    assert.deepEqual(
      [linked?.atMs, JSON.stringify(linked?.recipe.acts).match(/pause|kill/g)],
      [800, ['pause']],
    );
    await user.click('More', 'Copy link');
    await until(user, () => user.texts('dialog[open]').length);
    assert.deepEqual(user.attributes('dialog input', 'value'), [tab.window.location.href]);
    assert.deepEqual(
      [user.texts('dialog h2'), user.texts('dialog b')],
      [['Copy this link'], ['It works only on this device.']],
    );
    await user.fill('[aria-label=Branch]', '0');
    assert.deepEqual(roles(user), ['dead']);
  }));

test('a damaged link gives a new world with a welcome, which goes once the user acts', (t) =>
  withTab('reduced', async (tab) => {
    t.mock.method(crypto, 'getRandomValues', (numbers: Uint32Array) => numbers.fill(1));
    const user = new User(tab);
    await tab.render('linked-page.tsx', 'LinkedPage', { fragment: '#wor', lessons: [] });
    await until(user, () => roles(user).length);
    assert.match(
      String(user.texts('.trouble')),
      /^This link does not work: a part of it is missing/,
    );
    assert.deepEqual(user.texts('.welcome button'), ['Kill the leader']);
    await user.click('Kill the leader');
    assert.deepEqual(
      [roles(user).sort(), user.texts('.welcome')],
      [['dead', 'follower', 'follower'], []],
    );
    await until(user, () => tab.window.location.hash);
  }));

test('the page spells out a character that would reverse the direction of a text', () =>
  withTab('reduced', async ({ window, pass }) => {
    const { showControlsIn } = await importFromPage('visible-controls.ts');
    const place = window.document.createElement('div');
    showControlsIn(place);
    place.innerHTML = '<p><b>a\u202eb\nc</b></p>';
    await pass(1);
    assert.match(place.textContent, /^a[ -~]*202e[ -~]*b\nc$/i);
  }));

test('a link comes with advice exactly if it is local, too long for mail, or could not be copied', async () => {
  const [hosted, local] = ['https://school.example/', 'http://localhost/'];
  for (const [address, length, mayCopy, advice] of [
    [hosted, 2000, true, []],
    [hosted, 2001, true, ['Link copied', 'It has 2,001 characters,']],
    [hosted, 100, false, ['Copy this link']],
    [local, 100, true, ['Link copied', 'It works only on this device.']],
  ] as const) {
    await withTab('reduced', async (tab) => {
      const user = new User(tab);
      const write = async () => assert.ok(mayCopy, 'the browser refuses');
      tab.define({
        location: { href: address },
        navigator: { clipboard: { write } },
        ClipboardItem: class {},
      });
      const fragment = async () => '#'.padEnd(length - address.length, 'x');
      await tab.render('panels/copy-link.tsx', 'CopyLink', { fragment, onProblem: assert.fail });
      await user.wait();
      await user.click('Copy link');
      assert.deepEqual(user.texts('dialog[open] h2, dialog[open] b'), advice);
      assert.equal(user.texts('button')[0], advice.length === 0 ? 'Copied' : 'Copy link');
      await user.wait(2000);
      assert.equal(user.texts('button')[0], 'Copy link');
    });
  }
});
