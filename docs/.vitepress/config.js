/**
 * The documentation site, built by VitePress from the pages that tools/site/write-site.ts has written. A link
 * that leads nowhere ends the build.
 */

import { readFileSync } from 'node:fs';
import { repositoryPageOf } from '../../tools/package-links.mjs';
import { anchorOf } from '../../tools/site/site-page.ts';

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));
const repository = repositoryPageOf(manifest);

/**
 * Ranks the API reference below the guides, unless its heading has the search term. Its declarations repeat words such
 * as `readonly` far more often than any guide does. VitePress sends this function's source to the browser, so it can
 * use nothing else in this file.
 */
const boostDocument = (id, term, { title }) =>
  id.includes('/reference/api/') && !title.toLowerCase().includes(term) ? 0.001 : 1;

export default {
  title: manifest.name,
  description: manifest.description,
  lang: 'en',
  srcDir: '../dist/site/pages',
  outDir: '../dist/site/html',
  cacheDir: '../dist/site/cache',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: { anchor: { slugify: anchorOf } },
  themeConfig: {
    search: { provider: 'local', options: { miniSearch: { searchOptions: { boostDocument } } } },
    outline: { level: [2, 3] },
    sidebar: JSON.parse(readFileSync('dist/site/pages/sidebar.json', 'utf8')),
    nav: [
      { text: 'Tour', link: '/tour' },
      { text: 'Lessons', link: '/teaching/lessons' },
      { text: 'Library', link: '/reference/api/leto-cluster' },
      { text: 'Subcommands', link: '/reference/verbs' },
      { text: 'Operating', link: '/operating/nodes' },
      { text: manifest.version, link: '/changelog' },
      ...(repository ? [{ text: 'GitHub', link: repository }] : []),
    ],
  },
};
