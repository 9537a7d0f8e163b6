import assert from 'node:assert/strict';
import { test } from 'node:test';
import { logPanel } from '../../../src/screens/tui/panels/log-panel.js';
import { paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.js';
import { change, healthy, makeEvent, makeReport, withEvents } from './fixtures.js';
import {
  checkFits,
  checkPictures,
  frameText,
  linesOf,
  logOf,
  partitioned,
  sceneOf,
} from './panel-fixtures.js';

const rowsForAll = 12;

test('logs are aligned, with what the leader knows beside each', () => {
  checkPictures('log-partitioned', logPanel, sceneOf(partitioned(), { focus: 'log' }), rowsForAll);
});

test('where there is room, cells show their commands', () => {
  const report = makeReport(logOf([[1, 1]], 4, 3));
  const texts = ['no-op', 'session cart #1: INCR visits', '+n4 learner', 'SET course raft'];
  const commands = new Map(texts.map((text, at) => [`${at + 1} 1`, text]));
  checkPictures(
    'log-commands',
    logPanel,
    sceneOf(change(healthy(1), 'n1', { report }), { commands }),
    2,
  );
});

test('a drop is marked beside the cells', () => {
  const healed = withEvents(partitioned(), makeEvent(9, 'n3', 'truncated', { from: 12, to: 14 }));
  checkPictures('log-dropped', logPanel, sceneOf(healed), rowsForAll);
});

test('long indexes stay apart, and terms are whole', () => {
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
  checkPictures('log-long', logPanel, sceneOf(view, { entry: 1_234_590 }), 6);
});

test('committed entries are filled in colour and bracketed without', () => {
  const [, n1 = []] = logPanel.draw(sceneOf(partitioned()), 300, rowsForAll).lines;
  assert.equal(paintPlain(n1).match(/\[\d *\]/g)?.length, 11);
  assert.equal(paintPlain(n1).match(/\(\d *\)/g)?.length, 3);
  assert.equal(n1.filter(({ fill, text }) => fill === 'solid' && /\d/.test(text)).length, 11);
  assert.doesNotMatch(paintFor(8, 'dark')(n1), /\]/);
  assert.doesNotMatch(paintFor(4, 'dark')(n1), /\]/);
});

test('nextIndex and matchIndex appear only with the focus, or when a lesson asks', () => {
  const scene = sceneOf(partitioned());
  assert.doesNotMatch(frameText(logPanel.draw(scene, 80, 6)), /match|next|•|.▸/);
  for (const asked of [
    sceneOf(partitioned(), { focus: 'log' }),
    { ...scene, isProgressAsked: true },
  ]) {
    assert.match(frameText(logPanel.draw(asked, 80, 6)), /•matchIndex ▸nextIndex\n▸n1 .* 0 +12\n/);
  }
});

test('a cluster without nodes shows a heading and a legend, and zero rows show nothing', () => {
  const scene = sceneOf({ ...healthy(), nodes: [] });
  assert.match(frameText(logPanel.draw(scene, 80, 5)), /^Logs\nindex\n\[ \] committed/);
  assert.deepEqual(logPanel.draw(scene, 80, 0).lines, []);
});

test('terms with more digits than the current one stay within their columns', () => {
  const report = makeReport({ ...logOf([[0, 10]], 8, 0), role: 'leader', term: 0 as never });
  checkFits(linesOf(logPanel, sceneOf(change(healthy(1), 'n1', { report })), 40, 2), 40, 2);
});
