/** The page for a table of logs. It shows the table and its questions, or one of the runs that the answers offer. */

import { type ReactNode, useMemo, useState } from 'react';
import { distinctTermColours } from '../../../../screens/picture/index.ts';
import { CopyLink, Problem, TermColours, ThemeButton } from '../../../../screens/web/page/index.ts';
import {
  type Answer,
  answersOf,
  type Claim,
  type LogTable,
  type ReadTable,
  solveTable,
} from '../../../harness/exercise/index.ts';
import { toTableLink } from '../../table-link.ts';
import { AnswerList } from './answer-list.tsx';
import { HandView, RunView } from './run-views.tsx';
import { TableCard } from './table-card.tsx';
import { type TableState, useTable } from './use-table.ts';

export function ExercisePage({ firstTable }: { readonly firstTable: ReadTable }): ReactNode {
  const [problem, setProblem] = useState<string | null>(null);
  const state = useTable(firstTable, setProblem);
  const colours = useMemo(() => coloursOf(state.table), [state.table]);
  return (
    <TermColours value={colours}>
      {problem && <Problem text={problem} onClose={() => setProblem(null)} />}
      <Exercise {...state} onProblem={setProblem} />
    </TermColours>
  );
}

/** The runs go on for a few terms after the table's last. */
const laterTerms = [1, 2, 3, 4];

function coloursOf({ logs }: LogTable) {
  const terms = [...new Set(logs.flat())].sort((a, b) => a - b);
  return distinctTermColours([...terms, ...laterTerms.map((later) => (terms.at(-1) ?? 0) + later)]);
}

/** What the reader has asked for. It is about the table with this link, so another table hides all answers again. */
interface Asked {
  readonly link: string;
  readonly questions: readonly Answer['topic'][];
  readonly run: Claim | 'by hand' | null;
}

function Exercise(props: TableState & { readonly onProblem: (text: string) => void }): ReactNode {
  const { table, onProblem } = props;
  const link = toTableLink(table);
  const solution = useMemo(() => solveTable(table), [table]);
  const answers = useMemo(() => answersOf(solution), [solution]);
  const nothing: Asked = { link, questions: [], run: null };
  const [asked, setAsked] = useState(nothing);
  if (asked.link !== link) setAsked(nothing);
  const { questions, run } = asked;
  const show = (shown: Asked['run']) => setAsked({ ...asked, run: shown });
  return (
    <main
      className="lab exercise"
      data-mode={run === 'by hand' ? 'attempt' : run ? 'run' : 'table'}
    >
      <header>
        <h1>Raft logs</h1>
        {run && (
          <button type="button" onClick={() => show(null)}>
            Back to the questions
          </button>
        )}
        <CopyLink
          verb="exercise"
          title="A link to this table"
          fragment={async () => link}
          onProblem={onProblem}
        />
        <ThemeButton />
      </header>
      {run === 'by hand' && <HandView start={solution.start} onProblem={onProblem} />}
      {run !== 'by hand' && run?.run && <RunView claim={run} run={run.run} />}
      {!run && (
        <>
          <TableCard
            {...props}
            solution={solution}
            shown={questions}
            onGoOn={() => show('by hand')}
          />
          <AnswerList
            answers={answers}
            shown={questions}
            onShown={(shown) => setAsked({ ...asked, questions: shown })}
            onPlay={show}
          />
        </>
      )}
    </main>
  );
}
