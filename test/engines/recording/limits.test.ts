/** Recordings are untrusted input, so one that exceeds a limit is rejected with its line number. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linesOfText, Recording } from '../../../src/engines/recording/index.ts';
import { firstView, textOf } from './fixtures.ts';

const view = firstView();

function assertRefused(lines: readonly string[], message: RegExp): void {
  for (const version of [1, 2]) {
    const start = textOf([{ t: 0, view }]).replace('"version":2', `"version":${version}`);
    const open = () => new Recording(linesOfText('run', `${start}${lines.join('\n')}\n`));
    assert.throws(open, { code: 'LETO_DATA_DAMAGED', message });
  }
}

test('deep nesting, long lists, long strings and huge numbers in a recording are rejected', () => {
  const withExtra = (json: string) => [
    `{"t":1,"telemetry":{"type":"event","event":{"x":${json}}}}`,
  ];
  assertRefused(
    withExtra('['.repeat(50_000) + ']'.repeat(50_000)),
    /line 3: .* 32 levels of nesting/,
  );
  assertRefused(withExtra(`[${'0,'.repeat(10_000)}0]`), /line 3: .* more than 10000 items/);
  assertRefused(withExtra(`"${'x'.repeat(65_537)}"`), /line 3: .* more than 65536 characters/);
  assertRefused(withExtra('1e999'), /line 3: .* oversized number/);
});

test('a timestamp more than ten years into a recording is rejected', () => {
  assertRefused(['{"t":1e12,"missed":{"messages":0,"changes":0}}'], /line 3: the time is beyond/);
});

test('a recording is rejected if it has more than 64 nodes in total, counting removed nodes', () => {
  const lines = Array.from({ length: 62 }, (_, at) => [
    { t: 1, telemetry: { type: 'nodeAdded', node: { ...view.nodes[0], id: `x${at}` } } },
    { t: 1, telemetry: { type: 'nodeRemoved', id: `x${at}` } },
  ]);
  assertRefused(
    lines.flat().map((line) => JSON.stringify(line)),
    /line 125: there are more than 64 nodes/,
  );
});
