/** The page for a table of logs. It shows the table and its questions, or one of the runs that the answers offer. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { distinctTermColours } from '../../../../screens/picture/index.ts';
import { CopyLink, Problem, TermColours, ThemeButton } from '../../../../screens/web/page/index.ts';
import {
  answersOf,
  type LogTable,
  type ReadTable,
  solveTable,
} from '../../../harness/exercise/index.ts';
import { toTableLink } from '../../table-link.ts';
import { type Places, usePlace } from '../use-place.ts';
import { AnswerList } from './answer-list.tsx';
import { HandView, RunView } from './run-views.tsx';
import { TableCard } from './table-card.tsx';
import { type ExerciseView, type TableState, useTable } from './use-table.ts';

export function ExercisePage({ firstTable }: { readonly firstTable: ReadTable }): ReactNode {
  const [problem, setProblem] = useState<string | null>(null);
  const place = usePlace<ExerciseView>();
  const state = useTable(firstTable, place);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a problem is about one link.
  useEffect(() => setProblem(state.linkProblem), [state.linkProblem, place.link]);
  const colours = useMemo(() => coloursOf(state.table), [state.table]);
  return (
    <TermColours value={colours}>
      {problem && <Problem text={problem} onClose={() => setProblem(null)} />}
      <Exercise {...state} place={place} onProblem={setProblem} />
    </TermColours>
  );
}

/** The runs go on for a few terms after the table's last. */
const laterTerms = [1, 2, 3, 4];

function coloursOf({ logs }: LogTable) {
  const terms = [...new Set(logs.flat())].sort((a, b) => a - b);
  return distinctTermColours([...terms, ...laterTerms.map((later) => (terms.at(-1) ?? 0) + later)]);
}

interface ExerciseProps extends TableState {
  readonly place: Places<ExerciseView>;
  readonly onProblem: (text: string) => void;
}

const byHand = 'by hand';

function Exercise(props: ExerciseProps): ReactNode {
  const { table, place, onProblem } = props;
  const { view } = place;
  const link = toTableLink(table);
  const solution = useMemo(() => solveTable(table), [table]);
  const answers = useMemo(() => answersOf(solution), [solution]);
  const questions = view?.questions ?? [];
  const played = answers.flatMap(({ claims }) => claims).find(({ text }) => text === view?.run);
  const mode = view?.run === byHand ? 'attempt' : played?.run ? 'run' : 'table';
  const show = (run: string) => place.push({ link, view: { ...view, run } });
  return (
    <main className="lab exercise" data-mode={mode}>
      <header>
        <h1>Raft logs</h1>
        {mode !== 'table' && (
          <button type="button" onClick={place.back}>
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
      {mode === 'attempt' && <HandView key={link} start={solution.start} onProblem={onProblem} />}
      {played?.run && <RunView key={link + played.text} claim={played} run={played.run} />}
      {mode === 'table' && (
        <>
          <TableCard {...props} solution={solution} shown={questions} onGoOn={() => show(byHand)} />
          <AnswerList
            answers={answers}
            shown={questions}
            onShown={(shown) => place.replace({ link, view: { ...view, questions: shown } })}
            onPlay={({ text }) => show(text)}
          />
        </>
      )}
    </main>
  );
}
