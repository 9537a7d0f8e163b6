/** All pages of the site, and its sidebar. */

import { Api } from './api-pages.ts';
import { documentFiles, documentPage, placeOf, sourceFilesOf, sourcePage } from './documents.ts';
import { homePage } from './home-page.ts';
import { lessonPages } from './lesson-pages.ts';
import { playablePages } from './playable-pages.ts';
import type { SitePage } from './site-page.ts';

/**
 * The sidebar's groups, keyed by the folder of their pages. A new page does not need an entry here.
 */
const groups = {
  '': 'Start',
  guides: 'Guides',
  teaching: 'Teaching',
  operating: 'Operating',
  reference: 'Reference',
  internals: 'Internals',
} as const;

interface SidebarGroup {
  readonly text: string;
  readonly collapsed: boolean;
  readonly items: readonly { readonly text: string; readonly link: string }[];
}

interface Site {
  readonly pages: readonly SitePage[];
  readonly sidebar: readonly SidebarGroup[];
  /** The project paths of the images that the documents use. */
  readonly images: readonly string[];
}

export async function buildSite(): Promise<Site> {
  const documents = documentFiles().map(documentPage).map(withLinkToPlay);
  const links = documents.flatMap((page) => page.links);
  const api = await Api.read();
  const pages = [...inReadingOrder(documents), ...lessonPages(), ...(await api.pages())];
  return {
    pages: [homePage(), ...pages, ...sourceFilesOf(links).map(sourcePage)],
    sidebar: Object.entries(groups).map(([folder, text]) => ({
      text,
      collapsed: folder !== '',
      items: pages.filter(({ path }) => topFolderOf(path) === folder).map(item),
    })),
    images: [...new Set(links)].filter((file) => placeOf(file).startsWith('images/')),
  };
}

/**
 * Adds a link to a playable page, which exists only on the site. The `target` attribute stops
 * VitePress from handling the link itself.
 */
function withLinkToPlay<Page extends SitePage>(page: Page): Page {
  const playable = playablePages.find(({ manualPath }) => manualPath === page.path);
  if (!playable) return page;
  const link = `<a href="../${playable.file}" target="_self">${playable.invitation}</a>.`;
  return { ...page, text: page.text.replace(/^# .*\n/m, (title) => `${title}\n${link}\n`) };
}

/**
 * Sorts the pages: the README first, then docs/README.md, then the pages that it links to in the order of its links,
 * then all others.
 */
function inReadingOrder(pages: readonly SitePage[]): readonly SitePage[] {
  const { path, links } = documentPage('docs/README.md');
  const order = [placeOf('README.md'), path, ...links.map(placeOf)];
  const rankOf = (page: SitePage) =>
    order.includes(page.path) ? order.lastIndexOf(page.path) : order.length;
  return pages.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function topFolderOf(path: string): string {
  return /^([^/]+)\//.exec(path)?.[1] ?? '';
}

/** Returns a sidebar item. Backticks are removed, because the sidebar does not render Markdown. */
function item({ path, title }: SitePage): { readonly text: string; readonly link: string } {
  return { text: title.replaceAll('`', ''), link: `/${path}` };
}
