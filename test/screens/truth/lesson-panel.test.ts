/** Checks that the lesson panel shows a step as the server describes it, and passes on what the user chooses. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeId } from '../../../src/core/control/index.ts';
import type { ControllerState, LessonCard } from '../../../src/screens/lesson/index.ts';
import { type Direction, momentOf, stepStartOf } from '../../../src/screens/picture/index.ts';
import { nodeWith, viewOf } from '../picture/made-up.ts';
import { withLivePage } from './live-page.ts';
import { all, styleOf } from './reading.ts';

const cluster = viewOf([nodeWith(1, '2|', { role: 'leader' })]);
const choices = ['Yes', 'No', 'Maybe'].map((text) => ({
  text,
  isChosen: false,
  isRight: null,
  rebuttal: '',
  votes: null,
}));
const asking: LessonCard = {
  ...{ title: 'Quiz', step: '2/3 Write', number: 2, phase: 'asking', look: null },
  ...{ question: 'Is it `kept`?', choices, isOpen: true, answer: '', verdict: null, evidence: [] },
  text: 'Look **now**.\n\n- one\n- two\n\n3. three',
  commands: ['kill n1'],
  news: [{ text: 'not yet', isAlert: true }],
  actions: [
    { key: 'Enter', text: 'go on', request: 'go' },
    { key: 'B', text: 'back', request: 'back' },
    { key: 'q', text: 'leave', request: null },
  ],
};

function stateWith(card: Partial<LessonCard>, rest: Partial<ControllerState> = {}) {
  const lessons: ControllerState = {
    lessons: [
      { name: 'basics', title: 'Basics', track: 'core' },
      { name: 'lease', title: 'Leases', track: 'advanced' },
    ],
    ...{ current: 'basics', step: 2, predictions: {}, isOver: false, report: null },
    card: { ...asking, ...card },
    notes: [
      { label: 'Ask', text: asking.question },
      { label: 'Say', text: 'It is.' },
    ],
    ...rest,
  };
  return { type: 'lessons', lessons } as const;
}

test('the lesson panel shows a question with its text and notes, and its keys and buttons steer the lesson', () =>
  withLivePage(cluster, async (user, server) => {
    await server.say(stateWith({}));
    assert.equal(
      user.find('.prose').innerHTML,
      '<p>Look <strong>now</strong>.</p><ul><li>one</li><li>two</li></ul><ol><li value="3">three</li></ol>',
    );
    const parts = [
      'h2',
      '.question code',
      '.choice-mark',
      '.command',
      '.alert',
      '.evidence',
      '.presenter',
      '.lesson-actions button',
    ];
    assert.deepEqual(
      parts.map((part) => user.texts(`.lesson ${part}`).join()),
      ['2/3 Write', 'kept', '1,2,3', 'kill n1', 'not yet', '', '', 'Go on,Back,Notes'],
    );
    await user.press('N', '3', '4', 'H', 'Enter', 'q');
    assert.deepEqual(user.texts('.presenter dd'), ['It is.']);
    await user.press('Escape');
    assert.deepEqual(user.texts('.presenter'), []);
    await user.click('2No', 'Back');
    assert.deepEqual(server.take(), [
      { type: 'predict', choice: 2 },
      { type: 'ask', request: 'go' },
      { type: 'leave' },
      { type: 'predict', choice: 1 },
      { type: 'ask', request: 'back' },
    ]);
    assert.deepEqual(user.texts('.lesson-picker option').slice(0, 3), [
      'Leave the lesson',
      '1. Basics',
      'Leases',
    ]);
    for (const name of ['lease', '']) await user.fill('.lesson-picker', name);
    assert.deepEqual(server.take(), [
      { type: 'begin', name: 'lease', isWorkshop: false },
      { type: 'leave' },
    ]);
    for (const side of ['details', 'none']) {
      await user.press('v');
      assert.deepEqual(user.attributes('main', 'data-side'), [side]);
    }
  }));

test('on a slide, Space and the arrows turn the steps, and S starts the clock', () =>
  withLivePage({ ...cluster, speed: 0 }, async (user, server) => {
    await server.say(stateWith({}, { isDirected: true }));
    await user.press(' ', 'ArrowDown', 'ArrowUp', 'S');
    const [go, back] = ['go', 'back'].map((request) => ({ type: 'ask', request }));
    assert.deepEqual(server.take(), [go, go, back, 'speed 1']);
  }));

test('a refusal goes with its step, and the dashboard has a button that leads back to the slide', () =>
  withLivePage(cluster, async (user, server) => {
    await server.say(stateWith({}, { isDirected: true }));
    await user.press('n');
    assert.match(String(user.texts('header .note')), /^time is running/);
    await server.say(stateWith({ number: 3 }, { isDirected: true, step: 3 }));
    assert.deepEqual(user.texts('header .note'), ['']);
    await user.press('v');
    await user.click('Back to the slide');
    assert.deepEqual(user.attributes('main', 'class'), ['cluster slide-page']);
  }));

test('Space continues a lesson that was left, until the user acts on the cluster', () =>
  withLivePage(cluster, async (user, server) => {
    const left = { title: 'Basics', step: 2 };
    await server.say(stateWith({}, { current: null, card: null, left }));
    assert.deepEqual(user.texts('.welcome .primary'), ['Continue at step 2']);
    await user.press(' ', 'x', ' ');
    await user.fill('.lesson-picker', '/continue');
    const again = { type: 'continue' };
    assert.deepEqual(server.take(), [again, 'kill n1', 'speed 0', again]);
  }));

test("an answered question marks the right choice and the student's, and shows one rebuttal at a time", () =>
  withLivePage(cluster, async (user, server) => {
    const marked = choices.map((one, at) => ({
      ...one,
      isRight: at === 0,
      isChosen: at === 1,
      rebuttal: at === 0 ? '' : `Not ${at}.`,
    }));
    await server.say(
      stateWith({
        phase: 'answered',
        isOpen: false,
        choices: marked,
        verdict: 'Wrong.',
        answer: 'So.',
        evidence: ['seen'],
      }),
    );
    const parts = [
      '.choice-mark',
      '.choice small',
      '.rebuttal',
      '.verdict',
      '.score',
      '.answer',
      '.evidence > *',
      '.lesson-actions button',
    ];
    assert.deepEqual(
      parts.map((part) => user.texts(part).join()),
      [
        '✓,✗',
        'right,your choice',
        'Why that is wrong: Not 1.',
        'Wrong.',
        '',
        'So.',
        'Evidence,seen',
        'Go on,Back,Why not the others?',
      ],
    );
    await user.press('M', '1');
    assert.deepEqual(
      [user.texts('[data-rebutted] .choice-text, .rebuttal'), server.take()],
      [['Maybe', 'Why that is wrong: Not 2.'], []],
    );
    await server.say(
      stateWith(
        { phase: 'ended', verdict: '1 of 2', actions: [] },
        { report: '# Quiz', notes: [] },
      ),
    );
    assert.deepEqual(
      [user.texts('.score, .verdict'), user.texts('.lesson-actions button')],
      [['1 of 2'], ['Download the report']],
    );
  }));

test('a presenter sees how many have voted, the tally of a question only after asking for it, and an invitation', () =>
  withLivePage(cluster, async (user, server) => {
    const addresses = ['http://a.example/#t', 'http://b.example/#t'] as const;
    const audience = { role: 'presenter', addresses, isReachable: true, viewers: 6 } as const;
    const voted = choices.map((one, at) => ({ ...one, votes: [3, 1][at] ?? 0 }));
    await server.say(stateWith({ choices: voted }, { audience }));
    assert.deepEqual(user.texts('.class-bar output, .choice-votes'), ['4 of 6 voted']);
    await user.click('Tally', 'Invite');
    assert.deepEqual(user.texts('.choice-votes'), ['3 votes', '1 vote', '0 votes']);
    assert.deepEqual(
      all(user.tab.body, '.choice-bar').map((bar) => styleOf(bar, 'width')),
      [75, 25, 0],
    );
    // A QR code has a margin of four squares, and then a dark corner.
    assert.match(String(user.attributes('.qr-code path', 'd')), /^M4 4h1v1h-1zM5 4h/);
    await server.say(
      stateWith(
        { choices: voted, number: 3 },
        { audience: { ...audience, viewers: 2, isReachable: false } },
      ),
    );
    assert.deepEqual(user.texts('.class-bar output, .choice-votes, .qr-code'), ['4 of 4 voted']);
    await user.fill('.invitation select', addresses[1]);
    assert.deepEqual(
      [user.texts('.invitation h2'), user.texts('.invitation a')],
      [['Phones cannot reach this page'], [addresses[1]]],
    );
    await user.press('Escape');
    assert.deepEqual(user.texts('.invitation'), []);
  }));

test("a viewer's page joins under the name that it has stored, and can vote but not steer the lesson", () =>
  withLivePage(
    cluster,
    async (user, server) => {
      const voter = 'ab'.repeat(16);
      user.tab.window.localStorage.setItem('leto-cluster voter', voter);
      for (const hasJoined of [false, true])
        await server.say(stateWith({}, { notes: [], audience: { role: 'viewer', hasJoined } }));
      await user.press('1', 'Enter');
      assert.deepEqual(server.take(), [
        { type: 'join', voter },
        { type: 'vote', step: 2, choice: 0 },
      ]);
      assert.deepEqual(user.texts('.lesson-actions button, .lesson-picker'), []);
      await server.close(1006);
      assert.equal(user.texts('.choice[disabled]').length, 3);
    },
    { mayAct: false },
  ));

test('each label of a step appears exactly once, whether the picture shows nodes, logs or both', () => {
  const view = viewOf([nodeWith(1, '22|', { role: 'leader' }), nodeWith(2, '22|')]);
  const [n1, n2] = [nodeId('n1'), nodeId('n2')];
  const pointers: Direction['pointers'] = [
    { type: 'nodes', nodes: [n1], label: 'n1 leads' },
    { type: 'nodes', nodes: [n1, n2], label: 'both nodes' },
    { type: 'entries', from: 1, to: 1, nodes: [n2], label: 'an entry of n2' },
    { type: 'entries', from: 2, to: 2, nodes: [n1, n2], label: 'a shared entry' },
  ];
  const step = { pointers, moment: momentOf(view), start: stepStartOf(view) };
  const labels = pointers.map(({ label }) => label).sort();
  return withLivePage(view, async (user, server) => {
    for (const [subject, ...layers] of [['stage'], ['stage', 'logs'], ['logs']] as const) {
      await server.say(
        stateWith({ direction: { ...step, subject, layers } }, { isDirected: true }),
      );
      assert.deepEqual(user.texts('.slide-label').sort(), labels);
    }
  });
});
