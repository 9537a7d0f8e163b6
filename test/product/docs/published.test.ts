/** Checks the pages as they are after publication. Importing them fails if a rewrite no longer matches its page. */

import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { publishedFiles, siteOf } from '../../../tools/release/publication.ts';
import { rewritesFor } from '../../../tools/release/rewrites.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { filesIn, root } from '../style/source-files.ts';
import { documents, firstSteps } from './documents.ts';
import { anchorsIn, linksIn } from './links.ts';
import { isPublished, published, readPublished } from './published.ts';

test('every file that publication rewrites exists', () => {
  const files = isPublished ? [] : Object.keys(rewritesFor('', ''));
  assert.deepEqual(
    files.filter((file) => !published.has(file)),
    [],
  );
});

test('a rewrite that does not match its page stops the publication', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, 'README.md'), 'Other words');
  assert.throws(() => publishedFiles(folder, 'a/b'), /README\.md no longer has this passage/);
});

test("the site lies under the repository's name, unless that is the owner's own site", () => {
  assert.equal(siteOf('Course/Raft').href, 'https://course.github.io/Raft/');
  assert.equal(siteOf('Course/Course.github.io').href, 'https://course.github.io/');
});

test('the published README begins with a link to the lessons and with npx, and still says how to test', () => {
  const readme = readPublished('README.md');
  const { homepage } = JSON.parse(readPublished('package.json'));
  assert.equal(/\]\((.+?)\)/.exec(readme)?.[1], `${homepage}world.html`);
  assert.deepEqual(firstSteps('README.md', 'start', readPublished), ['npx leto-cluster up']);
  assert.match(readme, /^npm ci && npm test$/m);
});

test('after publication, no page, starter or example sends a user to a clone or to a built tarball', () => {
  const aboutClones =
    /^docs\/(internals\/|performance|guides\/install|operating\/troubles|reference\/environ)/;
  const files = [
    ...documents().filter((name) => name.startsWith('docs/') && !aboutClones.test(name)),
    ...filesIn('starters'),
    ...filesIn('examples').filter((name) => name.endsWith('.md')),
    ...filesIn('src/programs/cli/cluster/lab'),
  ];
  const needsClone =
    /npm (ci|start|run pack)\b|node \S*bin\/leto|#install-from-a-clone|#unpack-a-tarball|not yet \w+ the npm/;
  assert.deepEqual(
    files.filter((name) => needsClone.test(readPublished(name))),
    [],
  );
});

test('after publication, every relative link points to an existing file and heading', () => {
  const changed = [...published.keys()].filter((name) => name.endsWith('.md'));
  const anchors = new Map(documents().map((name) => [name, anchorsIn(readPublished(name))]));
  const broken = [...new Set([...documents(), ...changed])].flatMap((name) =>
    linksIn(name, readPublished(name))
      .filter(({ file }) => published.has(name) || published.has(file))
      .filter(
        ({ file, anchor }) =>
          !existsSync(join(root, file)) || anchors.get(file)?.has(anchor) === false,
      )
      .map(({ file, anchor }) => `${name}: ${file}#${anchor}`),
  );
  assert.deepEqual(broken, []);
});
