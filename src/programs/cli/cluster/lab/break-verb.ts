/** The `lab break` subcommand: serves the web page of Raft challenges, or writes it to a file. */

import type { Command } from 'commander';
import { badOption, joinNames } from '../../../../core/base/index.ts';
import { shownWord } from '../../../../core/control/index.ts';
import { addDocumentOptions, type DocumentFlags, preparedFile } from '../show/document-options.ts';
import { serveDocument } from '../show/serve-document.ts';
import { writePage } from '../show/write-page.ts';
import { globalOptionsOf } from '../verbs/verb.ts';

export function defineLabBreak(verb: Command): void {
  addDocumentOptions(verb)
    .description(
      'serves six challenges that each remove a rule of Raft\n\nIn your browser, you deliver, drop, kill and restart until a guarantee breaks. The page needs no cluster.',
    )
    .argument(
      '[challenge]',
      'the name or number of the one to start with; without it, the page lists all',
    )
    .action(async (wanted: string | undefined, flags: DocumentFlags) => {
      const { port, open = false, out, force = false, baseUrl = null } = flags;
      if (wanted !== undefined && out !== undefined) {
        throw badOption('the file of --out has all challenges; omit the name of one');
      }
      const fragment = wanted === undefined ? '' : `#challenge=${await challengeName(wanted)}`;
      // Loaded on demand: most subcommands do not need the web UI.
      const { challengesDocument } = await import('../../../../lab/page/index.ts');
      const document = challengesDocument(baseUrl);
      const options = globalOptionsOf(verb);
      if (out !== undefined)
        await writePage(document.html, { out: preparedFile(out), force, isPublic: true }, options);
      else await serveDocument({ document, fragment, port }, { json: options.json, open });
    });
}

/** @throws {LetoError} LETO_BAD_OPTION unless `wanted` is the name or the number of a challenge */
async function challengeName(wanted: string): Promise<string> {
  const { challenges } = await import('../../../../lab/harness/index.ts');
  const names = challenges.map(({ name }) => name);
  const found = names.find((name, at) => wanted === name || wanted === `${at + 1}`);
  if (found) return found;
  throw badOption(
    `there is no challenge "${shownWord(wanted, names)}"; the challenges are ${joinNames(names)}`,
  );
}
