/** The table of logs, with its editor. */

import { type ReactNode, useState } from 'react';
import {
  type Answer,
  ignoredText,
  readTable,
  type TableSolution,
  tableText,
} from '../../../harness/exercise/index.ts';
import { paperTables } from './paper-tables.ts';
import { TableFigure } from './table-figure.tsx';
import type { OwnTable, TableState } from './use-table.ts';

interface TableCardProps extends TableState {
  readonly solution: TableSolution;
  /** The answers to mark in the table. */
  readonly shown: readonly Answer['topic'][];
  readonly onGoOn: () => void;
}

export function TableCard(props: TableCardProps): ReactNode {
  const { table, solution, shown, text, mistake, own, ownTables } = props;
  const { edit, toggleCrash, choose, onGoOn } = props;
  const [isEditing, setEditing] = useState(mistake !== null);
  const reopen = (one: OwnTable) => {
    if (one.mistake !== null) setEditing(true);
    choose(one.table, one.number);
  };
  // While the text has a mistake, the figure is not the reader's table, and a mark would replace their text.
  const onCrash = mistake === null ? toggleCrash : () => setEditing(true);
  return (
    <section className="table-card" aria-label="The table" data-stale={mistake !== null}>
      <TableFigure {...{ solution, shown, onCrash }} />
      {table.ignored.length > 0 && <p className="ignored">{ignoredText(table.ignored)}</p>}
      {isEditing && (
        <div className="editor">
          <textarea
            aria-label="The logs: one row for each node, with the term of each entry"
            aria-invalid={mistake !== null}
            rows={Math.max(4, table.names.length)}
            wrap="off"
            spellCheck={false}
            autoCapitalize="off"
            // biome-ignore lint/a11y/noAutofocus: the editor appears only when the reader asks for it.
            autoFocus
            value={text}
            onChange={({ target }) => edit(target.value)}
          />
          <p role="status">
            {mistake
              ? `Not a table yet: ${mistake}.`
              : 'Type or paste one row for each node, with the term of each entry. A - is an empty log.'}
          </p>
        </div>
      )}
      <div className="lab-buttons">
        <button type="button" aria-expanded={isEditing} onClick={() => setEditing(!isEditing)}>
          {isEditing ? 'Close the editor' : 'Edit the table'}
        </button>
        {Object.entries(paperTables).map(([name, figure]) => (
          <button
            key={name}
            type="button"
            aria-pressed={!own && tableText(readTable(figure)) === tableText(table)}
            onClick={() => choose(readTable(figure))}
          >
            {name}
          </button>
        ))}
        {ownTables
          .toSorted((a, b) => a.number - b.number)
          .map((one) => (
            <button
              key={one.number}
              type="button"
              title={tableText(one.table)}
              aria-pressed={one === own}
              onClick={() => reopen(one)}
            >
              {ownTables.length === 1 ? 'My table' : `My table ${one.number}`}
            </button>
          ))}
        <button
          type="button"
          hidden={!solution.candidates}
          className="go-on"
          title="Start a cluster with these logs, and control it yourself"
          onClick={onGoOn}
        >
          Go on by hand
        </button>
      </div>
    </section>
  );
}
