/** Builds the starter project for a student's Raft node from the templates in the package's `starters` folder. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startersFolder } from '../../own-files.ts';

export const starterLanguages = ['js', 'python', 'go'] as const;

export type StarterLanguage = (typeof starterLanguages)[number];

export const defaultScriptName = 'lab.mjs';

interface Starter {
  readonly files: ReadonlyMap<string, string>;
  /** The file that the student edits. */
  readonly ownFile: string;
  /** The files that the student need not edit, and that an upgrade replaces. */
  readonly givenFiles: readonly string[];
}

const layouts = {
  js: { ending: 'mjs', extras: [], tool: 'Node.js', pin: 'node_version' },
  python: { ending: 'py', extras: [], tool: 'Python', pin: 'python_version' },
  go: {
    ending: 'go',
    extras: ['messages.go', 'snapshot.go', 'go.mod'],
    tool: 'Go',
    pin: 'go_version',
  },
};

const setupFile = 'autograder/setup.sh';

/**
 * `script` is the name for the script that runs the lab. If the folder `dir` has an autograder, the README names that
 * autograder's version of the language, and otherwise this release's.
 */
export function starterOf(
  language: StarterLanguage,
  isSolved: boolean,
  script = defaultScriptName,
  dir?: string,
): Starter {
  const { ending, extras } = layouts[language];
  const ownFile = `raft.${ending}`;
  const readme = inLanguage(read('README.md.template'), language)
    .replaceAll('SCRIPT', script)
    .replaceAll('GRADER', gradingVersion(language, dir));
  const files = new Map([
    ['README.md', readme],
    [ownFile, read(`${language}/${isSolved ? 'solution' : 'raft'}.${ending}`)],
  ]);
  for (const name of [`plumbing.${ending}`, ...extras])
    files.set(name, read(`${language}/${name}`));
  files.set(script, read('lab.mjs').replaceAll('OWN_FILE', ownFile));
  files.set('.gitignore', inLanguage(read('gitignore.template'), language));
  return { files, ownFile, givenFiles: ['README.md', `plumbing.${ending}`, script] };
}

/** Returns the files for Gradescope and GitHub Actions, which check a node in any of the starters' languages. */
export function autograderFiles(): ReadonlyMap<string, string> {
  const scripts = ['setup.sh', 'run_autograder', 'grade.mjs'].map((name) => `autograder/${name}`);
  const files = new Map(scripts.map((name) => [name, read(name)]));
  // npm leaves a file named .gitignore out of a package.
  files.set('autograder/.gitignore', read('autograder/gitignore'));
  return files.set('.github/workflows/lab.yml', read('autograder/lab.yml'));
}

/** Returns words such as "Go 1.25.0". Only setup.sh defines the versions, and a teacher may have edited it. */
export function gradingVersion(language: StarterLanguage, dir?: string): string {
  const { tool, pin } = layouts[language];
  const version = new RegExp(`^${pin}=["']?(\\d[\\w.]*)`, 'm').exec(setupScriptOf(dir))?.[1];
  return version ? `${tool} ${version}` : `the ${tool} of the grading machine`;
}

function setupScriptOf(dir: string | undefined): string {
  try {
    if (dir !== undefined) return readFileSync(join(dir, setupFile), 'utf8');
  } catch {
    // The folder has no autograder yet, or the teacher did not hand it out.
  }
  return read(setupFile);
}

function read(name: string): string {
  return readFileSync(new URL(name, startersFolder), 'utf8');
}

/** Expands a template. The opening comment of the README's template explains the syntax. */
function inLanguage(template: string, language: StarterLanguage): string {
  const at = starterLanguages.indexOf(language);
  return template
    .replace(/^<!--.*?-->\n/s, '')
    .replaceAll(/^\[([a-z ]+)\](?: |$)(.*\n)/gm, (_, languages: string, line: string) =>
      languages.split(' ').includes(language) ? line : '',
    )
    .replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => spelled(name, language))
    .replaceAll(/\{\{(.*?)\}\}(?!\})/g, (all, choices: string) => choices.split('¦')[at] ?? all);
}

function spelled(name: string, language: StarterLanguage): string {
  if (language === 'python') return name.replaceAll(/[A-Z]/g, (big) => `_${big.toLowerCase()}`);
  return language === 'go' ? name.replaceAll(/[Ii]d$|^./g, (part) => part.toUpperCase()) : name;
}
