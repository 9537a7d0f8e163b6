/** Keeps the text in the editor, the table that was last read from it, and the URL in step. */

import { useEffect, useState } from 'react';
import { LetoError, thrownMessage } from '../../../../core/base/index.ts';
import { type ReadTable, readTable, tableText } from '../../../harness/exercise/index.ts';
import { fromTableLink, toTableLink } from '../../table-link.ts';

interface Edited {
  readonly text: string;
  readonly table: ReadTable;
  /** Why the text is not a table. `table` is then the last one that could be read. */
  readonly mistake: string | null;
}

export interface TableState extends Edited {
  readonly edit: (text: string) => void;
  readonly choose: (table: ReadTable) => void;
}

function chosen(table: ReadTable): Edited {
  return { text: tableText(table), table, mistake: null };
}

export function useTable(first: ReadTable, onProblem: (text: string | null) => void): TableState {
  const [edited, setEdited] = useState(() => chosen(first));
  useEffect(() => {
    const follow = () => {
      try {
        const linked = fromTableLink(location.hash);
        setEdited(chosen(linked ? { ...linked, ignored: [] } : first));
        onProblem(null);
      } catch (error) {
        onProblem(`This link does not work: ${thrownMessage(error)}.`);
      }
    };
    follow();
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, [first, onProblem]);
  const show = (next: Edited) => {
    setEdited(next);
    onProblem(null);
    // Do this last: Safari throws if the URL changes too often.
    const link = toTableLink(next.table);
    if (link !== location.hash) history.replaceState(null, '', link);
  };
  const edit = (text: string) => {
    try {
      show({ text, table: readTable(text), mistake: null });
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      setEdited({ text, table: edited.table, mistake: error.message });
    }
  };
  return { ...edited, edit, choose: (table) => show(chosen(table)) };
}
