/** The tables of logs in the Raft paper. Figure 7 is shown before its top node is elected for term 8. */

import { type LogTable, readTable, tableText } from '../../../harness/exercise/index.ts';

export const paperTables = {
  'Figure 7':
    'top: 1 1 1 4 4 5 5 6 6 6; a: 1 1 1 4 4 5 5 6 6; b: 1 1 1 4; c: 1 1 1 4 4 5 5 6 6 6 6; d: 1 1 1 4 4 5 5 6 6 6 7 7; e: 1 1 1 4 4 4 4; f: 1 1 1 2 2 2 3 3 3 3 3',
  'Figure 8 (c)': 'S1: 1 2 4; S2: 1 2; S3: 1 2; S4: 1; S5: 1 3',
  'Figure 8 (e)': 'S1: 1 2 4; S2: 1 2 4; S3: 1 2 4; S4: 1; S5: 1 3',
} as const;

/** Whether `table` is one of them, whichever of its nodes have crashed. */
export function isPaperTable(table: LogTable): boolean {
  const text = tableText({ ...table, crashed: [] });
  return Object.values(paperTables).some((figure) => tableText(readTable(figure)) === text);
}
