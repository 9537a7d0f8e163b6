/**
 * Encodes a table of logs as a URL fragment: `#table=n1_1.1.2-n2_1.1-n3_&crashed=0.2&v=2`. In a name, a character other
 * than a letter or a digit is a dot and two hex digits. `crashed` has the positions of the crashed nodes, and is absent
 * in version 1. The version comes last, so that a link that was cut short is noticed.
 */

import { checkFormatVersion } from '../../core/base/index.ts';
import { damagedLinkError, fieldsOfLink } from '../../screens/picture/index.ts';
import { type LogTable, tableOf } from '../harness/exercise/index.ts';

const linkVersion = 2;

/** The id of the HTML element that holds the link to the page's own table, for a URL without one. */
export const firstTableId = 'first-table';
/** The id of the element with the text that was ignored when that table was read. */
export const ignoredId = 'ignored-text';

export function toTableLink({ names, logs, crashed }: LogTable): string {
  const escaped = (name: string) =>
    name.replace(/[^\p{L}\p{M}\p{N}]/gu, (char) => `.${char.charCodeAt(0).toString(16)}`);
  const rows = names.map((name, node) => `${escaped(name)}_${logs[node]?.join('.')}`);
  return `#table=${rows.join('-')}&crashed=${crashed.join('.')}&v=${linkVersion}`;
}

/**
 * Returns null if the fragment is empty.
 * @throws {LetoError} LETO_BAD_OPTION, LETO_DATA_FOREIGN
 */
export function fromTableLink(fragment: string): LogTable | null {
  const fields = fieldsOfLink(fragment);
  if (fields.size === 0) return null;
  const version = Number(fields.get('v')) || 0;
  checkFormatVersion('it', version, linkVersion);
  const rows = fields.get('table')?.split('-');
  const crashed = (version > 1 && fields.get('crashed')?.match(/[^.]+/g)) || [];
  if (!rows || version < 1 || crashed.some((node) => !Object.hasOwn(rows, Number(node))))
    throw damagedLinkError();
  const logs = rows.map((row, node) => {
    const [, name, terms] = /^([^_]+)_([\d.]*)$/.exec(row) ?? [];
    if (name === undefined) throw damagedLinkError();
    const plain = name.replace(/\.([\da-f]{2})/g, (_, code) =>
      String.fromCharCode(Number.parseInt(code, 16)),
    );
    const cells = terms?.match(/\d+/g) ?? [];
    return { text: row, name: plain, cells, isCrashed: crashed.map(Number).includes(node) };
  });
  return tableOf(logs);
}
