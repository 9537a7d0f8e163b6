/** Measures, writes and reads the table of clients and faults in docs/guides/clients.md. */

import { readFileSync, writeFileSync } from 'node:fs';
import { Cleanups } from '../../../helpers/resources.ts';
import { type ClientRow, clientRows } from './client-rows.ts';
import { type Setup, setups, type TableFault, tableFaults } from './servers.ts';
import { type RecoveryTimeout, runTrials, type TableCell } from './trial.ts';

const page = new URL('../../../../docs/guides/clients.md', import.meta.url);
const tablePattern = /(?<=<!-- npm run tool -- failovers writes this table -->\n)(\|.*\n)*/;

export function documentedTable(): string {
  return tablePattern.exec(readFileSync(page, 'utf8'))?.[0] ?? '';
}

export function documentTable(table: string): void {
  writeFileSync(page, readFileSync(page, 'utf8').replace(tablePattern, table));
}

/** Formats an option in the syntax of the client's language. */
function optionText({ library }: ClientRow, [name, value]: [string, unknown]): string {
  if (library === 'redis-py') return `${name}=${value === true ? 'True' : value}`;
  const text = JSON.stringify(value)
    .replace(/"(\w+)":/g, ' $1: ')
    .replaceAll('}', ' }');
  return `${name}: ${text.replaceAll('"', "'")}`;
}

/** Returns the leading cells, which identify a row of the table. */
function headOf(row: ClientRow, { server }: Setup): string {
  const options = Object.entries(row.options).map((option) => `\`${optionText(row, option)}\``);
  return `| ${row.library}, ${row.mode} | ${options.join(', ') || 'none'} | ${server} |`;
}

/** Returns the currently documented result, or undefined if the row is not in the docs yet. */
export function documentedCell(row: ClientRow, setup: Setup, fault: TableFault) {
  const head = headOf(row, setup);
  const line = documentedTable()
    .split('\n')
    .find((each) => each.startsWith(head));
  return line?.slice(head.length).split('|')[tableFaults.indexOf(fault)]?.trim();
}

export async function measureTable(recoveryTimeoutMs: RecoveryTimeout): Promise<string> {
  const measured: TableCell[] = [];
  for (const setup of setups) {
    const cleanups = new Cleanups();
    measured.push(
      ...(await runTrials(cleanups, setup, recoveryTimeoutMs).finally(() => cleanups.run())),
    );
  }
  const lines = clientRows.flatMap((row) =>
    setups
      .filter(({ mode }) => mode === row.mode)
      .map((setup) => {
        const cellOf = (fault: TableFault) =>
          measured.find((cell) => cell.row === row && cell.setup === setup && cell.fault === fault)
            ?.text;
        const cells = tableFaults.map((fault) => cellOf(fault) ?? 'not measured');
        return `${headOf(row, setup)} ${cells.join(' | ')} |`;
      }),
  );
  const titles = ['client', 'options', 'server', ...tableFaults];
  return [`| ${titles.join(' | ')} |`, `|${'---|'.repeat(titles.length)}`, ...lines, ''].join('\n');
}
