/** Tests that the logs of the page, and the commands in their cells, fit their room. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Layer, slideOf, stepStartOf } from '../../../src/screens/picture/index.ts';
import { dashboardFont, type WantedFont } from '../../../src/screens/web/page/font-size.ts';
import { fitCommand } from '../../../src/screens/web/page/logs/fit-command.ts';
import { logLayout, smallLogsHeights } from '../../../src/screens/web/page/logs/log-layout.ts';
import { nodeWith, viewOf } from '../picture/made-up.ts';

function logsOf(length: number, subject: 'stage' | 'logs', ...layers: Layer[]) {
  const view = viewOf([1, 2, 3, 4, 5].map((number) => nodeWith(number, `|${'1'.repeat(length)}`)));
  const slide = slideOf(view, {
    subject,
    layers,
    pointers: [],
    moment: null,
    start: stepStartOf(view),
  });
  return {
    slide,
    within: (width: number, height: number, font?: WantedFont) =>
      logLayout(view, slide, { width, height }, null, font),
  };
}

test('the logs use all of their room but that of the notes and the legend, in the largest font that fits', () => {
  const [dashboard, beside, subject] = [
    logsOf(8, 'stage', 'dashboard'),
    logsOf(8, 'stage', 'commands'),
    logsOf(8, 'logs'),
  ];
  // The last two numbers are the em that the style sheet needs beside the rows, and above and below them.
  for (const [logs, width, height, ...expected] of [
    [dashboard, 600, 300, 'small', 20, 10, 0, 3.8],
    [dashboard, 900, 221, 'small', 20, 15, 0, 3.8],
    [dashboard, 380, 200, 'small', 13, 8, 0, 3.8],
    [dashboard, 200, 200, 'small', 13, 6, 0, 3.8],
    [beside, 546, 500, 'small', 20, 9, 0, 5.2],
    [beside, 700, 404, 'small', 20, 9, 0, 5.2],
    [subject, 1060, 500, 'large', 20, 9, 18.4, 3.9],
    [subject, 1400, 388, 'large', 20, 9, 18.4, 3.9],
    [subject, 560, 600, 'narrow', 20, 9, 1.4, 15.7],
    [subject, 720, 460, 'narrow', 20, 9, 1.4, 15.7],
  ] as const) {
    const { kind, em, slots, nameWidth, columnWidth, rowHeight } = logs.within(width, height);
    const lengths = [
      em,
      slots,
      width / em - nameWidth - slots * columnWidth,
      height / em - 5 * rowHeight,
    ];
    assert.deepEqual(
      [kind, ...lengths.map((one) => Number(one.toFixed(1)) || 0)],
      expected,
      `${width}x${height}`,
    );
  }
});

test('the rows of the logs grow only between the least and the most height that they ask for', () => {
  const { slide, within } = logsOf(3, 'stage', 'dashboard');
  const [least, most] = smallLogsHeights(slide, 600);
  const rowAt = (height: number) =>
    Math.round(100 * within(600, height).rowHeight * within(600, height).em);
  assert.deepEqual([rowAt(least - 9), rowAt(most + 9)], [rowAt(least), rowAt(most)]);
  assert.ok(rowAt(least) < rowAt(least + 1) && rowAt(most - 1) < rowAt(most));
});

test('the dashboard trades columns for a larger font, but not the commands in low rows, and a lesson keeps its sizes', () => {
  const [dashboard, lesson] = [logsOf(8, 'stage', 'dashboard'), logsOf(8, 'stage', 'commands')];
  const sizesAt = (height: number, font?: WantedFont) => {
    const { em, slots } = dashboard.within(535, height, font);
    return `${em.toFixed(1)} px, ${slots} columns`;
  };
  const [controller, projector] = [dashboardFont(1216, false), dashboardFont(1216, true)];
  assert.deepEqual(
    [sizesAt(400), sizesAt(400, controller), sizesAt(400, projector), sizesAt(300, projector)],
    ['17.8 px, 10 columns', '19.9 px, 8 columns', '21.0 px, 7 columns', '17.8 px, 10 columns'],
  );
  assert.deepEqual(lesson.within(400, 400, projector), lesson.within(400, 400));
});

test('on a projector, a long command is shortened rather than shrunk', () => {
  const cell = { em: 20, columnWidth: 3.3, rowHeight: 3.3, commandPixels: 18 };
  assert.deepEqual(fitCommand('abc=123', cell, true), { text: 'abc=…', pixelsMax: 18 });
});

test("a lesson's logs keep room for a few more entries, so that their columns seldom change", () => {
  assert.deepEqual(
    [1, 5, 6, 7, 9, 20].map((length) => logsOf(length, 'logs').within(1200, 500).slots),
    [6, 6, 7, 9, 10, 13],
  );
});

test('a command shrinks or breaks to fit its cell, and below 12 pixels it is cut on the dashboard and left out in a lesson', () => {
  // A cell has 57 by 30 pixels for its command, which is five characters in a font of 20 pixels.
  const cell = { em: 20, columnWidth: 3.3, rowHeight: 3.3 };
  const fitted = (command: string, isDashboard: boolean) => {
    const found = fitCommand(command, cell, isDashboard);
    return found && `${found.text} ${found.pixelsMax.toFixed(1)}`;
  };
  assert.deepEqual(
    ['a=1', 'abc=123', 'abcd=123', 'INCR hits', 'FLUSHALL', 'RANDOMKEY'].map((one) =>
      fitted(one, false),
    ),
    ['a=1 17.6', 'abc=123 14.3', 'abcd=\n123 13.6', 'INCR\nhits 13.6', 'FLUSHALL 12.5', null],
  );
  assert.deepEqual(
    ['a=1', 'RANDOMKEY'].map((one) => fitted(one, true)),
    ['a=1 17.6', 'RANDOMK… 12.5'],
  );
});
