/** Checks that the page's keys, buttons and gestures ask the cluster for what they promise. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { droppedHistory } from '../../core/control/example-history.ts';
import { heldOf, nodeWith, viewOf } from '../picture/made-up.ts';
import { change, makeEvent, withEvents } from '../tui/fixtures.ts';
import { cutLink, linkOf, noteOf, timerOf } from '../tui/panel-fixtures.ts';
import { withLivePage } from './live-page.ts';
import { styleOf } from './reading.ts';

const peers = [{ id: 'n2', nextIndex: 5, matchIndex: 1, mode: 'probe' }];
const cluster = viewOf([
  nodeWith(1, '122|2', { role: 'leader', peers }),
  nodeWith(2, '12|2'),
  nodeWith(3, '1|'),
]);
const aroundN3 = ['n1', 'n2'].flatMap((id) => [cutLink('n3', id), cutLink(id, 'n3')]);

test("the panel of the selected node shows that node's state, and its buttons act on that node", () =>
  withLivePage(cluster, async (user, server) => {
    await user.press('ArrowDown');
    assert.deepEqual(user.attributes('.node', 'aria-pressed'), ['false', 'true', 'false']);
    assert.deepEqual(user.texts('.node-panel dd'), ['n1', '3', '2', '42']);
    await user.click('More', 'Kill', 'Remove');
    assert.deepEqual(user.texts('.node-panel dd').slice(4), ['1', '5']);
    assert.deepEqual(
      [server.take(), user.texts('.note')],
      [['kill n2'], ['In a shell: leto-cluster kill n2']],
    );
    await user.click('Remove n2?');
    await user.fill('[aria-label=Disk]', 'full');
    assert.deepEqual(server.take(), ['remove n2', 'disk n2 full']);
    await server.show({
      ...change(cluster, 'n3', { state: 'dead', error: 'no space' }),
      links: aroundN3,
    });
    await user.fire('[data-node=n3]', 'click');
    assert.deepEqual(user.texts('.node-panel dd, .node-panel .fault').sort(), [
      '1',
      'n1',
      'no space',
    ]);
    assert.deepEqual(user.texts('.node-panel .actions > *'), ['Restart', 'Reconnect', 'Remove']);
    await user.click('Reconnect', 'Restart n3', 'Restart all', 'Close n3');
    assert.deepEqual(server.take(), ['heal', 'restart n3', 'restart all']);
    assert.ok(user.find('.node-panel').hasAttribute('hidden'));
  }));

test('the buttons of the dashboard write, break and change the speed, or say why they cannot', () =>
  withLivePage({ ...cluster, speed: 0.5 }, async (user, server) => {
    assert.deepEqual(user.texts('.state > *'), [
      'n1 leads term 2',
      '✓ accepts writes, 3 of 3 nodes',
    ]);
    assert.deepEqual(user.attributes('h1 .term-chip', 'data-term'), ['2']);
    await user.click('Write once', 'Write once', 'Stop time');
    await user.fill('[aria-label=Speed]', '0.1');
    await user.click('Kill leader');
    await server.say({
      type: 'failure',
      number: server.number,
      error: { code: 'LETO_NODE_STATE', message: 'too late' },
    });
    assert.deepEqual(user.texts('.note.failure'), ['too late']);
    assert.deepEqual(server.take(), [
      'n1> SET x 10',
      'n1> SET x 20',
      'speed 0',
      'speed 0.1',
      'kill leader',
    ]);
    await server.show({ ...change(cluster, 'n1', { state: 'dead' }), speed: 0, cluster: 'blue' });
    assert.deepEqual(user.texts('h1'), ['blue No leader']);
    assert.deepEqual(user.texts('[aria-disabled=true]'), ['Kill leader']);
    await user.click('Kill leader');
    assert.deepEqual(user.texts('.note.failure'), ['there is no leader']);
    await user.click('Write once', 'Step', 'Resume time');
    assert.deepEqual(server.take(), ['step', 'speed 0.5']);
  }));

test('a refusal for lack of a leader stays during the election, goes with it, and does not return', () =>
  withLivePage(cluster, async (user, server) => {
    const leaderless = change(cluster, 'n1', { state: 'dead' });
    const withN2 = (role: 'candidate' | 'leader') =>
      change(leaderless, 'n2', nodeWith(2, '12|2', { role }));
    const error = { code: 'LETO_NODE_STATE', message: 'no leader: n1 is down' } as const;
    const refusals = {
      'there is no leader': () => user.click('Kill leader'),
      'nothing was written, because there was no leader': () => user.click('Write once'),
      [error.message]: async () => {
        await user.press('L');
        await server.say({ type: 'failure', number: server.number, error });
      },
    };
    await server.show(leaderless);
    for (const [text, provoke] of Object.entries(refusals)) {
      await provoke();
      const notes = [];
      for (const view of [withN2('candidate'), withN2('leader'), leaderless]) {
        await server.show(view);
        notes.push(user.texts('.note.failure'));
      }
      assert.deepEqual(notes, [[text], [], []]);
    }
  }));

test('the report of a timeout stays when the cluster changes', () =>
  withLivePage(cluster, async (user, server) => {
    await user.click('Kill leader');
    const error = { code: 'LETO_TIMED_OUT', message: 'it may still happen' } as const;
    await server.say({ type: 'failure', number: server.number, error });
    await server.show(change(cluster, 'n1', { state: 'dead' }));
    assert.deepEqual(user.texts('.note.failure'), [error.message]);
  }));

test('background writes start and stop on request, and the page counts those that it has read back', () =>
  withLivePage(withEvents(cluster, makeEvent(2, 'n1', 'becameLeader')), async (user, server) => {
    await user.click('Start writing');
    await user.wait(200);
    for (const line of ['(integer) 1', '1) (integer) 1'])
      await server.say({
        type: 'answer',
        number: server.number,
        answer: { lines: [line], isFailure: false },
      });
    assert.match(server.take().join(), /^n1> SADD (\S+) 1,n1> SMISMEMBER \1 1$/);
    assert.deepEqual(user.texts('.proof:not(.alert)'), ['1 write acknowledged, all read back']);
    assert.deepEqual(user.texts('.service b'), ['✓ writes succeed']);
    assert.deepEqual(user.texts('.suggestion p'), [
      'Next: kill the leader, and watch another node take over.',
    ]);
    await user.click('Stop writes');
    await user.wait(200);
    assert.deepEqual(server.take(), []);
  }));

test('a key is no shortcut with a modifier, behind the help, or in a text field', () =>
  withLivePage(cluster, async (user, server) => {
    for (const modifier of ['ctrlKey', 'metaKey', 'altKey'])
      assert.equal(await user.fire('main', 'keydown', { key: 'x', [modifier]: true }), false);
    await user.press('?', 'x');
    assert.deepEqual(user.texts('dialog[open] h3'), [
      'Selection',
      'Nodes',
      'Links',
      'Time',
      'Commands',
      'General',
      'A held message with the focus',
      'Lessons',
    ]);
    await user.press('Escape', ':', 'x', 'Escape');
    assert.deepEqual([server.take(), user.texts('dialog')], [[], []]);
    user.tab.body.querySelector('button')?.focus();
    await user.press(' ', 'p');
    assert.equal(await user.fire('main', 'keydown', { key: 'x' }), true);
    assert.deepEqual(server.take(), ['pause n1', 'kill n1']);
  }));

test('dragging a line between nodes partitions them, and clicking a faulty link or a wall heals only that', () =>
  withLivePage(cluster, async (user, server) => {
    const node = user.find('[data-node=n2]');
    const [left, top] = [styleOf(node, 'left'), styleOf(node, 'top')];
    for (const [offsetX, length] of [
      [left, 59],
      [-100, 61],
      [left, 61],
    ] as const) {
      await user.fire('.partition', 'pointerdown', { offsetX, offsetY: top });
      await user.fire('.partition', 'pointerup', { offsetX: offsetX + 5, offsetY: top + length });
    }
    await user.fire('.partition', 'pointerup', { offsetX: left, offsetY: 0 });
    assert.deepEqual(server.take(), ['partition n2 n1,n3']);
    assert.equal(user.texts('line.link').length, 2);
    await server.show({
      ...cluster,
      links: [...aroundN3, linkOf('n1', 'n2', { drop: 0.25, delayMs: 20, jitterMs: 5 })],
    });
    assert.deepEqual(user.texts('.link-words'), ['loses 25%, +25 ms']);
    assert.deepEqual(
      [user.texts('.broken .arrow-head').length, user.texts('.cut-bar').length],
      [1, 0],
    );
    await user.click('Heal the link from n1 to n2');
    for (const key of ['z', 'Enter'])
      await user.fire('[aria-label="Heal the partition"]', 'keydown', { key });
    await server.show({ ...cluster, links: aroundN3.slice(0, 2) });
    assert.deepEqual(
      [user.texts('.broken .arrow-head').length, user.texts('.cut-bar').length],
      [0, 1],
    );
    await user.click('Heal the link between n1 and n3');
    assert.deepEqual(server.take(), ['heal n1 n2', 'heal n1 n3', 'heal n2 n3', 'heal']);
  }));

const request = { ...noteOf('n1', 'n2', 'RequestVote', 'last 3'), fields: { lastLogIndex: 3 } };
const stopped: ClusterView = {
  ...cluster,
  speed: 0,
  held: [heldOf(7, request), heldOf(8, noteOf('n3', 'n1', 'TimeoutNow', '')), timerOf('n3', 120)],
};

test('a waiting message shows its fields, and can be delivered, lost or delayed from the picture and from the list', () =>
  withLivePage(stopped, async (user, server) => {
    assert.deepEqual(user.attributes('.message.next', 'data-held'), ['7']);
    assert.deepEqual(user.texts('[data-held="7"] .labelled small'), ['term 4']);
    for (const choice of ['Deliver', 'Lose', 'Close']) {
      await user.fire('[data-held="7"]', 'click');
      assert.deepEqual(user.texts('.message-card h2, .message-card p'), ['RequestVote n1 → n2']);
      assert.deepEqual(user.texts('.message-card dd'), ['4', 'n1', '3']);
      await user.click(choice);
      assert.deepEqual(user.texts('.message-card'), []);
    }
    await user.fire('[data-held="8"]', 'click', { shiftKey: true });
    for (const key of ['Enter', 'b']) await user.fire('[data-held="8"]', 'keydown', { key });
    assert.deepEqual(server.take(), ['run 7', 'lose 7', 'lose 8', 'delay 8']);
    await user.click('More', 'Deliver', 'Lose', 'Delay', 'Let it expire');
    assert.deepEqual(user.texts('.waiting-list span'), [
      'n1→n2 RequestVote',
      'n3→n1 TimeoutNow',
      'The timer of n3 expires in 120 ms',
    ]);
    assert.deepEqual(user.texts('.waiting-list small'), ['term 4, last 3', 'term 4']);
    assert.deepEqual(server.take(), ['run 7', 'lose 7', 'delay 7', 'run n3']);
  }));

test("the waiting list calls a leader's timer its heartbeat", () =>
  withLivePage({ ...stopped, held: [timerOf('n1', 50)] }, async (user, server) => {
    await user.click('More', 'Send it');
    assert.deepEqual(user.texts('.waiting-list span'), [
      'The next heartbeat of n1 is due in 50 ms',
    ]);
    assert.deepEqual(server.take(), ['run n1']);
  }));

test('a viewer is offered nothing that would change the cluster, and keeps the token in the address', () =>
  withLivePage(
    { ...stopped, links: aroundN3 },
    async (user, server) => {
      await user.click('More');
      await user.fire('[data-held="7"]', 'click');
      await user.press('x');
      assert.deepEqual(user.texts('.actions button'), ['Close', 'Legend', 'Keys']);
      assert.deepEqual(
        user.texts('.partition, .command-line, .time, [role=button], .waiting-list button'),
        [],
      );
      assert.deepEqual(
        [server.take(), user.texts('.note'), user.tab.window.location.hash],
        [[], ['Click a node.'], '#secret'],
      );
    },
    { mayAct: false },
  ));

test("the side column opens an entry's history, the legend, the diagrams and the themes, and Escape closes what is on top", () =>
  withLivePage(
    withEvents(
      cluster,
      makeEvent(2, 'n1', 'becameLeader'),
      makeEvent(3, 'n3', 'truncated', { from: 2, to: 3 }),
    ),
    async (user, server) => {
      const side = () => user.find('main').getAttribute('data-side');
      await user.click('✗ n3 dropped entries 2 to 3');
      const { number } = server;
      assert.deepEqual(server.received.at(-1), {
        type: 'ask',
        number,
        question: { type: 'why', index: 2, node: null },
      });
      const answer = droppedHistory(2, 'SET k v', '2026-01-02T03:04:05.000Z');
      await server.say({ type: 'answer', number, answer });
      assert.deepEqual(
        user.texts('.entry-history li p'),
        answer.entries.flatMap(({ steps }) => steps.map(({ text }) => text)),
      );
      await user.press('Escape');
      assert.equal(side(), 'none');
      await user.click('More', 'Legend');
      assert.match(user.texts('.legend li').join(), /dead,election timer.*in a snapshot/);
      await user.press('Escape', 'Escape');
      assert.equal(side(), 'details');
      assert.deepEqual(user.attributes('.narration li', 'data-event'), [
        'becameLeader',
        'truncated',
      ]);
      assert.deepEqual(user.attributes('.narration details', 'open'), [null, '']);
      await user.click('Space and time');
      assert.deepEqual(user.texts('.diagram .event-name'), ['★ leader, term 2', 'drops 2 to 3']);
      await user.click('Roles');
      assert.deepEqual(user.texts('[aria-selected=true]'), ['Roles']);
      assert.deepEqual(user.texts('.diagram .in-bar'), ['★ leader', 'follower', 'follower']);
      await user.fill('[aria-label=Colours]', 'dark');
      const { document, localStorage } = user.tab.window;
      assert.deepEqual(
        [document.documentElement.dataset.theme, localStorage.getItem('leto-cluster-theme')],
        ['dark', 'dark'],
      );
      await user.click('More');
      assert.deepEqual([side(), user.texts('.diagram')], ['none', []]);
    },
  ));

test('long logs scroll sideways by an entry for each 24 pixels of a wheel or a finger, and return to the newest entries', () =>
  withLivePage(viewOf([nodeWith(1, `${'1'.repeat(99)}|`)]), async (user) => {
    const first = () => Number(user.texts('thead button')[1]);
    const newest = first();
    assert.equal(await user.fire('.logs', 'wheel', { deltaX: -48, deltaY: 48 }), false);
    await user.click('…');
    assert.ok(user.texts('thead button').includes(String(newest - 1)));
    const start = first();
    const moves = [];
    for (const [type, fields] of [
      ['wheel', { deltaX: -250, deltaY: 0 }],
      ['wheel', { deltaX: 0, deltaY: -14, shiftKey: true }],
      ['pointerdown', { pointerType: 'touch', clientX: 100 }],
      ['pointermove', { pointerType: 'touch', clientX: 52 }],
      ['pointermove', { pointerType: 'mouse', clientX: 0 }],
    ] as const) {
      await user.fire('.logs', type, fields);
      moves.push(first() - start);
    }
    assert.deepEqual(moves, [-10, -11, -11, -9, -9]);
    await user.click('Back to the newest');
    assert.deepEqual([first(), user.texts('.follow')], [newest, []]);
  }));
