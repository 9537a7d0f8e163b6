/** The `world` subcommand: serves or writes a page that simulates a whole cluster in the browser. */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Command } from 'commander';
import { userPath } from '../../../../node/platform/index.ts';
import { print } from '../../shell/output.ts';
import { globalOptionsOf } from '../verbs/verb.ts';
import { addDocumentOptions, type DocumentFlags, preparedFile } from './document-options.ts';
import { serveDocument } from './serve-document.ts';
import { worldLessons } from './world-lessons.ts';
import { checkReplaceable, savePage, writePage } from './write-page.ts';

interface WorldFlags extends DocumentFlags {
  readonly lesson?: readonly string[];
}

/** The relative URL of the page with the Raft challenges (`lab break`), when served alongside the simulator. */
const challengesQuery = '?break-a-rule';

export function defineWorld(verb: Command): void {
  addDocumentOptions(verb)
    .option('--lesson <path>', 'add your own lesson, or a folder of them; can be repeated', added)
    .action(showWorld);
}

/** Returns the URL of `file` next to `page`, which may name an HTML file or a folder, with or without a slash. */
function urlBeside(page: string, file: string): string {
  const url = new URL(page);
  if (!/(\/|\.html?)$/i.test(url.pathname)) url.pathname += '/';
  return new URL(file, url).href;
}

async function showWorld(flags: WorldFlags, command: Command): Promise<void> {
  const { port, open = false, out, force = false, lesson = [], baseUrl = null } = flags;
  // Loaded on demand: most subcommands do not need the web UI.
  const { pageDocument } = await import('../../../../screens/web/index.ts');
  const { challengesDocument, challengesFile, isChallengesDocument } = await import(
    '../../../../lab/page/index.ts'
  );
  const lessons = await worldLessons(lesson);
  const challenges = challengesDocument(baseUrl && urlBeside(baseUrl, challengesFile));
  const options = globalOptionsOf(command);
  if (out === undefined) {
    const document = pageDocument(lessons, baseUrl, challengesQuery);
    const served = {
      document,
      linked: { [challengesQuery]: challenges },
      fragment: '#world',
      port,
    };
    return serveDocument(served, { json: options.json, open });
  }
  const file = preparedFile(out);
  const target = { out: file, force, isPublic: true };
  // An output file named index.html is taken to be part of a site, and gets the Raft challenges page beside it. Under
  // any other name, the page must work as a single file.
  if (basename(file) !== 'index.html') {
    return writePage(pageDocument(lessons, baseUrl).html, target, options);
  }
  const beside = join(dirname(file), challengesFile);
  checkReplaceable({ out: beside, force: force || isChallengesDocument(textOf(beside)) });
  await writePage(pageDocument(lessons, baseUrl, challengesFile).html, target, options);
  await savePage(challenges.html, { ...target, out: beside });
  if (!options.json) print(`wrote ${beside}`);
}

function textOf(file: string): string {
  return existsSync(file) && statSync(file).isFile() ? readFileSync(file, 'utf8') : '';
}

function added(path: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, userPath(path)];
}
