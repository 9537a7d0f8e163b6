/**
 * Computes what the first publication changes in the project. The field `repository` of package.json records that it has
 * been done, so a later run or release leaves the pages alone.
 */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ReleaseError } from './commands.ts';
import { type Rewrite, rewritesFor } from './rewrites.ts';

/** Returns the address at which GitHub Pages serves a repository. A custom domain redirects from there. */
export function siteOf(repository: string): URL {
  const [owner = '', name = ''] = repository.split('/');
  const host = `${owner.toLowerCase()}.github.io`;
  return new URL(name.toLowerCase() === host ? '/' : `/${name}/`, `https://${host}`);
}

/**
 * Returns the new text of each file below `root` that changes. A file that is gone needs no rewrite.
 * @throws {ReleaseError} if a passage is missing, or the project was published from another repository
 */
export function publishedFiles(root: string, repository: string): ReadonlyMap<string, string> {
  const read = (file: string) => readFileSync(join(root, file), 'utf8');
  const manifest = JSON.parse(read('package.json'));
  const url = `git+https://github.com/${repository}.git`;
  if (manifest.repository !== undefined) {
    if (manifest.repository.url === url) return new Map();
    throw new ReleaseError(
      `package.json names the repository ${manifest.repository.url}. To move to ${repository}, ` +
        'first change "repository" and "homepage" there, and the links to the site in README.md.',
    );
  }
  const homepage = siteOf(repository).href;
  const published = { ...manifest, homepage, repository: { type: 'git', url } };
  const files = new Map([['package.json', `${JSON.stringify(published, null, 2)}\n`]]);
  for (const [file, rewrites] of Object.entries(rewritesFor(manifest.version, homepage)))
    if (existsSync(join(root, file))) files.set(file, rewritten(file, read(file), rewrites));
  return files;
}

function rewritten(file: string, original: string, rewrites: readonly Rewrite[]): string {
  let text = original;
  for (const { from, to } of rewrites) {
    const [before = '', after = ''] = [from, to].map((lines) => [lines].flat().join('\n'));
    if (!text.includes(before))
      throw new ReleaseError(
        `${file} no longer has this passage. Update tools/release/rewrites.ts.\n\n${before}`,
      );
    text = text.replaceAll(before, () => after);
  }
  return text;
}
