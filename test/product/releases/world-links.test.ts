/**
 * A link to a run of the browser simulator contains a random seed and the user's actions, which the current code
 * replays. If a test here fails, a change has altered the state that every shared link leads to. Do not change the
 * fixture, and see src/engines/world/behaviours.ts.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { behaviourOf, recipeVersion } from '../../../src/engines/world/behaviours.ts';
import {
  createWorld,
  replayWorld,
  type World,
  type WorldRecipe,
} from '../../../src/engines/world/index.ts';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { fromLessonLink } from '../../../src/screens/web/page/sources/lesson-link.ts';
import {
  fromWorldLink,
  linkToShare,
  toWorldLink,
} from '../../../src/screens/web/page/sources/world-link.ts';
import { fixtureText, newerError } from './format-fixtures.ts';
import { momentOf } from './world-moment.ts';

const links: Record<string, { link: string; moment: unknown }> = {
  ...linksOf('eeee35a', 'world-links.json'),
  ...linksOf('eeee35a', 'world-links-with-lifetimes.json'),
  ...linksOf('833874d', 'world-links.json'),
  ...linksOf('ba1587c', 'world-links.json'),
  ...linksOf('8f183a8', 'world-links.json'),
  ...linksOf('fe0e424', 'world-links.json'),
  ...linksOf('e493eaf', 'world-links.json'),
  ...linksOf('4a2a7ad', 'world-links.json'),
  ...linksOf('4896331', 'world-links.json'),
  ...linksOf('3ede1c8', 'world-links.json'),
  ...linksOf('6a3dbc9', 'world-links.json'),
  ...linksOf('351d965', 'world-links.json'),
  ...linksOf('03b5fc3', 'world-links.json'),
  ...linksOf('2579a94', 'world-links.json'),
};

function linksOf(commit: string, file: string): typeof links {
  const named = Object.entries<(typeof links)[string]>(JSON.parse(fixtureText(commit, file)));
  return Object.fromEntries(named.map(([name, link]) => [`${name} (${commit})`, link]));
}

async function open(link: string): Promise<World> {
  const linked = await fromWorldLink(link);
  assert.ok(linked);
  return replayWorld(linked.recipe, linked.atMs ?? undefined);
}

for (const [name, { link, moment }] of Object.entries(links)) {
  test(`a saved simulator link still replays to the same cluster state: ${name}`, async () => {
    assert.deepEqual(momentOf(await open(link)), moment);
  });
}

test('re-sharing a simulator link from an earlier release gives a new link that replays to the same cluster state', async () => {
  const [first] = Object.values(links);
  assert.ok(first);
  const { recipe } = await open(first.link);
  assert.deepEqual(momentOf(await open(await linkToShare(recipe))), first.moment);
});

for (const commit of ['ba1587c', '23b6450', '34d4d37', '1d61c19', '05cffba'])
  test(`a lesson link made by commit ${commit} still decodes to the lesson step and quiz answers that were saved in it`, () => {
    const lesson = parseLesson(fixtureText(commit, 'lesson-quiz.md'), 'quiz', 'quiz');
    const bookmarks = Object.entries(JSON.parse(fixtureText(commit, 'lesson-links.json')));
    assert.ok(bookmarks.length > 0);
    for (const [link, bookmark] of bookmarks) {
      assert.deepEqual(fromLessonLink(link, [lesson]), { bookmark, problem: null });
    }
  });

test('a new simulator link has a format version both in its URL prefix and in its encoded data', async () => {
  const link = await linkToShare(createWorld().recipe);
  assert.match(link, /^#world=2\./);
  assert.equal(typeof (await fromWorldLink(link))?.recipe.version, 'number');
});

test('simulator and lesson links with a newer version are rejected with an upgrade hint', async () => {
  await assert.rejects(open(toWorldLink({ version: 99 } as WorldRecipe)), newerError);
  await assert.rejects(open('#world=99.x'), newerError);
  assert.throws(() => fromLessonLink('#lesson=x&v=99', []), newerError);
});

test('each version of a recipe keeps its rule sets when a new rule set is added, and new recipes get the latest', () => {
  const counts = Array.from(
    { length: recipeVersion },
    (_, at) => behaviourOf(at + 1).ruleSets.length,
  );
  // A new rule set needs a new version of the recipe. Append its number here, and change no other.
  assert.deepEqual(counts, [5, 5, 5, 5, 5, 5, 7, 8]);
  assert.equal(counts.at(-1), allRuleSets.length);
});
