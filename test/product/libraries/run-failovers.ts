/** Measures the table of clients and faults, and writes it into docs/guides/clients.md: `npm run tool -- failovers`. */

import { documentTable, measureTable } from './failovers/table.ts';

/** Several times the recovery time of the slowest client. */
const recoveryTimeoutMs = 30_000;

const table = await measureTable(() => recoveryTimeoutMs);
documentTable(table);
process.stdout.write(table);
