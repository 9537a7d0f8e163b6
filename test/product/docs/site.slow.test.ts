/** Checks the Markdown pages of the documentation site, before VitePress renders them to HTML. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { homePage } from '../../../tools/site/home-page.ts';
import { buildSite } from '../../../tools/site/site.ts';
import { checkTypes } from '../style/run-check.ts';
import { readDocument } from './documents.ts';
import { anchorsIn, linksIn, withoutCode } from './links.ts';

const { pages, sidebar } = await buildSite();
const anchors = new Map(pages.map(({ path, text }) => [`${path}.md`, anchorsIn(text)]));

test('the code of the site type-checks', () => checkTypes('tools/site'));

test('every internal link of the site points to an existing page and heading', () => {
  const broken = pages.flatMap(({ path, text }) =>
    linksIn(`${path}.md`, text)
      .filter(({ file, anchor }) => !file.startsWith('images/') && !anchors.get(file)?.has(anchor))
      .map(({ file, anchor }) => `${path}: ${file}#${anchor}`),
  );
  assert.deepEqual(broken, []);
});

test('the sidebar lists every page except the home page and the source code pages', () => {
  const listed = sidebar.flatMap(({ items }) => items.map(({ link }) => link.slice(1)));
  const missing = pages
    .map(({ path }) => path)
    .filter((path) => path !== 'index' && !path.startsWith('source/') && !listed.includes(path));
  assert.deepEqual(missing, []);
});

test('the links on the home page and in the navigation bar point to existing pages', () => {
  const texts = [homePage().text, readDocument('docs/.vitepress/config.js')];
  const links = texts.flatMap((text) => [...text.matchAll(/\blink"?: ['"]\/([^'"]+)/g)]);
  assert.ok(links.length > 0);
  const broken = links.map(([, path]) => path).filter((path) => !anchors.has(`${path}.md`));
  assert.deepEqual(broken, []);
});

test("no page's path has a part that starts with a dot, which VitePress would skip", () => {
  const hidden = pages.map(({ path }) => path).filter((path) => /(^|\/)\./.test(path));
  assert.deepEqual(hidden, []);
});

test('no page has text that VitePress would parse as an HTML tag or a Vue expression', () => {
  const known = /^<(\/?a\b|br>|!--|LiveCluster )/;
  const taken = pages.flatMap(({ path, text }) => {
    const words = withoutCode(text).replace(/^ {4}.*|(`+)(?!`).+?\1/gm, '');
    const found = words.match(/(?<!\\)<[a-z!/][^\n]{0,20}|\{\{/gi) ?? [];
    return found.filter((tag) => !known.test(tag)).map((tag) => `${path}: ${tag}`);
  });
  assert.deepEqual(taken, [], 'put it into code marks');
});
