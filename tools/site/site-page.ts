/** The pages of the documentation site. */

/** A page in Markdown. */
export interface SitePage {
  /** The page's path in the site, without an extension, such as `lessons/election`. */
  readonly path: string;
  /** The page's name in the sidebar. */
  readonly title: string;
  /** The Markdown text. Its links are relative to this page, such as `../glossary.md#quorum`. */
  readonly text: string;
}

/**
 * Returns a heading's anchor as GitHub computes it, so that the same link works on GitHub and on
 * the site.
 */
export function anchorOf(heading: string): string {
  const words = heading.toLowerCase().replace(/[^\p{L}\p{M}\p{N}\s_-]/gu, '');
  return words.trim().replace(/\s/g, '-');
}
