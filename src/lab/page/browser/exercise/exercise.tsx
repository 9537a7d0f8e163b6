/** The entry point of the page that answers questions about a table of logs. */

import { mountPage } from '../../../../screens/web/page/index.ts';
import { readTable } from '../../../harness/exercise/index.ts';
import { firstTableId, fromTableLink, ignoredId } from '../../table-link.ts';
import { ExercisePage } from './exercise-page.tsx';
import { paperTables } from './paper-tables.ts';

const dataOf = (id: string) => JSON.parse(document.getElementById(id)?.textContent ?? '""');
const first = fromTableLink(dataOf(firstTableId)) ?? readTable(paperTables['Figure 7']);
mountPage(<ExercisePage firstTable={{ ...first, ignored: dataOf(ignoredId) }} />);
