/** Mends the links from the package's pages to files that only the repository has, such as the source code. */

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** Returns the address of the repository's page, or undefined until the first publication has recorded it. */
export function repositoryPageOf(manifest) {
  return manifest.repository?.url.replace(/^git\+|\.git$/g, '');
}

/** Matches a block of code, or else a relative link with its text, path and anchor. */
const codeOrLink = /^(`{3,})[\s\S]*?^\1$|\[([^[\]]*)\]\((?![a-z]+:)([^)#\s]+)(#[^)\s]*)?\)/gm;

/**
 * Returns the text of `page` for a package that holds the files `paths`. A link to any other file leads to the release's
 * tag in the repository. Without a public repository, only the link's text remains.
 */
export function packedPage(page, paths, manifest) {
  const repository = repositoryPageOf(manifest);
  return readFileSync(page, 'utf8').replace(codeOrLink, (all, fence, text, target, anchor = '') => {
    if (fence) return all;
    const file = posix.join(posix.dirname(page), target).replace(/\/$/, '');
    if (paths.some((path) => path === file || path.startsWith(`${file}/`))) return all;
    if (!repository) return text;
    return `[${text}](${repository}/blob/v${manifest.version}/${file}${anchor})`;
  });
}
