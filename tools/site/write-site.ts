/** Writes the pages of the site as Markdown, for VitePress to build. Run by `npm run tool -- site`. */

import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { placeOf, projectFolder } from './documents.ts';
import { htmlOf, playablePages } from './playable-pages.ts';
import { buildSite } from './site.ts';

const folder = join(projectFolder, 'dist/site/pages');

function write(name: string, text: string): void {
  const file = join(folder, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

const { pages, sidebar, images } = await buildSite();
rmSync(folder, { recursive: true, force: true });
for (const { path, text } of pages) write(`${path}.md`, text);
for (const image of images) cpSync(join(projectFolder, image), join(folder, placeOf(image)));
write('sidebar.json', JSON.stringify(sidebar));
for (const page of playablePages) write(`public/${page.file}`, htmlOf(page));
