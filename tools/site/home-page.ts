/** The site's home page. */

import { readProjectFile } from './documents.ts';
import type { SitePage } from './site-page.ts';

interface Feature {
  readonly title: string;
  readonly details: string;
  readonly link: string;
}

const features: readonly Feature[] = [
  {
    title: 'Watch and break it',
    details: 'Kill the leader, cut links, stop time, and read the reason for each decision.',
    link: '/tour',
  },
  {
    title: 'Learn Raft by doing',
    details: 'Each lesson asks one question, on a cluster in your browser or on a real one.',
    link: '/teaching/lessons',
  },
  {
    title: 'Test a failover',
    details: 'Three nodes in a test suite, in one process and without Docker, with real faults.',
    link: '/guides/test-suites',
  },
];

/** Returns the README's first command, and the sentence that introduces it as plain text. A release rewrites both. */
function installation(): { readonly introduction: string; readonly command: string } {
  const block = /((?:.+\n)+)\n<!-- first steps: start -->\n```sh\n([^`]+)\n```/;
  const [, sentence, command] = block.exec(readProjectFile('README.md')) ?? [];
  if (!sentence || !command) throw new Error('README.md has no <!-- first steps: start -->');
  const introduction = sentence.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1').replace(/[*`]/g, '');
  return { introduction: introduction.trim(), command };
}

export function homePage(): SitePage {
  const { name, description } = JSON.parse(readProjectFile('package.json')) as {
    readonly name: string;
    readonly description: string;
  };
  const settings = {
    layout: 'home',
    hero: {
      name,
      tagline: description,
      actions: [
        { text: 'Tour', link: '/tour' },
        { theme: 'alt', text: 'Install', link: '/guides/install' },
        { theme: 'alt', text: 'Lessons', link: '/teaching/lessons' },
        { theme: 'alt', text: 'Library', link: '/reference/api/leto-cluster' },
      ],
    },
    installation: installation(),
    features,
  };
  // JSON is valid YAML, so it can serve as front matter.
  const text = `---\n${JSON.stringify(settings, null, 2)}\n---\n`;
  return { path: 'index', title: name, text };
}
