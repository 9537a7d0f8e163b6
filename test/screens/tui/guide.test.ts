/**
 * Tests the guide, the lesson text below the panels: its layout at different sizes, and its keys.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Controls } from '../../../src/screens/tui/input/controls.ts';
import {
  type Guide,
  type GuideText,
  guidePage,
  noGuide,
} from '../../../src/screens/tui/panels/guide.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { FakeCluster } from './fixtures.ts';

const text: GuideText = {
  heading: 'A lesson  1/5',
  paragraphs: [{ spans: [{ text: 'Kill the leader, and see who follows.' }] }],
  pinned: [{ spans: [{ text: 'Who?', tone: 'strong' }] }],
  evidence: [],
  page: 0,
  keys: ['Enter do it', 'H hint'],
};

function shown(columns: number, rows: number, guide = text): string[] {
  const { title, lines, keys } = guidePage(guide, { columns, rows });
  return [...[title, ...lines].map(paintPlain), keys.join('  ')];
}

test('the lesson guide shows its heading, paragraphs and key hints, padded to a fixed height', () => {
  const lines = shown(24, 40);
  assert.deepEqual(lines.slice(0, 4), [
    'A lesson  1/5',
    'Kill the leader, and',
    'see who follows.',
    'Who?',
  ]);
  assert.equal(lines.at(-1), 'Enter do it  H hint');
  assert.equal(lines.length, 11);
});

test('on a small screen, a long lesson text is split into pages to leave room for the panels', () => {
  const long = { ...text, paragraphs: [{ spans: [{ text: `${'word '.repeat(60)}end` }] }] };
  const lines = shown(60, 15, long);
  assert.equal(lines.length, 6);
  assert.deepEqual(lines.slice(-2), ['Who?', 'Enter do it  M more…  H hint']);
  assert.deepEqual(shown(60, 15, { ...long, page: 1 }).slice(3, 5), [
    `${'word '.repeat(5)}end`,
    'Who?',
  ]);
});

test("a lesson's keyboard shortcuts work unless the log panel or a text prompt has the focus", () => {
  const pressed: string[] = [];
  const guide: Guide = {
    ...noGuide,
    press: (key) => {
      if (key !== 'H' && key !== 'Enter') return false;
      pressed.push(key);
      return true;
    },
  };
  const cluster = new FakeCluster(clusterView());
  const { sendCommand } = cluster;
  const options = { cluster, sendCommand, quitMode: 'stop', guide } as const;
  const terminal = { redraw: () => {}, suspend: () => {}, quit: () => {} };
  const controls = new Controls(options, terminal);
  controls.press(['H', 'Enter', '2', 'Enter', ':', 'H']);
  assert.deepEqual(pressed, ['H', 'Enter']);
  const { prompt } = controls.current();
  assert.equal(prompt && 'text' in prompt && prompt.text, 'H');
  controls.stop();
});

test('the key for more text leads through the rebuttals and the evidence, and back to the top', () => {
  const [rebuttals = [], evidence = []] = ['Not so.', 'Seen.'].map((words) => [
    { spans: [{ text: words }] },
  ]);
  const pages = [0, 1, 2, 3].map((page) =>
    shown(80, 24, { ...text, paragraphs: [], keys: [], rebuttals, evidence, page }),
  );
  assert.deepEqual(
    pages.map((lines) => `${lines[1]} ${lines.at(-1)}`),
    ['Who? M why not', 'Not so. M evidence', 'Seen. M top', 'Who? M why not'],
  );
});
