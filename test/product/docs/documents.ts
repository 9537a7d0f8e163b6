import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn, root } from '../style/source-files.ts';
import { type Block, blocksOf, commandsOf } from './markdown.ts';

/** Returns the path of every Markdown document, relative to the repository root. */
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

/** Returns the commands of a document's block of first steps. */
export function firstSteps(document: string, name: string, read = readDocument): string[] {
  const block = blocksOf(document, read(document)).find(
    ({ use }) => use.type === 'firstSteps' && use.name === name,
  );
  if (!block) throw new Error(`${document} has no block marked <!-- first steps: ${name} -->`);
  return commandsOf(block).flatMap(({ words }) => words.split(' && '));
}

/** Returns the text of every JavaScript file in examples/. */
export function recipes(): string[] {
  return filesIn('examples')
    .filter((name) => name.endsWith('.js'))
    .map(readDocument);
}
