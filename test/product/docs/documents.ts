import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn, root } from '../style/source-files.js';
import { type Block, blocksOf } from './markdown.js';

/** Every document of the project, as a path from the root. */
export function documents(): string[] {
  const nested = ['docs', 'src', 'test'].flatMap((folder) => filesIn(folder));
  return [...readdirSync(root), ...nested, 'examples/README.md', 'starters/README.md']
    .filter((name) => name.endsWith('.md'))
    .sort();
}

export function readDocument(name: string): string {
  return readFileSync(join(root, name), 'utf8');
}

export function blocksOfDocument(name: string): Block[] {
  return blocksOf(name, readDocument(name));
}

/** The text of every recipe in the folder of examples. */
export function recipes(): string[] {
  return filesIn('examples')
    .filter((name) => name.endsWith('.js'))
    .map(readDocument);
}
