import assert from 'node:assert/strict';
import { test } from 'node:test';
import { logPanel } from '../../../src/screens/tui/panels/log-panel.ts';
import { paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { change, healthy, makeEvent, makeReport, withEvents } from './fixtures.ts';
import {
  checkFits,
  checkPanelGolden,
  frameText,
  linesOf,
  logOf,
  partitioned,
  sceneOf,
} from './panel-fixtures.ts';

const rowsForAll = 12;

test("the nodes' logs are aligned by index, with the leader's matchIndex and nextIndex beside each", () => {
  checkPanelGolden(
    'log-partitioned',
    logPanel,
    sceneOf(partitioned(), { focus: 'log' }),
    rowsForAll,
  );
});

test('log cells show the command of their entry when there is room', () => {
  const report = makeReport(logOf([[1, 1]], 4, 3));
  const texts = ['no-op', 'session cart #1: INCR visits', '+n4 learner', 'SET course raft'];
  const commands = new Map(texts.map((text, at) => [`${at + 1} 1`, text]));
  checkPanelGolden(
    'log-commands',
    logPanel,
    sceneOf(change(healthy(1), 'n1', { report }), { commands }),
    2,
  );
});

test("the indexes truncated from a node's log are marked beside that node's row", () => {
  const healed = withEvents(partitioned(), makeEvent(9, 'n3', 'truncated', { from: 12, to: 14 }));
  checkPanelGolden('log-dropped', logPanel, sceneOf(healed), rowsForAll);
});

test('seven-digit indexes do not run together, and three-digit terms are not cut off', () => {
  const report = makeReport({
    ...logOf(
      [
        [1_234_500, 99],
        [1_234_590, 107],
      ],
      1_234_620,
      1_234_618,
    ),
  });
  const view = change(healthy(), 'n1', { report: makeReport({ ...report, term: 107 as never }) });
  checkPanelGolden('log-long', logPanel, sceneOf(view, { entry: 1_234_590 }), 6);
});

test('committed entries have a filled background on colour terminals, and square brackets otherwise', () => {
  const [, n1 = []] = logPanel.draw(sceneOf(partitioned()), 300, rowsForAll).lines;
  assert.equal(paintPlain(n1).match(/\[\d *\]/g)?.length, 11);
  assert.equal(paintPlain(n1).match(/\(\d *\)/g)?.length, 3);
  assert.equal(n1.filter(({ fill, text }) => fill === 'solid' && /\d/.test(text)).length, 11);
  assert.doesNotMatch(paintFor(8, 'dark')(n1), /\]/);
  assert.doesNotMatch(paintFor(4, 'dark')(n1), /\]/);
});

test('nextIndex and matchIndex are shown only when the log panel has the focus or a lesson requests them', () => {
  const scene = sceneOf(partitioned());
  assert.doesNotMatch(frameText(logPanel.draw(scene, 80, 6)), /match|next|•|.▸/);
  for (const asked of [
    sceneOf(partitioned(), { focus: 'log' }),
    { ...scene, isProgressAsked: true },
  ]) {
    assert.match(frameText(logPanel.draw(asked, 80, 6)), /•matchIndex ▸nextIndex\n▸n1 .* 0 +12\n/);
  }
});

test('the log panel shows only its heading and legend for an empty cluster, and nothing at height zero', () => {
  const scene = sceneOf({ ...healthy(), nodes: [] });
  assert.match(frameText(logPanel.draw(scene, 80, 5)), /^Logs\nindex\n\[ \] committed/);
  assert.deepEqual(logPanel.draw(scene, 80, 0).lines, []);
});

test('an entry whose term has more digits than the current term does not overflow the log panel', () => {
  const report = makeReport({ ...logOf([[0, 10]], 8, 0), role: 'leader', term: 0 as never });
  checkFits(linesOf(logPanel, sceneOf(change(healthy(1), 'n1', { report })), 40, 2), 40, 2);
});
