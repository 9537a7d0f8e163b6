/** Draws the table of logs, with the marks of the answers that are shown. A click on a name crashes its node. */

import type { ReactNode } from 'react';
import { LogCell, variables } from '../../../../screens/web/page/index.ts';
import type { Answer, TableSolution } from '../../../harness/exercise/index.ts';

/** Each fate has a shape of its own, because a projector washes out colours. */
const fates = {
  safe: { state: 'committed', words: 'safe' },
  open: { state: 'plain', words: 'open' },
  doomed: { state: 'deleted', words: 'can never be committed' },
} as const;

interface TableFigureProps {
  readonly solution: TableSolution;
  readonly shown: readonly Answer['topic'][];
  readonly onCrash: (node: number) => void;
}

export function TableFigure({ solution, shown, onCrash }: TableFigureProps): ReactNode {
  const { start, candidates } = solution;
  const { names, logs, crashed } = start;
  const safety = shown.includes('safety') ? solution.safety : null;
  const indexes = Array.from(
    { length: Math.max(...logs.map(({ length }) => length), 3) },
    (_, at) => at + 1,
  );
  const fateOf = (node: number, index: number) => {
    if (!safety) return undefined;
    if (index > (safety.committableThrough[node] ?? 0)) return 'doomed';
    return index <= safety.safe.length ? 'safe' : 'open';
  };
  const nameLength = Math.max(...names.map(({ length }) => length));
  return (
    <div
      className="lab-card table-figure"
      style={variables({ rows: names.length, columns: indexes.length, name: nameLength })}
    >
      <table>
        <thead>
          <tr>
            <th scope="col">index</th>
            {indexes.map((index) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {names.map((name, node) => (
            <tr key={name} data-crashed={crashed.includes(node)}>
              <RowName
                name={name}
                isCrashed={crashed.includes(node)}
                canWin={shown.includes('election') && Boolean(candidates?.[node]?.run)}
                onCrash={candidates && (() => onCrash(node))}
              />
              {indexes.map((index) => (
                <td key={index}>
                  <Entry term={logs[node]?.[index - 1]} fate={fateOf(node, index)} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="table-key">
        {safety
          ? Object.entries(fates).map(([fate, { state, words }]) => (
              <span key={fate}>
                <LogCell term={null} state={state}>
                  {''}
                </LogCell>
                {words}
              </span>
            ))
          : candidates && 'Click a name to crash its node.'}
      </p>
    </div>
  );
}

interface RowNameProps {
  readonly name: string;
  readonly isCrashed: boolean;
  readonly canWin: boolean;
  readonly onCrash: (() => void) | null;
}

function RowName({ name, isCrashed, canWin, onCrash }: RowNameProps): ReactNode {
  return (
    <th scope="row">
      <button
        type="button"
        disabled={!onCrash}
        aria-label={`${name} has crashed`}
        aria-pressed={isCrashed}
        onClick={() => onCrash?.()}
      >
        <b>{name}</b>
      </button>
      {isCrashed && <span className="crashed">crashed</span>}
      {canWin && <span className="winner">can win</span>}
    </th>
  );
}

function Entry({
  term,
  fate,
}: {
  term: number | undefined;
  fate: keyof typeof fates | undefined;
}): ReactNode {
  if (term === undefined) return null;
  const { state, words } = fates[fate ?? 'open'];
  return (
    <>
      <LogCell term={term} state={state} />
      {fate && <span className="spoken">{words}</span>}
    </>
  );
}
