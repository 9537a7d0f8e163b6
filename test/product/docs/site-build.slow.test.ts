/** Builds the site as the workflow `site` does: from the published pages, and for an address with a path. */

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';
import { copyWorkingTree, executeLine } from '../package/packed.js';
import { filesIn, root } from '../style/source-files.js';
import { publishIn } from './published.js';

const base = 'https://course.example/leto-cluster/';

/** Files whose names mean something to VitePress. They go into a folder that the manual links to. */
const awkwardFiles = ['a.md', 'a.html', '[a].js', 'a b.js', 'a.png', 'node_modules/a.js'];

/** Returns the addresses on the site's host that a page links to or loads, relative to the site. */
function targetsOf(page: string, html: string): string[] {
  return [...html.matchAll(/<(?:a|img|link|script)\s[^>]*?\b(?:href|src)="([^"#]+)/g)]
    .map(([, target = '']) => new URL(target, base + page))
    .filter(({ origin }) => base.startsWith(`${origin}/`))
    .map(({ href }) => href.replace(base, ''));
}

test('the site builds, and has every file that its pages link to or load', {
  skip: missing('git'),
}, async (t) => {
  const copy = temporaryFolder(t);
  await copyWorkingTree(copy);
  await publishIn(copy);
  for (const folder of ['node_modules', 'tools/site/node_modules'])
    await symlink(join(root, folder), join(copy, folder), 'junction');
  for (const name of awkwardFiles) {
    const file = join(copy, 'examples/vitest', name);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, 'text\n');
  }
  await executeLine(`npm run tool -- site --base ${new URL(base).pathname}`, { cwd: copy });

  const site = join(copy, 'dist/site/html');
  const pages = filesIn('.', site).filter((name) => name.endsWith('.html'));
  const targets = new Set(
    pages.flatMap((page) => targetsOf(page, readFileSync(join(site, page), 'utf8'))),
  );
  assert.ok(targets.has('world.html') && targets.has('source/examples/vitest/a_html.html'));
  assert.deepEqual(
    [...targets].filter((target) => !existsSync(join(site, target))),
    [],
  );
});
