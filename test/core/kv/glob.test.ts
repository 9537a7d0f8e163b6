/**
 * Tests the cost of glob patterns. test/product/redis compares their matches with those of Redis.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { matchesGlob, patternFinder } from '../../../src/core/kv/index.ts';

test('matchesGlob finishes on a megabyte of text with a pattern that almost matches everywhere', () => {
  const text = 'a'.repeat(1_000_000);
  assert.equal(matchesGlob(`*${'a'.repeat(500_000)}b`, text), false);
  assert.equal(matchesGlob('*a*a*a*a?', text), true);
  assert.equal(matchesGlob(`*${'ab'.repeat(20)}*`, `${text}${'ab'.repeat(20)}`), true);
});

test('simple glob patterns still match after expensive patterns have used up the shared backtracking budget', () => {
  const isMatch = patternFinder('a'.repeat(1000));
  for (let at = 0; at < 5; at += 1) assert.equal(isMatch(`*${'a'.repeat(500)}b${at}`), false);
  for (const pattern of ['*', 'a*', '*a', '*a*a*', '?*', '[a-c]*'])
    assert.ok(isMatch(pattern), pattern);
});

test('matching a channel name against 1,000 nearly matching patterns does not backtrack excessively', () => {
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
