/**
 * The documents of the project as pages of the site. Their text stays as it is; only their links change,
 * since a page lies elsewhere than its file.
 */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, extname, join, normalize, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { codeBlock } from '../reference/markdown.js';
import type { SitePage } from './site-page.js';

/** The project's folder, with a slash at its end. */
export const projectFolder = fileURLToPath(new URL('../../../', import.meta.url));

/**
 * The pages that are not named after a file in docs, and the folders that have a page. The first part of a page's
 * path is its group in the sidebar.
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

/** Returns where the site shows a file or folder of the project, without an extension for pages. */
export function placeOf(file: string): string {
  const known = places[file];
  if (known !== undefined) return known;
  const [, name] = /^docs\/(.+)\.md$/.exec(file) ?? [];
  const [, lesson] = /^lessons\/\d+-(.+)\.md$/.exec(file) ?? [];
  if (name !== undefined) return name;
  if (lesson !== undefined) return `teaching/lessons/${lesson}`;
  // VitePress skips hidden files and folders, such as .ci.
  const visible = file.replace(/(?<=^|\/)\./g, '_');
  return image.test(file) ? `images/${visible}` : `source/${visible}`;
}

export function readProjectFile(file: string): string {
  return readFileSync(join(projectFolder, file), 'utf8');
}

/** The documents that are pages, apart from the lessons. */
export function documentFiles(): readonly string[] {
  const placed = Object.keys(places).filter((file) => file.endsWith('.md'));
  return [...new Set([...placed, ...filesIn('docs').filter((file) => file.endsWith('.md'))])];
}

/** Every file below a folder of the project. */
function filesIn(folder: string): readonly string[] {
  return readdirSync(join(projectFolder, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter((file) => !file.includes('/.') && statSync(join(projectFolder, file)).isFile())
    .sort();
}

/** A document as a page, and the files of the project that its links lead to. */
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

/** Shows a file or a folder of the project that is no document, so that links to the code lead somewhere. */
export function sourcePage(file: string): SitePage {
  const path = placeOf(file);
  const isFolder = statSync(join(projectFolder, file)).isDirectory();
  const text = isFolder
    ? filesIn(file)
        .map((one) => `- [${relative(file, one)}](${relative(dirname(path), placeOf(one))}.md)`)
        .join('\n')
    : codeBlock(languages[extname(file)] ?? 'txt', readProjectFile(file));
  // The search of the site is for documents.
  const head = '---\nsearch: false\naside: false\n---\n\n';
  return { path, title: file, text: `${head}# ${file}\n\n${text}\n` };
}

/** Every file that a page of code must show, given the links of all documents. */
export function sourceFilesOf(links: readonly string[]): readonly string[] {
  const code = [...new Set(links)].filter(
    (file) => placeOf(file).startsWith('source/') && existsSync(join(projectFolder, file)),
  );
  const below = code.filter((file) => statSync(join(projectFolder, file)).isDirectory());
  return [...new Set([...code, ...below.flatMap(filesIn)])].sort();
}
