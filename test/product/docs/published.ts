/** The project as it is after its first publication. Once that has happened, this is the project as it stands. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { publishedFiles } from '../../../tools/release/publication.ts';
import { root } from '../style/source-files.ts';
import { readDocument } from './documents.ts';

export const isPublished = 'repository' in JSON.parse(readDocument('package.json'));

/** The files that publication changes, with their new text. */
export const published: ReadonlyMap<string, string> = isPublished
  ? new Map()
  : publishedFiles(root, 'course/leto-cluster');

export function readPublished(name: string): string {
  return published.get(name) ?? readDocument(name);
}

/** Applies the changes to a copy of the project. */
export async function publishIn(copy: string): Promise<void> {
  for (const [name, text] of published) await writeFile(join(copy, name), text);
}
