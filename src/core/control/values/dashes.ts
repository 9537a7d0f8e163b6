/** Recognises a flag whose hyphens a slide or a word processor has turned into typographic dashes. */

import { badOption } from '../../base/index.ts';

/** Matches Unicode look-alikes of the ASCII hyphen, such as the en dash, the em dash and the minus sign. */
const dashes = /[\u2010-\u2015\u2212]/g;
const dashNames: Readonly<Record<string, string>> = { '–': 'an en dash', '—': 'an em dash' };

/**
 * Rejects a word that is one of `flags` typed with typographic dashes. Other words pass, as they may be file names.
 * @throws {LetoError} LETO_BAD_OPTION
 * @example checkDashes('\u2013drop', ['--drop']); // ... has an en dash ...; type --drop
 */
export function checkDashes(word: string, flags: readonly string[]): void {
  const [typed = ''] = word.split('=', 1);
  const [dash] = typed.match(dashes) ?? [];
  if (dash === undefined) return;
  const [, name] = /^-+(.*)$/.exec(typed.replace(dashes, '-')) ?? [];
  const flag = flags.find((known) => known.replace(/^-+/, '') === name);
  if (flag === undefined) return;
  throw badOption(
    `${typed} has ${dashNames[dash] ?? 'a typographic dash'}, which slides and word processors put in ` +
      `place of hyphens; type ${flag}`,
  );
}
