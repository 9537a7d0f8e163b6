import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import {
  type ClusterView,
  describeLeader,
  foldTelemetry,
  keyBindings,
  readClientLine,
  serviceOf,
  toStatus,
  verbCompletions,
} from '../../../src/core/control/index.ts';
import {
  heldEventsOf,
  heldStep,
  JudgedRun,
  type LabAnswer,
  type LabInput,
  type LabMoment,
  type LabNodeClass,
  type LabNodeState,
  type LabStep,
  LabWatcher,
  labCommandText,
  labSupport,
  nameOfMessage,
  nodesOfClass,
  PaperRaft,
  raftWithout,
  timeoutStep,
} from '../../../src/lab/harness/index.ts';
import {
  commandsIn,
  isFold,
  logGrid,
  roleHistoryOf,
  slideOf,
  spaceTimeFigure,
  stepStartOf,
} from '../../../src/screens/picture/index.ts';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import { decideCommand } from '../../../src/screens/tui/input/decide-command.ts';
import { eventsPanel } from '../../../src/screens/tui/panels/events-panel.ts';
import { helpPanel } from '../../../src/screens/tui/panels/help.ts';
import { inspectorPanel } from '../../../src/screens/tui/panels/inspector-panel.ts';
import { logPanel } from '../../../src/screens/tui/panels/log-panel.ts';
import { messagesPanel } from '../../../src/screens/tui/panels/messages-panel.ts';
import { nodeTable } from '../../../src/screens/tui/panels/node-table.ts';
import {
  nodeButtons,
  quickButtons,
  rareButtons,
} from '../../../src/screens/web/page/input/buttons.ts';
import { logLayout } from '../../../src/screens/web/page/logs/log-layout.ts';
import { checkFits, linesOf, sceneOf, textOf } from '../../screens/tui/panel-fixtures.ts';
import { askVote, electWith, runSteps, sendAppend, setAt, timeoutAt } from './short-steps.ts';

function watch(steps: readonly LabStep[], NodeClass: LabNodeClass = PaperRaft) {
  const { records, moment } = runSteps(steps, NodeClass);
  const watcher = new LabWatcher('lab', labSupport.live);
  for (const record of records) watcher.see(record);
  const { view } = watcher;
  return { watcher, view, moment, texts: view.events.map(({ text }) => text) };
}

const firstWrite = [...electWith('n1', 'n2'), setAt('n1', '1'), sendAppend('n1', 'n2')];

test("the lab's cluster view shows a committed write in its events, client replies, stored keys and log", () => {
  const { watcher, view, texts } = watch(firstWrite);
  assert.deepEqual(texts.slice(3), [
    'n1 is a candidate in term 1 and votes for itself: its election timer was made to expire',
    'n2 voted for n1 in term 1: both logs are empty',
    'n1 won the election of term 1: n1 and n2 voted for it, 2 of 3',
    'n2 follows n1 in term 1',
    'n1 committed entry 1 of term 1: n1 and n2 have it, 2 of 3',
  ]);
  const [n1] = view.nodes;
  assert.equal(n1?.requests?.notes[0]?.reply, 'OK');
  assert.deepEqual(n1?.store, { pairs: [{ key: 'x', value: '1' }], count: 1 });
  assert.deepEqual(watcher.answer({ type: 'log', node: 'n2', from: null, to: null }).entries, [
    { index: 1, term: 1, command: 'SET x 1', committed: false, applied: false },
  ]);
  assert.equal(serviceOf(toStatus(view, 0), view).text, 'reaches 3 of 3 nodes');
});

test('the lab shows two leaders in one term after a buggy node restarts, forgets its vote and votes again', () => {
  const { view, texts } = watch(
    [...electWith('n1', 'n2'), { type: 'restart', node: 'n2' }, ...electWith('n3', 'n2')],
    raftWithout['persistent-vote'],
  );
  assert.ok(texts.includes('n2 was killed, and had not persisted its vote for n1'));
  assert.ok(texts.includes('n2 voted for n3 in term 1, although it had voted for n1 in that term'));
  assert.equal(describeLeader(toStatus(view, 0)), 'leader n1 in term 1; n3 also leads in term 1');
});

test("the lab describes a buggy node's illegal vote or log truncation without citing a Raft rule to justify it", () => {
  const lastOf = (type: string, { events }: ClusterView) => {
    const { text, reason } = events.findLast(({ event }) => event === type) ?? {};
    return [text, reason];
  };
  const stale = [...firstWrite, sendAppend('n1', 'n2', { position: 0 })];
  assert.deepEqual(lastOf('truncated', watch(stale, raftWithout['conflict-truncation']).view), [
    'n2 dropped entry 1 (term 1) on AppendEntries of term 1 from n1, which has no other term there',
    undefined,
  ]);
  const behind = [...firstWrite, timeoutAt('n3'), timeoutAt('n3'), askVote('n3', 'n2')];
  assert.deepEqual(lastOf('votedFor', watch(behind, raftWithout['vote-restriction']).view), [
    "n2 voted for n3 in term 2, although n3's last entry is of term 0, its own of term 1",
    undefined,
  ]);
});

test('a user stepping through a lab run can drop messages and fire timers, but cannot discard a timeout', () => {
  const { view, moment } = watch([...electWith('n1', 'n2'), { type: 'kill', node: 'n3' }]);
  const [message, ...others] = heldEventsOf(moment);
  assert.ok(message?.type === 'message');
  assert.deepEqual(
    others.map(({ type, node }) => `${type} ${node}`),
    ['timer n1', 'timer n2'],
  );
  assert.deepEqual(heldStep('lose', `${message.number}`, moment), {
    type: 'drop',
    from: 'n1',
    to: 'n2',
    message: 'AppendEntries',
    position: -1,
  });
  assert.deepEqual(heldStep('run', 'n1', moment), { type: 'heartbeat', node: 'n1' });
  assert.throws(() => timeoutStep('n1', moment, view), /n1 leads/);
  assert.throws(() => heldStep('lose', 'n2', moment), /a timer cannot lose/);
  assert.throws(() => heldStep('run', '99', moment), /nothing called 99 is held/);
});

test('the terminal UI and the web page hide or reject features that a lab cluster does not support', () => {
  const { view } = watch(firstWrite);
  const scene = sceneOf(view);
  const shown = [
    linesOf(nodeTable, scene, 200, 4),
    linesOf(helpPanel, scene, 80, 60),
    linesOf(logPanel, scene, 80, 5),
  ];
  const text = textOf([...shown.flat(), ...linesOf(inspectorPanel, scene, 80, 24)]);
  assert.doesNotMatch(`${text}`, /snapshot|learner|disk|recording|session|clients|folder/);
  const refusals = [decide('D', scene.ui, view), decideCommand('add', scene.ui, view)];
  assert.deepEqual(
    refusals.map((decision) => decision.type === 'update' && decision.ui.note?.text),
    ['this cluster does not support disk', 'this cluster does not support add'],
  );
  assert.deepEqual(verbCompletions('s', view), ['speed', 'step', 'stop']);
  assert.throws(() => readClientLine('incr a', 'n1', view), /other than GET key and SET key value/);
  assert.equal(readClientLine('SET a 1; get a', 'n1', view).commands.length, 2);
  const challenge = { ...view, supports: labSupport.challenge };
  assert.deepEqual(
    [...quickButtons(challenge), ...rareButtons(challenge)].map(({ label }) => label),
    ['Kill leader', 'Restart all'],
  );
  assert.deepEqual(
    challenge.nodes.map((node) => nodeButtons(challenge, node).map(([label]) => label)),
    [['Kill'], ['Kill', 'Time out'], ['Kill', 'Time out']],
  );
  assert.deepEqual(keyBindings('held', 'page', { supports: labSupport.failure }), []);
});

/** A node that occasionally corrupts its own state or reports impossible indexes. */
class ErraticRaft extends PaperRaft {
  override answer(input: LabInput): LabAnswer {
    const dice = Math.floor(input.random * 1000) % 40;
    const command = { client: 'c0', op: 'set', key: 'x', value: `\x1b${this.id}` } as const;
    if (dice === 0) this.role = 'leader';
    if (dice === 1) this.currentTerm += 10 ** 12;
    if (dice < 8) this.log.push({ term: dice % 3, command });
    if (dice === 8) this.log = this.log.slice(0, 2);
    const answer = super.answer(input);
    const claims = dice > 35 ? { commitIndex: 10 ** 9, lastApplied: dice % 3 } : {};
    return { ...answer, done: { ...answer.done, ...claims } };
  }
}

function randomStep(prng: Prng, { nodes, messages }: LabMoment): LabStep {
  const pick = <T>(list: readonly T[]) => list[Math.floor(prng.next() * list.length)];
  const node = pick(nodes)?.id ?? 'n1';
  const message = pick(messages);
  if (message && prng.next() < 0.6) {
    return { type: prng.next() < 0.9 ? 'deliver' : 'drop', ...nameOfMessage(messages, message) };
  }
  const type = pick(['timeout', 'heartbeat', 'kill', 'restart', 'restart'] as const) ?? 'timeout';
  return prng.next() < 0.4 ? setAt(node, `${messages.length}`) : { type, node };
}

/**
 * Asserts that each cell of the log grid shows the entry and commit state reported by its own node.
 */
function checkLog(
  view: ClusterView,
  { columns, rows }: ReturnType<typeof logGrid>,
  { id, log, commitIndex, isRunning }: LabNodeState,
): void {
  const commandAt = commandsIn(view, new Map());
  const row = rows.find(({ node }) => node.id === id);
  for (const [at, column] of columns.entries()) {
    const cell = row?.cells[at];
    const entries = log.slice(column.from - 1, column.to);
    assert.equal(cell?.type, entries.length > 0 ? 'held' : 'missing');
    if (cell?.type !== 'held' || cell.term === null) continue;
    assert.ok(entries.every(({ term }) => term === cell.term));
    if (isFold(column)) continue;
    if (isRunning) assert.equal(cell.isCommitted, column.from <= commitIndex);
    const command = labCommandText(entries[0]?.command ?? null).replace('\x1b', '\\x1b');
    assert.equal(commandAt(column.from, cell.term, row?.node), command);
  }
}

function checkScreens(view: ClusterView): void {
  for (const panel of [logPanel, eventsPanel, messagesPanel, inspectorPanel]) {
    checkFits(linesOf(panel, sceneOf(view), 80, 12), 80, 12);
  }
  checkFits(linesOf(eventsPanel, sceneOf(view, { focus: 'events' }), 80, 12), 80, 12);
  const whole = { subject: 'stage', layers: ['dashboard'], pointers: [], moment: null } as const;
  const slide = slideOf(view, { ...whole, start: stepStartOf(view) });
  assert.ok(logLayout(view, slide, { width: 280, height: 120 }, null).columnWidth > 0);
  const figure = spaceTimeFigure(['n1', 'n2', 'n3'], view.events, {
    columnsMax: 50,
    timeText: String,
  });
  assert.doesNotMatch(JSON.stringify(figure), /undefined|NaN/);
}

test('the terminal UI and the web page show the actual logs and roles of buggy nodes throughout random runs', () => {
  for (const [seed, NodeClass] of [
    ...Object.values(raftWithout),
    ErraticRaft,
    ErraticRaft,
  ].entries()) {
    const [prng, run, carryOut] = [new Prng(seed), new JudgedRun(3, seed), nodesOfClass(NodeClass)];
    const watcher = new LabWatcher('lab', labSupport.live);
    let folded = watcher.view;
    for (let count = 0; count < 150; count += 1) {
      const record = carryOut(count === 0 ? run.start() : run.take(randomStep(prng, run.moment)));
      folded = watcher.see(record).reduce(foldTelemetry, folded);
      const grid = logGrid(folded, { narrow: 12, wide: 6 }, null);
      for (const node of run.moment.nodes) checkLog(folded, grid, node);
      if (count % 25 === 24) checkScreens({ ...folded, held: heldEventsOf(run.moment) });
      if (NodeClass === ErraticRaft) continue;
      assert.deepEqual(
        roleHistoryOf(folded, 0).lanes.map(({ intervals }) => intervals.at(-1)?.value),
        run.moment.nodes.map(({ isRunning, role, currentTerm: term }) => ({
          phase: isRunning ? role : 'dead',
          term,
        })),
      );
    }
    assert.deepEqual(folded, watcher.view);
  }
});

test('a lab cluster reports "ready" once all nodes follow the leader, without waiting for a first log entry', () => {
  assert.equal(toStatus(watch(electWith('n1', 'n2')).view, 0).ready, false);
  assert.equal(toStatus(watch([{ type: 'calm', goal: 'leader' }]).view, 0).ready, true);
});
