import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView, MessageNote, NodeReport } from '../../../src/core/control/index.ts';
import { type NodeId, nodeId } from '../../../src/core/raft/index.ts';
import { type GuideText, noGuide } from '../../../src/screens/tui/panels/guide.ts';
import { panels } from '../../../src/screens/tui/panels/panels.ts';
import { panelNames, type Scene } from '../../../src/screens/tui/scene.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { fc } from '../../helpers/fast-check.ts';
import { checkScreen } from './check-screen.ts';
import { makeEvent, makeNode, makeReport } from './fixtures.ts';
import { show } from './harness.ts';
import { checkFits, linkOf, noteOf, sceneOf, timerOf } from './panel-fixtures.ts';

const ids = Array.from({ length: 9 }, (_, at) => nodeId(`n${at + 1}`));
const someId: fc.Arbitrary<NodeId> = fc.constantFrom(...ids);
const index = fc.oneof(fc.nat(30), fc.nat(), fc.maxSafeNat());
/** Any character but a surrogate. fast-check's unit `binary` gives the same, but takes seconds to build a table of them. */
const anyChar = fc
  .oneof(fc.nat(0x9f), fc.nat(0xd7ff), fc.integer({ min: 0xe000, max: 0x10ffff }))
  .map((code) => String.fromCodePoint(code));
/** Includes control characters, which would corrupt the screen. */
const text = fc.oneof(fc.string({ maxLength: 200 }), fc.string({ unit: anyChar, maxLength: 50 }));

const someReport: fc.Arbitrary<NodeReport> = fc
  .record({
    role: fc.constantFrom('leader', 'follower', 'candidate', 'preCandidate', 'learner'),
    term: fc.oneof(fc.nat(12), fc.nat()),
    votedFor: fc.option(someId),
    leader: fc.option(someId),
    lastLogIndex: index,
    commitIndex: index,
    snapshotIndex: index,
    firstLogIndex: index,
    voters: fc.subarray(ids),
    peers: fc.array(
      fc.record({
        id: someId,
        nextIndex: index,
        matchIndex: index,
        mode: fc.constantFrom('probe', 'replicate', 'snapshot'),
      }),
      { maxLength: 8 },
    ),
    usedBytes: fc.maxSafeNat(),
    logTerms: fc
      .array(fc.record({ from: index, term: fc.nat(200) }), { maxLength: 5 })
      .map((runs) => runs.sort((a, b) => a.from - b.from)),
    electionTimer: fc.option(fc.record({ leftMs: fc.nat(), timeoutMs: fc.nat() })),
    syncMsP99: fc.option(fc.double({ min: 0, max: 1e9, noNaN: true })),
  })
  .map((change) => makeReport(change as object));

const someNode = fc.record({
  state: fc.constantFrom('starting', 'running', 'paused', 'dead'),
  error: fc.option(text),
  startedAtMs: fc.option(fc.maxSafeNat()),
  dataDir: text,
  report: fc.option(someReport),
});

const someNote: fc.Arbitrary<MessageNote> = fc
  .tuple(
    someId,
    someId,
    fc.constantFrom('AppendEntries', 'InstallSnapshotReply'),
    text,
    fc.boolean(),
  )
  .map((parts) => noteOf(...parts));

const someView: fc.Arbitrary<ClusterView> = fc
  .record({
    speed: fc.constantFrom(0, 0.1, 1),
    nodes: fc.array(someNode, { maxLength: 9 }),
    links: fc.array(
      fc.tuple(
        someId,
        someId,
        fc.record({
          cut: fc.boolean(),
          drop: fc.double({ min: 0, max: 1, noNaN: true }),
          delayMs: fc.nat(60_000),
        }),
      ),
      { maxLength: 20 },
    ),
    faults: fc.record({
      disks: fc.array(fc.record({ node: someId, type: fc.constant('lying' as const) })),
      alignArmed: fc.boolean(),
      recording: fc.option(fc.record({ file: text, startedAtMs: fc.nat() })),
    }),
    lastAct: fc.option(fc.record({ verb: text, nodes: fc.array(someId), atMs: fc.constant(0) })),
    truncated: fc.array(fc.tuple(someId, index, index), { maxLength: 3 }),
    notes: fc.array(someNote, { maxLength: 30 }),
    rates: fc.array(fc.record({ from: someId, to: someId, perSecond: fc.nat() }), {
      maxLength: 20,
    }),
    held: fc.array(
      fc.oneof(
        fc.tuple(someId, fc.nat()).map(([node, inMs]) => timerOf(node, inMs)),
        fc.record({
          type: fc.constant('message' as const),
          node: someId,
          number: fc.nat(),
          message: someNote,
        }),
      ),
      { maxLength: 20 },
    ),
  })
  .map(({ nodes, links, truncated, ...rest }) => ({
    ...rest,
    cluster: 'default',
    dropped: [],
    nodes: nodes.map((change, at) => makeNode(at + 1, change)),
    links: links.map(([from, to, fault]) => linkOf(from, to, fault)),
    events: truncated.map(([node, from, to]) => makeEvent(9, node, 'truncated', { from, to })),
  }));

const someUi = fc.record({
  selected: someId,
  focus: fc.constantFrom(...panelNames),
  scroll: fc.dictionary(fc.constantFrom(...panelNames), fc.nat(1000)),
  transcript: fc.array(
    fc.record({
      command: text.map((words) => `n1> ${words}`),
      reply: fc.array(text, { maxLength: 5 }),
      number: fc.nat(),
      isWaiting: fc.boolean(),
      isFailure: fc.boolean(),
    }),
    { maxLength: 8 },
  ),
  inspection: fc.option(
    fc.record({
      node: someId,
      lines: fc.array(text, { maxLength: 20 }),
      prefix: text,
      keys: fc.option(
        fc.record({ count: fc.nat(), pairs: fc.array(fc.record({ key: text, value: text })) }),
      ),
    }),
  ),
});

const someScene: fc.Arbitrary<Scene> = fc
  .tuple(someView, someUi)
  .map(([view, ui]) => sceneOf(view, ui));

/** Generating a scene costs more than drawing it, so all panels get the same ones. */
const samples = await fc.sample(
  fc.tuple(someScene, fc.integer({ min: 40, max: 140 }), fc.nat(50)),
  { numRuns: 100 },
);

for (const name of panelNames.filter((one) => one !== 'nodes')) {
  test(`the ${name} panel stays within its size for any randomly generated cluster state`, () => {
    for (const [scene, width, rows] of samples) {
      const { lines } = panels[name].draw(scene, width, rows);
      // The focused log panel may draw lines that are too wide, because a very long matchIndex or nextIndex is
      // truncated later, at the panel's border.
      checkFits(
        lines,
        name === 'log' && scene.ui.focus === name ? Number.POSITIVE_INFINITY : width,
        rows,
      );
    }
  });
}

const lesson: GuideText = {
  heading: 'A lesson',
  paragraphs: [{ spans: [{ text: 'word '.repeat(130) }] }],
  pinned: [],
  evidence: [],
  page: 0,
  keys: ['Enter do it'],
};

const focusedTitles = {
  nodes: /▸n1|Nodes/,
  log: /▶ Logs/,
  links: /▶ Links/,
  messages: /▶ Messages/,
  events: /▶ All events/,
  inspector: /▶ Inspector/,
  client: /▶ Client/,
};

const someScreen = fc.record({
  // Replace every non-ASCII character with one that is known to be two cells wide. `widthOf` overestimates the width of
  // rare characters, which would make the test look for panel borders in the wrong columns.
  view: someView.map(
    (view): ClusterView => JSON.parse(JSON.stringify(view).replace(/\P{ASCII}/gu, '猫')),
  ),
  size: fc.oneof(
    fc.record({
      columns: fc.integer({ min: 60, max: 80 }),
      rows: fc.integer({ min: 15, max: 24 }),
    }),
    fc.record({
      columns: fc.integer({ min: 60, max: 200 }),
      rows: fc.integer({ min: 15, max: 50 }),
    }),
  ),
  earlierKeys: fc.subarray([...'3467+']),
  focus: fc.constantFrom(...panelNames),
  isGuided: fc.boolean(),
});

test('at any size from 60x15 up, the screen fills the terminal, has intact borders and shows the focused panel', async () => {
  const property = fc.property(someScreen, async ({ view, size, earlierKeys, focus, isGuided }) => {
    const keys = [...earlierKeys, String(panelNames.indexOf(focus) + 1)];
    const guide = { ...noGuide, current: () => lesson };
    const shown = await show(view, size, paintPlain, { keys, ...(isGuided && { guide }) });
    try {
      checkScreen(shown.screen(), size);
      // Check that the focused panel is shown. The exception is the nodes panel during a lesson, because the lesson
      // then chooses which panel to show.
      if (!isGuided || focus !== 'nodes') assert.match(shown.screen(), focusedTitles[focus]);
    } finally {
      shown.close();
    }
  });
  // Do not shrink a failure, because that would draw thousands of screens.
  await fc.assert(property, { numRuns: 30, endOnFailure: true });
});
