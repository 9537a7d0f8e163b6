/** Tests the lesson runner with a fake cluster and a fake student. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertPresent } from '../../../src/core/base/assert.ts';
import { LetoError } from '../../../src/core/base/errors.ts';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { type Lesson, runLesson } from '../../../src/screens/lesson/index.ts';
import type { Action, Step } from '../../../src/screens/lesson/lesson.ts';
import { leaderIn } from '../../../src/screens/lesson/lesson-scene.ts';
import { parseActionLine } from '../../../src/screens/lesson/parse-actions.ts';
import { expectedReply } from '../../../src/screens/lesson/replies.ts';
import { exampleClusterEvent } from '../../core/control/example-events.ts';
import { clusterView, leaderReport, nodeView } from '../../core/control/fixtures.ts';
import { shortPause } from '../../helpers/load.ts';
import { FakeCluster, FakeLessonUi } from './fake-cluster.ts';
import { sceneOf } from './scenes.ts';

const stepTimeoutMs = 60_000;
const signal = new AbortController().signal;
const manual = { isAuto: false, stepTimeoutMs, signal };
const auto = { ...manual, isAuto: true };

/** Parses one action line of a lesson file. */
function parseActions(line: string, reply = '', isDeferred = false): Step['actions'] {
  return parseActionLine(line, { expects: expectedReply(reply), isDeferred }, () => {});
}

/** Returns a step that sets a key, and is complete once every node has the value. */
function setStep(key: string, value: string, more: Partial<Step> = {}): Step {
  return {
    title: `Set ${key}`,
    instructions: 'Set it. See it.',
    isFrame: false,
    play: null,
    preparation: [],
    choices: [],
    correct: null,
    rebuttals: [],
    cues: null,
    formerNumbers: [],
    opening: null,
    look: null,
    isDiscussion: false,
    question: '',
    answer: '',
    hint: '',
    when: [],
    actions: parseActions(`leader> set ${key} ${value}`),
    leavesNoTrace: false,
    repeated: () => [],
    until: [
      ({ contents }) => {
        const values = [...contents.values()].map((own) => own.values[key]);
        const holds = values.length === 3 && values.every((own) => own === value);
        return { holds, text: `${key} is ${values[0]}` };
      },
    ],
    show: [],
    remember: {},
    ...more,
  };
}

function lessonOf(...steps: Step[]): Lesson {
  const about = { name: 'fake', title: 'A fake', teaches: 'Nothing.', section: '3.5' };
  return {
    ...about,
    track: null,
    controlsTime: false,
    undoesDetours: false,
    settings: {},
    steps,
    warnings: [],
  };
}

/** A cluster that executes SET commands. */
function settingCluster(): FakeCluster {
  const cluster = new FakeCluster();
  cluster.onCommand = (words) => {
    const [, key = '', value = ''] = words.split(' ');
    cluster.values[key] = value;
    return 'OK';
  };
  return cluster;
}

test("with --auto, the lesson runner performs every step itself and shows each step's commands, replies and observed result", async () => {
  const ui = new FakeLessonUi(true);
  const lesson = lessonOf(setStep('a', '1'), setStep('b', '2'));
  const outcome = await runLesson(lesson, settingCluster(), ui, auto);
  assert.deepEqual(ui.lines(), [
    'fake',
    'step 1: redis-cli -p 5379 set a 1',
    'did redis-cli -p 5379 set a 1',
    'reply OK',
    'program 1: a is 1',
    'step 2: redis-cli -p 5379 set b 2',
    'did redis-cli -p 5379 set b 2',
    'reply OK',
    'program 2: b is 2',
    'done',
  ]);
  assert.equal(outcome.type, 'done');
});

test('a step completes whether the student performs it in another terminal or presses Enter to have it run', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  const run = runLesson(lessonOf(setStep('a', '1'), setStep('b', '2')), cluster, ui, manual);
  await ui.shows('step', 1);
  cluster.values.a = '1';
  await ui.shows('step', 2);
  assert.deepEqual(cluster.sent, []);
  ui.press();
  assert.equal((await run).type, 'done');
  assert.deepEqual(cluster.sent, ['set b 2']);
  const shown = ui.lines().filter((line) => /^(student|program)/.test(line));
  assert.deepEqual(shown, ['student 1: a is 1', 'program 2: b is 2']);
});

test('a student who performs step 2 before step 1 does not have to repeat step 2', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  const run = runLesson(lessonOf(setStep('a', '1'), setStep('b', '2')), cluster, ui, manual);
  await ui.shows('step', 1);
  cluster.values.b = '2';
  cluster.values.a = 'another value';
  await shortPause();
  assert.ok(!ui.lines().some((line) => line.startsWith('student')));
  cluster.values.a = '1';
  assert.equal((await run).type, 'done');
  assert.deepEqual(cluster.sent, []);
});

test('a lesson step can give a node an alias that later steps use', async () => {
  const first = setStep('a', '1', { remember: { old: 'follower' } });
  const second = setStep('b', '2', { actions: parseActions('old> set b 2') });
  const ui = new FakeLessonUi(true);
  await runLesson(lessonOf(first, second), settingCluster(), ui, auto);
  assert.ok(ui.lines().includes('did redis-cli -p 5380 set b 2'));
});

test('a lesson retries an action that fails temporarily, and shows the error only once', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi(true)];
  let failures = 2;
  cluster.onDispatch = () => {
    failures -= 1;
    if (failures >= 0) throw new LetoError('LETO_NODE_STATE', 'not yet');
    cluster.values.a = '1';
  };
  const lesson = lessonOf(setStep('a', '1', { actions: parseActions('heal') }));
  assert.equal((await runLesson(lesson, cluster, ui, auto)).type, 'done');
  assert.equal(cluster.dispatched.length, 3);
  assert.equal(ui.lines().filter((line) => line === 'trouble not yet').length, 1);
});

test('a lesson keeps retrying a command after "not leader" or CLUSTERDOWN, but retries only once after other errors', async () => {
  const cluster = settingCluster();
  const replies = ['(error) not leader', '(error) CLUSTERDOWN no leader', '(error) ERR no'];
  replies.push('(error) ERR no');
  cluster.onCommand = () => replies.shift() ?? 'OK';
  const outcome = await runLesson(
    lessonOf(setStep('a', '1')),
    cluster,
    new FakeLessonUi(true),
    auto,
  );
  assert.deepEqual(outcome, {
    type: 'failed',
    why: 'step 1 of 1: unexpected reply to `redis-cli -p 5379 set a 1`: (error) ERR no',
  });
});

test('a lesson step can repeat an action until the cluster reaches the expected state', async () => {
  const cluster = new FakeCluster();
  cluster.onDispatch = () => {
    if (cluster.dispatched.length === 4) cluster.values.a = '1';
  };
  const step = setStep('a', '1', {
    actions: () => [],
    repeated: parseActions('step'),
  });
  await runLesson(lessonOf(step), cluster, new FakeLessonUi(true), auto);
  assert.equal(cluster.dispatched.length, 4);
});

test('a lesson can move to the next step while a command is pending, and shows the reply when it arrives', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi(true)];
  let answer: (reply: string) => void = () => {};
  cluster.onCommand = () => {
    cluster.values.a = '1';
    return new Promise((resolve) => {
      answer = resolve;
    });
  };
  cluster.onDispatch = () => {
    cluster.values.b = '2';
    answer('(error) UNCERTAIN');
  };
  const steps = [
    setStep('a', '1', { actions: parseActions('n1> set a 1', 'UNCERTAIN', true) }),
    setStep('b', '2', { actions: parseActions('heal') }),
  ];
  assert.equal((await runLesson(lessonOf(...steps), cluster, ui, auto)).type, 'done');
  const lines = ui.lines();
  assert.ok(lines.indexOf('reply (error) UNCERTAIN') > lines.indexOf('program 1: a is 1'));
  assert.ok(lines.indexOf('reply (error) UNCERTAIN') < lines.indexOf('program 2: b is 2'));
});

test('a lesson step times out if the cluster never reaches the expected state', async () => {
  const options = { ...auto, stepTimeoutMs: 1 };
  const cluster = new FakeCluster();
  const outcome = await runLesson(
    lessonOf(setStep('a', '1')),
    cluster,
    new FakeLessonUi(true),
    options,
  );
  assert.deepEqual(outcome, {
    type: 'timedOut',
    why: 'step 1 of 1: timed out after 0.001 s; not yet: a is undefined',
  });
});

test('Ctrl-C ends a lesson while it waits for the student, or for a reply', async () => {
  for (const isEager of [false, true]) {
    const stopping = new AbortController();
    const [cluster, ui] = [settingCluster(), new FakeLessonUi(isEager)];
    cluster.onCommand = () => new Promise(() => {});
    const options = { ...manual, signal: stopping.signal };
    const run = runLesson(lessonOf(setStep('a', '1')), cluster, ui, options);
    await ui.shows('step', 1);
    stopping.abort();
    assert.deepEqual(await run, { type: 'stopped', why: 'stopped in step 1 of 1' });
  }
});

test('after Ctrl-C no further action of a step is performed', async () => {
  const stopping = new AbortController();
  const [cluster, ui] = [settingCluster(), new FakeLessonUi(true)];
  cluster.onDispatch = () => stopping.abort();
  const kill = (target: string): Action => ({ type: 'intent', intent: { type: 'kill', target } });
  const actions = () => [kill('n1'), kill('n2')];
  const options = { ...auto, signal: stopping.signal };
  const outcome = await runLesson(lessonOf(setStep('a', '1', { actions })), cluster, ui, options);
  assert.equal(outcome.type, 'stopped');
  await shortPause();
  assert.equal(cluster.dispatched.length, 1);
  assert.equal(ui.lines().at(-1), 'stopped');
});

test('a lesson fails when a guarantee of Raft is violated', async () => {
  const cluster = settingCluster();
  const events = ['n1', 'n2'].map((id, at) => exampleClusterEvent(at, id, 'becameLeader'));
  cluster.currentView = { ...clusterView(), events };
  const outcome = await runLesson(
    lessonOf(setStep('a', '1')),
    cluster,
    new FakeLessonUi(true),
    auto,
  );
  assert.deepEqual(outcome, {
    type: 'failed',
    why: 'step 1 of 1: a guarantee of Raft is violated: n1 and n2 both led term 2',
  });
});

test('a lesson waits for a leader before showing a step that sends commands to the leader', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi(true)];
  const withoutLeader = clusterView(nodeView('n1'));
  cluster.currentView = withoutLeader;
  const run = runLesson(lessonOf(setStep('a', '1')), cluster, ui, auto);
  await shortPause();
  assert.deepEqual(ui.lines(), ['fake']);
  cluster.currentView = clusterView(nodeView('n1'), nodeView('n3', { report: leaderReport() }));
  assert.equal((await run).type, 'done');
  assert.equal(ui.lines()[1], 'step 1: redis-cli -p 5381 set a 1');
});

test('if an action fails because the cluster is closing, the lesson ends with that error', async () => {
  const cluster = settingCluster();
  cluster.onDispatch = () => {
    throw new LetoError('LETO_CLUSTER_GONE', 'the cluster is closing');
  };
  const lesson = lessonOf(setStep('a', '1', { actions: parseActions('heal') }));
  await assert.rejects(runLesson(lesson, cluster, new FakeLessonUi(true), auto), {
    code: 'LETO_CLUSTER_GONE',
  });
});

test('going back in a lesson or repeating a step replays the earlier steps on a new cluster', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  const lesson = { ...lessonOf(setStep('a', '1'), setStep('b', '2')), settings: { nodes: 3 } };
  const run = runLesson(lesson, cluster, ui, manual);
  await ui.shows('step', 1);
  ui.press('back');
  await ui.shows('step', 1, 2);
  ui.press();
  await ui.shows('step', 2);
  ui.press('repeat');
  await ui.shows('step', 2, 2);
  assert.deepEqual(cluster.values, { a: '1' });
  ui.press('back');
  await ui.shows('step', 1, 3);
  assert.deepEqual(cluster.values, {});
  assert.deepEqual(cluster.renewed, [{ nodes: 3 }, { nodes: 3 }, { nodes: 3 }]);
  const starts = ui.lines().filter((line) => line.startsWith('new cluster'));
  assert.deepEqual(starts, [
    'new cluster for step 1',
    'new cluster for step 2, replayed',
    'new cluster for step 1',
  ]);
  ui.press();
  await ui.shows('step', 2, 3);
  ui.press();
  assert.equal((await run).type, 'done');
});

test('a lesson step that has its own cluster settings starts a new cluster every time it runs', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  const second = setStep('b', '2', { newCluster: { preVote: false } });
  const run = runLesson(lessonOf(setStep('a', '1'), second), cluster, ui, manual);
  await ui.shows('step', 1);
  ui.press();
  await ui.shows('step', 2);
  ui.press('repeat');
  await ui.shows('step', 2, 2);
  ui.press();
  assert.equal((await run).type, 'done');
  assert.deepEqual(cluster.renewed, [{ preVote: false }, { preVote: false }]);
  const starts = ui.lines().filter((line) => line.startsWith('new cluster'));
  assert.deepEqual(starts, ['new cluster for step 2', 'new cluster for step 2']);
  assert.deepEqual(cluster.sent, ['set a 1', 'set b 2']);
});

test("if a student's action does not complete a step, the lesson says what is missing and keeps waiting", async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  const until = [
    ({ replies }: { replies: readonly string[] }) => ({
      holds: replies.includes('"10"'),
      text: `${replies.length} replies`,
    }),
  ];
  const run = runLesson(
    lessonOf(setStep('a', '1', { until, hint: 'GET it.' })),
    cluster,
    ui,
    manual,
  );
  await ui.shows('step', 1);
  assert.ok(!ui.lines().some((line) => line.startsWith('not yet')));
  cluster.studentActions.push({ command: 'kill n3', reply: null });
  await ui.says('student did kill n3');
  await ui.says('not yet: 0 replies');
  ui.press('hint');
  await ui.says('hint: GET it.');
  cluster.studentActions.push({ command: 'get a', reply: '"10"' });
  assert.equal((await run).type, 'done');
  assert.equal(ui.lines().at(-2), 'student 1: 1 replies');
});

test('if a command that a lesson runs for the student fails, the lesson shows the error and stays on that step', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  cluster.onCommand = () => '(error) ERR no';
  const run = runLesson(lessonOf(setStep('a', '1')), cluster, ui, manual);
  await ui.shows('step', 1);
  ui.press();
  await ui.says('trouble unexpected reply to `redis-cli -p 5379 set a 1`: (error) ERR no');
  cluster.values.a = '1';
  assert.equal((await run).type, 'done');
});

test('with pausesAfterSteps, the next step is not shown until the student asks for it', async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  ui.pausesAfterSteps = true;
  const run = runLesson(lessonOf(setStep('a', '1'), setStep('b', '2')), cluster, ui, manual);
  await ui.shows('step', 1);
  ui.press();
  await ui.shows('evidence', 1);
  await shortPause();
  assert.ok(!ui.lines().some((line) => line.startsWith('step 2')));
  ui.press();
  await ui.shows('step', 2);
  ui.press();
  await ui.shows('evidence', 2);
  ui.press();
  assert.equal((await run).type, 'done');
});

test("when the leader changes, a lesson updates its suggested redis-cli command to the new leader's port", async () => {
  const [cluster, ui] = [settingCluster(), new FakeLessonUi()];
  const run = runLesson(lessonOf(setStep('a', '1')), cluster, ui, manual);
  await ui.shows('step', 1);
  cluster.currentView = clusterView(nodeView('n1'), nodeView('n3', { report: leaderReport() }));
  assert.equal(leaderIn({ view: cluster.currentView })?.id, 'n3');
  await ui.says('commands: redis-cli -p 5381 set a 1');
  ui.press();
  assert.equal((await run).type, 'done');
});

test("a lesson notices an awaited Raft message even if the message arrives while the lesson is reading the nodes' data", async () => {
  const cluster = new FakeCluster();
  const node = nodeView('n3').id;
  const { term } = assertPresent(nodeView('n3').report, 'a running node reports');
  const message = {
    from: node,
    to: node,
    type: 'AppendEntries',
    term,
    details: '',
    isLost: false,
  } as const;
  const hold = (held: ClusterView['held']) => {
    cluster.currentView = { ...cluster.currentView, speed: 0, held };
  };
  hold([]);
  let isOnItsWay = false;
  cluster.onCommand = () => {
    isOnItsWay = true;
    return 'OK';
  };
  const { readContents } = cluster;
  cluster.readContents = () => {
    if (isOnItsWay) hold([{ type: 'message', node, number: 1, message }]);
    isOnItsWay = false;
    return readContents.call(cluster);
  };
  cluster.onDispatch = () => hold([]);
  const until: Step['until'] = [({ view }) => ({ holds: view.held.length > 0, text: 'held' })];
  const lesson = lessonOf(setStep('a', '1', { play: 'fast', until }));
  const ui = new FakeLessonUi(true);
  await runLesson(lesson, cluster, ui, auto);
  assert.ok(ui.lines().includes('program 1: held'), ui.lines().join('\n'));
  assert.deepEqual(cluster.dispatched, []);
});

test('after three seconds of waiting, a lesson says once what its step still lacks, and gives up at its time limit', async (t) => {
  let nowMs = 5000;
  t.mock.method(performance, 'now', () => nowMs);
  const [cluster, ui] = [new FakeCluster(), new FakeLessonUi(true)];
  const told: number[] = [];
  cluster.untilChange = async () => {
    told.push(ui.lines().filter((line) => line === 'not yet: a is undefined').length);
    nowMs += 1000;
  };
  const lesson = lessonOf(setStep('a', '1', { actions: parseActions('heal') }));
  const { type } = await runLesson(lesson, cluster, ui, { ...auto, stepTimeoutMs: 6000 });
  assert.deepEqual([type, told], ['timedOut', [0, 0, 0, 1, 1, 1]]);
});

for (const [type, word] of [
  ['transfer', 'any'],
  ['pause', 'all'],
] as const) {
  test(`in "${type} ${word}", a node that the lesson remembers by that name takes precedence`, () => {
    const line = parseActionLine(
      `${type} ${word}`,
      { expects: expectedReply(''), isDeferred: false },
      () => {},
    );
    const on = (target: string) => [{ type: 'intent', intent: { type, target } }];
    assert.deepEqual(line(sceneOf()), on(word));
    assert.deepEqual(line({ ...sceneOf(), memory: { [word]: nodeId('n3') } }), on('n3'));
  });
}
