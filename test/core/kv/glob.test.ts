/** Tests what patterns cost. Which texts they match is compared with Redis in test/product/redis. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { matchesGlob, patternFinder } from '../../../src/core/kv/index.js';

test('a long pattern that almost matches everywhere ends soon', () => {
  const text = 'a'.repeat(1_000_000);
  assert.equal(matchesGlob(`*${'a'.repeat(500_000)}b`, text), false);
  assert.equal(matchesGlob('*a*a*a*a?', text), true);
  assert.equal(matchesGlob(`*${'ab'.repeat(20)}*`, `${text}${'ab'.repeat(20)}`), true);
});

test('others still match behind patterns that are retried often', () => {
  const isMatch = patternFinder('a'.repeat(1000));
  for (let at = 0; at < 5; at += 1) assert.equal(isMatch(`*${'a'.repeat(500)}b${at}`), false);
  for (const pattern of ['*', 'a*', '*a', '*a*a*', '?*', '[a-c]*'])
    assert.ok(isMatch(pattern), pattern);
});

test('many patterns that almost match cost little more than one', () => {
  const channel = 'a'.repeat(1000);
  let looks = 0;
  const counted = {
    length: channel.length,
    charCodeAt: (at: number) => {
      looks += 1;
      return channel.charCodeAt(at);
    },
  } as string;
  const isMatch = patternFinder(counted);
  for (let at = 0; at < 1000; at += 1) isMatch(`*${'a'.repeat(500)}b${at}`);
  assert.ok(looks < 5_000_000, `${looks}`);
});
