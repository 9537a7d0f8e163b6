/** Tests that keys and values in any alphabet reach the screen as they were typed, at their width. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { leaderOf } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { cut, cutStart, widthOf, wrap } from '../../../src/screens/picture/index.ts';
import { shortForm } from '../../../src/screens/picture/log-labels.ts';
import { oneLine } from '../../../src/screens/tui/text/format.ts';

const widths = [
  ['Zoë', 3],
  ['Zoe\u0308', 3],
  ['山田', 4],
  ['𠮷', 2],
  ['𝒜', 1],
  ['한'.normalize('NFD'), 2],
  ['สวัสดี', 4],
  ['می\u200cخواهم', 7],
  ['👍🏽', 2],
  ['❤️', 2],
  ['🇩🇪', 2],
  ['👨‍👩‍👧', 2],
  ['★─…→✓', 5],
] as const;

test('a text is as wide as a terminal draws it, and keeps its joiners', () => {
  for (const [text, width] of widths)
    assert.deepEqual([oneLine(text), widthOf(text)], [text, width]);
});

test('cutting and wrapping never split a character', () => {
  const family = '👨‍👩‍👧';
  assert.equal(cut(family.repeat(3), 4), `${family}…`);
  assert.equal(cutStart('e\u0308'.repeat(3), 2), '…e\u0308');
  assert.deepEqual(wrap('🇩🇪🇫🇷🇮🇹', 5, 9), ['🇩🇪🇫🇷', '🇮🇹']);
  assert.equal(shortForm(`SET k ${'😀'.repeat(9)}`), 'k=😀😀😀😀…');
});

test("a node reports UTF-8 as text in its log, keys, requests and an entry's history", () => {
  const world = createWorld({ nodes: 3, seed: 1 });
  world.advance(2000);
  const node = leaderOf(world.view)?.id ?? '';
  world.request(node, 'SET 名前 Zoë');
  world.advance(500);
  world.request(node, 'GET 名前');
  world.advance(500);
  const pairs = [{ key: '名前', value: 'Zoë' }];
  const { entries } = world.ask({ type: 'log', node, from: 2, to: 2 });
  assert.equal(entries[0]?.command, 'SET 名前 Zoë');
  assert.deepEqual(world.ask({ type: 'keys', node, prefix: '名', max: 9 }).pairs, pairs);
  const { store, requests } = leaderOf(world.view) ?? {};
  assert.deepEqual(store?.pairs, pairs);
  assert.deepEqual(
    requests?.notes.map(({ command, reply }) => `${command} ${reply}`),
    ['SET 名前 Zoë OK', 'GET 名前 "Zoë"'],
  );
  // A dead node's command comes from its ledger, which keeps 240 bytes.
  world.request(node, ['SADD', 'k', ...Array(5).fill('山'.repeat(20))]);
  world.advance(500);
  world.act({ type: 'kill', target: 'all' });
  const commandAt = (index: number) => world.ask({ type: 'why', node, index }).entries[0]?.command;
  assert.equal(commandAt(2), 'SET 名前 Zoë');
  assert.match(commandAt(3) ?? '', /^SADD k (山{20} ){3}山{16}$/);
});
