/** The links and headings of a Markdown text, for the documents and for the pages of the site. */

import { posix } from 'node:path';
import { anchorOf } from '../../../tools/site/site-page.ts';

interface Link {
  /** The path of the linked file, relative to the same root folder as the path of the file that contains the link. */
  readonly file: string;
  /** Empty when the link names no heading. */
  readonly anchor: string;
}

export function withoutCode(text: string): string {
  return text.replace(/^(`{3,})[\s\S]*?^\1$/gm, '');
}

/** Returns the targets of the links and images in a file's text, except external ones. */
export function linksIn(file: string, text: string): Link[] {
  return [...withoutCode(text).matchAll(/\]\(([^)\s]+)[^)]*\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => {
      const [name = '', anchor = ''] = target.split('#');
      return { file: name === '' ? file : posix.join(posix.dirname(file), name), anchor };
    });
}

/**
 * Returns the anchors that a link to this text may use. A repeated heading gets a number, as on
 * GitHub.
 */
export function anchorsIn(text: string): ReadonlySet<string> {
  const found = new Set(['']);
  for (const [, heading = ''] of withoutCode(text).matchAll(/^#+ (.+)$/gm)) {
    const anchor = anchorOf(heading.replace(/\]\([^)]*\)/g, ''));
    let unique = anchor;
    for (let count = 1; found.has(unique); count += 1) unique = `${anchor}-${count}`;
    found.add(unique);
  }
  for (const [, id = ''] of text.matchAll(/<a id="([^"]+)">/g)) found.add(id);
  return found;
}
