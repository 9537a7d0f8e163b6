/** Keeps the table on the screen, the text in its editor and the URL in step. A typed table is never just replaced. */

import { useMemo } from 'react';
import { LetoError, thrownMessage } from '../../../../core/base/index.ts';
import {
  type Answer,
  type ReadTable,
  readTable,
  tableText,
} from '../../../harness/exercise/index.ts';
import { fromTableLink, toTableLink } from '../../table-link.ts';
import { useKept } from '../use-kept.ts';
import type { Places } from '../use-place.ts';
import { isPaperTable } from './paper-tables.ts';

/** What an entry of the browser's history holds beside the table. Another table begins with none of it. */
export interface ExerciseView {
  /** The number of the reader's own table that is shown. */
  readonly own?: number | undefined;
  readonly questions?: readonly Answer['topic'][] | undefined;
  /** The text of the claim whose run is played, or `by hand`. */
  readonly run?: string;
}

interface Edited {
  readonly text: string;
  readonly table: ReadTable;
  /** Why the text is not a table. `table` is then the last one that could be read. */
  readonly mistake: string | null;
}

/** A table that the reader has typed or brought along. */
export interface OwnTable extends Edited {
  readonly number: number;
}

export interface TableState extends Edited {
  readonly ownTables: readonly OwnTable[];
  /** The one of them that is shown. */
  readonly own: OwnTable | undefined;
  readonly linkProblem: string | null;
  readonly edit: (text: string) => void;
  readonly toggleCrash: (node: number) => void;
  readonly choose: (table: ReadTable, own?: number) => void;
}

/** A further table takes the place of the one that was changed longest ago. */
const ownTablesMax = 9;

function unedited(table: ReadTable): Edited {
  return { text: tableText(table), table, mistake: null };
}

function tableAt(link: string, first: ReadTable) {
  try {
    const linked = fromTableLink(link);
    return { linked: linked ? { ...linked, ignored: [] } : first, linkProblem: null };
  } catch (error) {
    return { linked: first, linkProblem: `This link does not work: ${thrownMessage(error)}.` };
  }
}

function readOr(last: ReadTable, text: string): Edited {
  try {
    return { text, table: readTable(text), mistake: null };
  } catch (error) {
    if (!(error instanceof LetoError)) throw error;
    return { text, table: last, mistake: error.message };
  }
}

export function useTable(first: ReadTable, place: Places<ExerciseView>): TableState {
  const { linked, linkProblem } = useMemo(() => tableAt(place.link, first), [place.link, first]);
  const [ownTables, setOwnTables] = useKept<readonly OwnTable[]>('tables', []);
  const link = toTableLink(linked);
  const alike = ownTables.filter(({ table }) => toTableLink(table) === link);
  const own = alike.find(({ number }) => number === place.view?.own);
  const shown = own ?? unedited(linked);
  const keep = (edited: Edited): number => {
    const number = own?.number ?? Math.max(0, ...ownTables.map((one) => one.number)) + 1;
    const others = ownTables.filter((one) => one !== own);
    setOwnTables([...others, { ...edited, number }].slice(-ownTablesMax));
    return number;
  };
  const change = (edited: Edited) => {
    const next = toTableLink(edited.table);
    const questions = next === link ? place.view?.questions : undefined;
    place.replace({ link: next, view: { own: keep(edited), questions } });
  };
  const choose = (table: ReadTable, number?: number) => {
    // A table from a link or from the command line needs a button too.
    if (alike.length === 0 && !isPaperTable(linked)) keep(shown);
    const next = toTableLink(table);
    if (next !== link || number !== own?.number || linkProblem)
      place.push({ link: next, view: { own: number } });
  };
  const toggleCrash = (node: number) => {
    const crashed = [...linked.names.keys()].filter(
      (at) => linked.crashed.includes(at) !== (at === node),
    );
    const table = { ...linked, crashed, ignored: [] };
    if (!own) place.replace({ link: toTableLink(table), view: null });
    // The mark is set by writing the text anew, which would drop remarks.
    else if (own.table.ignored.length > 0) choose(table);
    else change(unedited(table));
  };
  const edit = (text: string) => change(readOr(shown.table, text));
  return { ...shown, ownTables, own, linkProblem, edit, toggleCrash, choose };
}
