/** Builds the starter project for a student's Raft node from the templates in the package's `starters` folder. */

import { readFileSync } from 'node:fs';
import { pythonName } from '../../../../node/platform/index.js';
import { startersFolder } from '../../own-files.js';

export const starterLanguages = ['js', 'python'] as const;

export type StarterLanguage = (typeof starterLanguages)[number];

interface Starter {
  readonly files: ReadonlyMap<string, string>;
  /** The shell command that runs the student's node from the project folder, such as `node raft.mjs`. */
  readonly program: string;
}

export function starterOf(language: StarterLanguage, isSolved: boolean): Starter {
  const [runner, ending] = language === 'js' ? ['node', 'mjs'] : [pythonName(), 'py'];
  const program = `${runner} raft.${ending}`;
  const readme = inLanguage(read('README.md'), language).replaceAll('PROGRAM', program);
  const files = new Map([
    ['README.md', readme],
    [`raft.${ending}`, read(`${language}/${isSolved ? 'solution' : 'raft'}.${ending}`)],
    [`plumbing.${ending}`, read(`${language}/plumbing.${ending}`)],
  ]);
  return { files, program };
}

function read(name: string): string {
  return readFileSync(new URL(name, startersFolder), 'utf8');
}

/** Expands placeholders: `{{a¦b}}` is `a` in JavaScript and `b` in Python; `{{someName}}` is `some_name` in Python. */
function inLanguage(text: string, language: StarterLanguage): string {
  return text.replaceAll(/\{\{(.*?)(?:¦(.*?))?\}\}(?!\})/gs, (_, js: string, python?: string) =>
    language === 'js' ? js : (python ?? js.replaceAll(/[A-Z]/g, (big) => `_${big.toLowerCase()}`)),
  );
}
