import assert from 'node:assert/strict';
import { test } from 'node:test';
import { logLines } from '../../../src/screens/tui/panels/log-panel.js';
import { paintFor } from '../../../src/screens/tui/terminal/paint.js';
import { change, healthy, makeEvent, makeReport, withEvents } from './fixtures.js';
import { checkFits, checkPictures, logOf, partitioned, sceneOf, textOf } from './panel-fixtures.js';

const rowsForAll = 12;

test('logs are aligned, with what the leader knows beside each', () => {
  checkPictures('log-partitioned', logLines, sceneOf(partitioned(), { focus: 'log' }), rowsForAll);
});

test('where there is room, cells show their commands', () => {
  const report = makeReport(logOf([[1, 1]], 4, 3));
  const texts = ['no-op', 'session cart #1: INCR visits', '+n4 learner', 'SET course raft'];
  const commands = new Map(texts.map((text, at) => [`${at + 1} 1`, text]));
  checkPictures(
    'log-commands',
    logLines,
    sceneOf(change(healthy(1), 'n1', { report }), { commands }),
    2,
  );
});

test('a drop is marked beside the cells', () => {
  const healed = withEvents(partitioned(), makeEvent(9, 'n3', 'truncated', { from: 12, to: 14 }));
  checkPictures('log-dropped', logLines, sceneOf(healed), rowsForAll);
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
  checkPictures('log-long', logLines, sceneOf(view, { entry: 1_234_590 }), 6);
});

test('committed entries are filled in colour and framed without', () => {
  const [, n1] = logLines(sceneOf(partitioned()), 300, rowsForAll);
  const spans = n1 ?? [];
  const filled = spans.filter(({ isHighlighted, term }) => isHighlighted && term !== undefined);
  assert.equal(filled.length, 11);
  assert.ok(paintFor(8, 'dark')(spans).includes('▐\x1b[7m1\x1b[27m'));
});

test('a cluster without nodes shows a heading and a legend, and zero rows show nothing', () => {
  const view = { ...healthy(), nodes: [] };
  assert.match(textOf(logLines(sceneOf(view), 80, 5)), /^ 2 log ─1─+ ?\n▐term▌ committed/);
  assert.deepEqual(logLines(sceneOf(view), 80, 0), []);
});

test('terms with more digits than the current one stay within their columns', () => {
  const report = makeReport({ ...logOf([[0, 10]], 8, 0), role: 'leader', term: 0 as never });
  checkFits(logLines(sceneOf(change(healthy(1), 'n1', { report })), 40, 2), 40, 2);
});
