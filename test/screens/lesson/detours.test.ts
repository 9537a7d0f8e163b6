/** Tests the ways back into a lesson: after the student has changed its cluster, and after leaving it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { DetourWatcher } from '../../../src/screens/lesson/detour-watcher.ts';
import {
  type LessonCard,
  type LessonController,
  renderLessonReport,
} from '../../../src/screens/lesson/index.ts';
import { momentOf } from '../../../src/screens/picture/index.ts';
import { FakeCluster } from './fake-cluster.ts';
import { backgroundWrite, openController, question, write } from './simulated-controller.ts';

const open = openController.bind(null, 6);
const voter = 'a'.repeat(32);

async function cardWith(controller: LessonController, isWanted: (card: LessonCard) => unknown) {
  for (;;) {
    await turn();
    const { card } = controller.state();
    if (card && isWanted(card)) return card;
  }
}

function deadIn({ nodes }: ClusterView): string[] {
  return nodes.flatMap(({ id, state }) => (state === 'dead' ? id : []));
}

function marksOn({ choices }: LessonCard) {
  return choices.map(({ isChosen, votes }) => [isChosen, votes]);
}

const marks = [
  [true, 0],
  [false, 1],
];

for (const [kind, step] of Object.entries({ played: write, discussed: question })) {
  test(`a stray kill leaves a question open that is ${kind}, and Next answers it on a new cluster with the same votes`, async (t) => {
    const { controller, press, offers, act, view } = open(t, step);
    await offers('see what happens');
    controller.take({ type: 'predict', choice: 0 });
    act('kill n3');
    const { detour, isOpen } = await cardWith(controller, (card) => card.detour);
    assert.deepEqual(
      [detour, isOpen],
      ['You ran "kill n3", so the picture may not match the text.', true],
    );
    assert.match(controller.viewerState(voter).card?.detour ?? '', /^The presenter has changed/);
    controller.vote(voter, 1, 1);
    press();
    const answered = await offers('finish');
    assert.deepEqual([answered.detour, marksOn(answered), deadIn(view())], [undefined, marks, []]);
  });
}

test('Repeat restores a step whose clock was started, and keeps its votes', async (t) => {
  const { controller, offers, act, view } = open(t, question);
  await offers('see what happens');
  controller.take({ type: 'predict', choice: 0 });
  controller.vote(voter, 1, 1);
  act('speed 1');
  const { detour, actions } = await cardWith(controller, (card) => card.detour);
  assert.match(detour ?? '', /^Time has moved on/);
  assert.deepEqual(actions[1], { key: 'O', text: 'restore', request: 'repeat' });
  controller.take({ type: 'ask', request: 'repeat' });
  const restored = await cardWith(controller, (card) => card.isOpen && !card.detour);
  assert.deepEqual([marksOn(restored), view().speed], [marks, 0]);
});

test('a step that is repeated after its answer was shown starts without votes', async (t) => {
  const { controller, press, offers } = open(t, question);
  await offers('see what happens');
  controller.vote(voter, 1, 1);
  press();
  await offers('finish');
  controller.take({ type: 'ask', request: 'repeat' });
  assert.equal((await offers('see what happens')).choices[1]?.votes, null);
});

test('restoring a step after its answer keeps the tally and the choice, and the vote stays closed', async (t) => {
  const { controller, press, offers, act } = open(t, write);
  await offers('see what happens');
  controller.take({ type: 'predict', choice: 0 });
  controller.vote(voter, 1, 1);
  press();
  await offers('finish');
  act('kill n3');
  await cardWith(controller, (card) => card.detour);
  controller.take({ type: 'ask', request: 'repeat' });
  assert.deepEqual(marksOn(await offers('see what happens')), marks);
  assert.throws(() => controller.vote(voter, 1, 0), /closed/);
});

test('Back leaves a vote closed, and Repeat then starts one that does not score', async (t) => {
  const { controller, press, offers } = open(t, question, []);
  await offers('see what happens');
  controller.vote(voter, 1, 0);
  press();
  await offers('next: S');
  press();
  await offers('next');
  controller.take({ type: 'ask', request: 'back' });
  await offers('see what happens');
  assert.equal(controller.viewerState(voter).card?.isOpen, false);
  assert.equal(controller.viewerState(voter).card?.news[0]?.text, 'The vote is closed.');
  assert.throws(() => controller.vote(voter, 1, 1), /closed/);
  controller.take({ type: 'ask', request: 'repeat' });
  await cardWith(controller, () => controller.viewerState(voter).card?.isOpen);
  controller.vote(voter, 1, 1);
  press();
  await offers('next: S');
  const { verdict, scoreNote } = controller.viewerState(voter).card ?? {};
  assert.deepEqual([verdict, scoreNote], ['You were right.', 'Only the first attempt is scored.']);
});

test('a choice that is changed after an interrupted step was restored is the one that scores', async (t) => {
  const { controller, press, offers, act } = open(t, write);
  await offers('see what happens');
  controller.take({ type: 'predict', choice: 0 });
  press();
  await offers('finish the step');
  act('kill n3');
  await cardWith(controller, (card) => card.detour && card.phase === 'asking');
  controller.take({ type: 'ask', request: 'repeat' });
  await cardWith(controller, (card) => card.isOpen && !card.detour);
  controller.take({ type: 'predict', choice: 1 });
  press();
  const { verdict, scoreNote } = await offers('finish');
  assert.deepEqual([verdict, scoreNote], ['You were right.', undefined]);
  press();
  assert.equal((await offers('next lesson: election')).verdict, '1 of 1 prediction right');
});

test('after Leave and Continue, there is one report, with the steps from before', async (t) => {
  const { controller, press, offers, events } = open(t, question, question);
  await offers('see what happens');
  controller.take({ type: 'predict', choice: 1 });
  controller.vote(voter, 1, 1);
  for (const next of ['next: S', 'see what happens']) {
    press();
    await offers(next);
  }
  controller.take({ type: 'leave' });
  controller.take({ type: 'continue' });
  await offers('see what happens');
  for (const next of ['finish', 'next lesson: election']) {
    press();
    await offers(next);
  }
  const report = controller.state().report ?? '';
  assert.match(
    report,
    /Step 1: S.*Yes: 1\n.*left, and continued.*Step 2: S.*1 of 1 prediction right/s,
  );
  assert.deepEqual(report.match(/^# .*|Not finished/gm), ['# basics']);
  assert.equal(renderLessonReport(events), report, 'the file of --report');
});

test('going back and forth keeps the votes on both questions', async (t) => {
  const { controller, press, offers } = open(t, question, question);
  const votesAt = async (number: number) =>
    (await cardWith(controller, (card) => card.isOpen && card.number === number)).choices.map(
      ({ votes }) => votes,
    );
  await votesAt(1);
  controller.vote(voter, 1, 1);
  press();
  await offers('next: S');
  press();
  assert.deepEqual(await votesAt(2), [null, null]);
  controller.vote(voter, 2, 0);
  controller.take({ type: 'ask', request: 'back' });
  assert.deepEqual(await votesAt(1), [0, 1]);
  press();
  await offers('next: S');
  press();
  assert.deepEqual(await votesAt(2), [1, 0]);
});

for (const [version, dead] of [
  [5, ['n3']],
  [6, []],
] as const) {
  test(`a lesson of version ${version} reports a stray kill, and continues with ${dead.length} dead nodes`, async (t) => {
    const { controller, press, offers, act, view } = openController(version, t, [], question);
    await offers('next');
    act('kill n3');
    await cardWith(controller, (card) => card.detour);
    press();
    assert.deepEqual(
      [(await offers('see what happens')).detour, deadIn(view())],
      [undefined, dead],
    );
  });
}

for (const [asked, done] of [
  ['kill n1', 'kill n1'],
  ['kill n1', 'kill leader'],
  ['isolate n1', 'partition n1'],
] as const) {
  test(`a student who runs "${done}" has done the step "${asked}", and keeps the cluster`, async (t) => {
    const step = [`do: ${asked}`, 'until: there is a new leader', 'play: fast', ...question];
    const { controller, press, offers, act, view } = open(t, step, []);
    await offers('see what happens');
    act(done);
    assert.equal((await offers('next: S')).detour, undefined);
    const moment = momentOf(view());
    press();
    await offers('next');
    assert.deepEqual([controller.state().step, momentOf(view())], [2, moment]);
  });
}

for (const [asked, goal, ...done] of [
  ['kill all', 'all nodes are dead', 'kill n1', 'kill n2', 'kill n3'],
  ['heal', 'all links work', 'undo'],
] as const) {
  test(`a student can do the step "${asked}" with ${done.join(', ')}`, async (t) => {
    const step = ['first: isolate n3', `do: ${asked}`, `until: ${goal}`, ...question];
    const { offers, act } = open(t, step);
    await offers('see what happens');
    for (const verb of done) {
      act(verb);
      await turn();
    }
    assert.equal((await offers('finish')).detour, undefined);
  });
}

test('a wrong attempt stays a detour when the right command completes the step', async (t) => {
  const { offers, act } = open(t, [
    'do: isolate n1',
    'until: there is a new leader',
    'play: fast',
    ...question,
  ]);
  await offers('see what happens');
  act('cut n1 n2');
  act('isolate n1');
  assert.match((await offers('finish')).detour ?? '', /^You ran "cut n1 n2"/);
});

test('an action that the step asks for is no detour, even if it ends only after Next', async (t) => {
  const step = ['do: transfer n2', 'until: n2 is the leader', ...question];
  const { press, offers, typed } = open(t, step);
  const action = { command: 'leto-cluster transfer n2', reply: null };
  await offers('see what happens');
  typed.push({ ...action, stage: 'begun' });
  press();
  await offers('finish the step');
  typed.push({ ...action, stage: 'done' });
  assert.equal((await offers('finish')).detour, undefined);
});

test('in a lesson that lets time run, a stopped clock is a detour, and a write is none', () => {
  const commands = [{ command: 'n1> set a 1', reply: null }];
  const cluster = Object.assign(new FakeCluster(), {
    takeStudentActions: () => commands.splice(0),
  });
  const watcher = new DetourWatcher(cluster, true);
  watcher.watch([], false);
  assert.equal(watcher.notice, null);
  commands.push({ command: 'leto-cluster speed 0', reply: null });
  watcher.watch([], false);
  assert.match(String(watcher.notice), /^You stopped the clock/);
});

test('a key that is pressed while a step is restored has no effect on that step', async (t) => {
  const { controller, press, offers, act, view } = open(t, write, question);
  await offers('see what happens');
  press();
  await offers('next: S');
  press();
  await offers('see what happens');
  controller.take({ type: 'ask', request: 'repeat' });
  const stop = controller.subscribe(() => {
    if (controller.state().card?.phase !== 'starting') return;
    stop();
    queueMicrotask(() => queueMicrotask(() => act('kill n2')));
  });
  await turn();
  await turn();
  assert.deepEqual([(await offers('see what happens')).detour, deadIn(view())], [undefined, []]);
});

test('a command that changes nothing neither plays the step nor takes its labels away', async (t) => {
  const { controller, offers, act, view } = open(t, ['point: n1: here', ...write]);
  const before = await offers('see what happens');
  act('speed 0');
  const after = await cardWith(controller, (card) => card !== before);
  assert.deepEqual(
    [after.isOpen, after.detour, after.direction?.moment],
    [true, undefined, momentOf(view())],
  );
});

test('background writes are no attempt at a step that asks for a write, and leave its vote open', async (t) => {
  const { controller, press, offers, send } = open(t, write);
  await offers('see what happens');
  controller.take({ type: 'predict', choice: 0 });
  send('n1', backgroundWrite);
  const { detour, isOpen } = await cardWith(controller, (card) => card.detour);
  assert.deepEqual(
    [detour, isOpen],
    ['You started background writes, so the picture may not match the text.', true],
  );
  controller.vote(voter, 1, 1);
  press();
  assert.deepEqual(marksOn(await offers('finish')), marks);
});

test('background writes stop while a step plays, except in an older lesson', async (t) => {
  for (const version of [5, 6]) {
    t.mock.timers.reset();
    const { controller, press, offers } = openController(version, t, write);
    await offers('see what happens');
    assert.equal(controller.state().stopsWrites, false);
    press();
    await offers('finish the step');
    assert.equal(controller.state().stopsWrites, version === 6);
    await offers('finish');
  }
});

test('a lesson that was left continues at the same step, with its votes and its place in the workshop', async (t) => {
  const { controller, press, offers } = open(t, [], question);
  await offers('next');
  press();
  await offers('see what happens');
  controller.vote(voter, 2, 1);
  controller.take({ type: 'leave' });
  assert.deepEqual(controller.state().left, { title: 'basics', step: 2 });
  controller.take({ type: 'continue' });
  const { number, choices } = await offers('see what happens');
  assert.deepEqual([number, choices[1]?.votes, controller.state().left], [2, 1, undefined]);
  press();
  await offers('finish');
  controller.take({ type: 'leave' });
  controller.take({ type: 'continue' });
  assert.equal((await offers('see what happens')).choices[1]?.votes, 1);
  press();
  await offers('finish');
  press();
  await offers('next lesson: election');
  controller.take({ type: 'leave' });
  assert.deepEqual(controller.state().left, { title: 'election', step: 1 });
});

test('a slip in the list of lessons keeps the place, the votes and the report of the one that was open', async (t) => {
  const { controller, press, offers } = open(t, [], question);
  await offers('next');
  press();
  await offers('see what happens');
  controller.vote(voter, 2, 1);
  for (const name of ['election', 'basics']) {
    controller.take({ type: 'begin', name });
    assert.equal((await offers('next')).number, 1);
    assert.deepEqual(controller.state().left, { title: 'basics', step: 2 });
  }
  controller.take({ type: 'continue' });
  const { number, choices } = await offers('see what happens');
  assert.deepEqual([number, choices[1]?.votes, controller.state().left], [2, 1, undefined]);
});

test('the report of a finished lesson outlasts the start of the next, and viewers do not get it', async (t) => {
  const { controller, press, offers } = open(t, question);
  for (const offer of ['see what happens', 'finish']) {
    await offers(offer);
    press();
  }
  await offers('next lesson: election');
  const { report } = controller.state();
  press();
  assert.equal(controller.state().current, 'election');
  assert.deepEqual(controller.state().finished, { name: 'basics', title: 'basics', report });
  assert.equal(controller.viewerState(voter).finished, null);
});

test('a lesson that is reopened with its events has the earlier steps in its report, and keeps its choices', async (t) => {
  const { controller, press, offers } = open(t, question, question);
  await offers('see what happens');
  controller.take({ type: 'predict', choice: 0 });
  press();
  await offers('next: S');
  press();
  await offers('see what happens');
  controller.take({ type: 'predict', choice: 1 });
  const { step, predictions } = controller.state();
  controller.reopen({ name: 'basics', step, predictions }, structuredClone(controller.progress));
  await cardWith(
    controller,
    () => controller.progress.events.filter(({ type }) => type === 'step')[2],
  );
  for (const offer of ['see what happens', 'finish']) {
    await offers(offer);
    press();
  }
  await offers('next lesson: election');
  assert.match(
    controller.state().report ?? '',
    /Step 1: .*continued.*Step 2: .*1 of 2 predictions/s,
  );
});

test("a lesson learns neither the secrets in the student's own commands nor the replies to them", () => {
  const cluster = new FakeCluster();
  const watcher = new DetourWatcher(cluster, false);
  watcher.watch([':n1> acl whoami'], false);
  for (const [command, reply, ...shown] of [
    ['n1> "AUTH" se;same', 'OK', 'n1> "AUTH" (hidden)', 'OK'],
    ['n1> acl setuser a <pw', "(error) ERR in '<pw'", 'n1> acl (hidden)', '(error) ERR (hidden)'],
    ['n1> get a; acl list', '1) "user a #5e88"', 'n1> get a; acl (hidden)', '(hidden)'],
    ['n1> set auth 1; get auth', '"1"', 'n1> set auth 1; get auth', '"1"'],
    ['n2> ACL WHOAMI', '"default"', 'n2> ACL WHOAMI', '"default"'],
  ] as const) {
    cluster.studentActions.push({ command, reply });
    watcher.watch([], false);
    assert.deepEqual(watcher.takeActions(), [{ command: shown[0], reply: shown[1] }]);
  }
});
