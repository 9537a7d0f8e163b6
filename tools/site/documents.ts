/**
 * Turns the project's documents into pages of the site. Only their links are rewritten, because a
 * page's path differs from its file's path.
 */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, extname, join, normalize, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { codeBlock } from '../reference/markdown.ts';
import type { SitePage } from './site-page.ts';

/** The project's root folder, with a trailing slash. */
export const projectFolder = fileURLToPath(new URL('../../', import.meta.url));

/**
 * The site paths of files and folders whose site path cannot be derived from their location in docs. The first segment
 * of a site path is the page's group in the sidebar.
 */
const places: Readonly<Record<string, string>> = {
  'README.md': 'overview',
  'docs/README.md': 'manual',
  'CHANGELOG.md': 'changelog',
  'SECURITY.md': 'operating/security-policy',
  'CONTRIBUTING.md': 'internals/contributing',
  'src/README.md': 'internals/map',
  'src/core/raft/README.md': 'internals/raft',
  'test/core/sim/README.md': 'internals/simulator',
  'test/core/scenarios/README.md': 'internals/scenarios',
  'examples/README.md': 'guides/examples',
  examples: 'guides/examples',
  lessons: 'teaching/lessons',
};

const image = /\.(gif|png|svg)$/;

/** Returns the site path of a project file or folder. Paths of pages have no extension. */
export function placeOf(file: string): string {
  const known = places[file];
  if (known !== undefined) return known;
  const [, name] = /^docs\/(.+)\.md$/.exec(file) ?? [];
  const [, lesson] = /^lessons\/\d+-(.+)\.md$/.exec(file) ?? [];
  if (name !== undefined) return name;
  if (lesson !== undefined) return `teaching/lessons/${lesson}`;
  return image.test(file) ? `images/${file}` : `source/${plainPath(file)}`;
}

/**
 * VitePress reads a meaning into a page's path. It skips hidden folders, cuts `.md` and `.html` from a link, and takes
 * brackets for a parameter. So the path of a source page has no such characters.
 */
function plainPath(file: string): string {
  return file.replace(/[^\w/-]/g, '_');
}

export function readProjectFile(file: string): string {
  return readFileSync(join(projectFolder, file), 'utf8');
}

/** Returns the documents that become pages, except for the lessons. */
export function documentFiles(): readonly string[] {
  const placed = Object.keys(places).filter((file) => file.endsWith('.md'));
  return [...new Set([...placed, ...filesIn('docs').filter((file) => file.endsWith('.md'))])];
}

/** Hidden files, and what running an example or a starter leaves in its folder. */
const unlisted = /\/(\.|(node_modules|dist|__pycache__)\/)/;

/** The files below a folder of the project that can be shown as text. */
function filesIn(folder: string): readonly string[] {
  return readdirSync(join(projectFolder, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter((file) => !unlisted.test(file) && !image.test(file))
    .filter((file) => statSync(join(projectFolder, file)).isFile())
    .sort();
}

/** A document's page, together with the project files that it links to. */
interface LinkedPage extends SitePage {
  readonly links: readonly string[];
}

export function documentPage(file: string): LinkedPage {
  const path = placeOf(file);
  const text = readProjectFile(file);
  const links: string[] = [];
  const own = mapLinks(text, (target) => {
    const [name = '', anchor] = target.split('#');
    const linked = normalize(join(dirname(file), name)).replace(/\/$/, '');
    links.push(linked);
    const page = `${placeOf(linked)}${image.test(linked) ? '' : '.md'}`;
    const way = relative(dirname(path), page);
    return `${way.startsWith('.') ? way : `./${way}`}${anchor === undefined ? '' : `#${anchor}`}`;
  });
  return { path, title: titleOf(text), text: own, links };
}

/** Replaces the targets of all links to other files of the project. Code stays as it is. */
function mapLinks(text: string, map: (target: string) => string): string {
  const parts = text.split(/(^```[\s\S]*?^```$)/m);
  const linked = parts.map((part) =>
    part.startsWith('```')
      ? part
      : part.replace(/(\]\()([^)\s]+)(?=[^)]*\))/g, (link, start: string, target: string) =>
          /^([a-z]+:|#)/.test(target) ? link : `${start}${map(target)}`,
        ),
  );
  return linked.join('');
}

function titleOf(text: string): string {
  return /^# (.+)$/m.exec(text)?.[1] ?? '';
}

const languages: Readonly<Record<string, string>> = {
  '.ts': 'ts',
  '.tsx': 'tsx',
  '.js': 'js',
  '.mjs': 'js',
  '.json': 'json',
  '.yaml': 'yaml',
  '.service': 'ini',
};

/**
 * Returns a page that shows a source file or folder, so that links from documents to the code work.
 */
export function sourcePage(file: string): SitePage {
  const path = placeOf(file);
  const isFolder = statSync(join(projectFolder, file)).isDirectory();
  const text = isFolder
    ? filesIn(file)
        .map((one) => `- [${relative(file, one)}](${relative(dirname(path), placeOf(one))}.md)`)
        .join('\n')
    : codeBlock(languages[extname(file)] ?? 'txt', readProjectFile(file));
  // Exclude source pages from the site's search, which is meant for documents.
  const head = '---\nsearch: false\naside: false\n---\n\n';
  return { path, title: file, text: `${head}# ${file}\n\n${text}\n` };
}

/** Returns every file that needs a source page, given the links of all documents. */
export function sourceFilesOf(links: readonly string[]): readonly string[] {
  const code = [...new Set(links)].filter(
    (file) => placeOf(file).startsWith('source/') && existsSync(join(projectFolder, file)),
  );
  const below = code.filter((file) => statSync(join(projectFolder, file)).isDirectory());
  return [...new Set([...code, ...below.flatMap(filesIn)])].sort();
}
