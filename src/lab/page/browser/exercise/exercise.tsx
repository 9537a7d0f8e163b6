/** The entry point of the page that answers questions about a table of logs. */

import { mountPage } from '../../../../screens/web/page/index.js';
import { readTable } from '../../../harness/exercise/index.js';
import { firstTableId, fromTableLink, ignoredId } from '../../table-link.js';
import { ExercisePage } from './exercise-page.js';
import { paperTables } from './paper-tables.js';

const dataOf = (id: string) => JSON.parse(document.getElementById(id)?.textContent ?? '""');
const first = fromTableLink(dataOf(firstTableId)) ?? readTable(paperTables['Figure 7']);
mountPage(<ExercisePage firstTable={{ ...first, ignored: dataOf(ignoredId) }} />);
