/**
 * Tests that shared links are short, survive email, and give a clear error when they are damaged.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { createWorld, type WorldRecipe } from '../../../src/engines/world/index.ts';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { linkLimits } from '../../../src/screens/picture/index.ts';
import { fromLessonLink, toLessonLink } from '../../../src/screens/web/page/sources/lesson-link.ts';
import { linkBaseOf } from '../../../src/screens/web/page/sources/link-base.ts';
import {
  fromWorldLink,
  linkToShare,
  toWorldLink,
} from '../../../src/screens/web/page/sources/world-link.ts';
import { quizText } from './quiz-lesson.ts';

const lessons = ['quiz', 'wähle-2'].map((name) => parseLesson(quizText, name, name));

function recipeOf(writes: number): WorldRecipe {
  const world = createWorld({ seed: 3_141_592_653 });
  world.advance(2000);
  for (let at = 0; at < writes; at += 1) {
    world.request('leader', `SET key${at} value${at}`);
    world.advance(Math.sqrt(at + 100));
  }
  return world.recipe;
}

const mailings: readonly ((link: string) => string)[] = [
  (link) => link,
  ...['.', ',', ').', '%3E', '%22', '!', '%E2%80%9D', '...', '%', '?utm_source=mail'].map(
    (end) => (link: string) => link + end,
  ),
  (link) => `#${encodeURIComponent(link.slice(1))}`,
  (link) => `#${encodeURIComponent(encodeURIComponent(link.slice(1)))}`,
  (link) => link.replaceAll('&', '&amp;'),
  (link) => link.replace(/.{30}/g, '$&%0D%0A%3E%20'),
];

test('simulation and lesson links still open after email clients wrap, re-encode or append to them', async () => {
  const recipe = recipeOf(3);
  const packed = await linkToShare(recipe, 2010.5);
  const bookmark = { name: 'wähle-2', step: 3, predictions: { 1: 1, 2: 0 } };
  for (const mailed of mailings) {
    assert.deepEqual(await fromWorldLink(mailed(packed)), { recipe, atMs: 2010.5 });
    assert.deepEqual(await fromWorldLink(mailed(`${toWorldLink(recipe)}==`)), {
      recipe,
      atMs: null,
    });
    assert.equal(await fromWorldLink(mailed('#world')), null);
    const link = mailed(toLessonLink(bookmark));
    assert.deepEqual(fromLessonLink(link, lessons), { bookmark, problem: null }, link);
  }
});

test('a link to a simulation with 100 writes is short enough for email', async () => {
  assert.ok((await linkToShare(recipeOf(10))).length < 450);
  assert.ok((await linkToShare(recipeOf(100))).length < linkLimits.mailedLengthMax);
});

test('a simulation link that was truncated or altered is rejected as damaged', async () => {
  const [link = ''] = (await linkToShare(recipeOf(1))).split('&');
  const damaged = /a part of it is missing/;
  for (let at = '#world='.length; at < link.length; at += 1) {
    await assert.rejects(fromWorldLink(link.slice(0, at)), damaged, link.slice(0, at));
  }
  const other = link[60] === 'A' ? 'B' : 'A';
  await assert.rejects(fromWorldLink(link.slice(0, 60) + other + link.slice(61)), damaged);
});

test('a compressed link that would expand beyond the size limit is rejected', async () => {
  const packed = deflateSync(Buffer.alloc(linkLimits.openedLengthMax + 1, ' '));
  await assert.rejects(fromWorldLink(`#world=2.${packed.toString('base64url')}`), /the limit is/);
});

test('a lesson link opens despite an invalid step number or quiz answer, and reports what was ignored', () => {
  assert.throws(() => fromLessonLink('#lesson=quit', lessons), /no lesson "quit", so choose one/);
  for (const step of ['0', '4', '-1', 'x', '']) {
    const opened = fromLessonLink(`#lesson=Quiz&step=${step}`, lessons);
    assert.equal(opened?.bookmark.step, 1);
    assert.match(opened?.problem ?? '', /which the lesson does not have/);
  }
  const opened = fromLessonLink('#lesson=quiz&step=3&predictions=1z-2b-9a', lessons);
  assert.deepEqual(opened?.bookmark.predictions, { 2: 1 });
  assert.match(opened?.problem ?? '', /were left out/);
});

test("a shareable link uses the page's own address, or the configured base URL if the page was opened locally", () => {
  const base = 'https://example.org/raft/';
  const locals = ['http://127.0.0.1:1/a', 'http://localhost/', 'http://[::1]/', 'file:///a.html'];
  for (const own of locals) {
    assert.deepEqual(linkBaseOf(`${own}#world`, base), { address: base, isLocal: false });
    assert.deepEqual(linkBaseOf(`${own}#world`, null), { address: own, isLocal: true });
  }
  const site = { address: 'https://example.com/a?b', isLocal: false };
  assert.deepEqual(linkBaseOf('https://me:secret@example.com/a?b#world', base), site);
});
