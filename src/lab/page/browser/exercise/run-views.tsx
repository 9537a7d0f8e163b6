/** The model solution at work on a table: in a run that an answer offers, or in steps that the reader chooses. */

import { type ReactNode, useMemo, useState } from 'react';
import { joinNames } from '../../../../core/base/index.ts';
import {
  type Claim,
  crashSteps,
  playTableRun,
  type TableRun,
} from '../../../harness/exercise/index.ts';
import {
  type EntriesText,
  type LabStep,
  type StepRecord,
  stepSentences,
} from '../../../harness/index.ts';
import { LabPicture } from '../lab-picture.tsx';
import { PlayByHand } from '../play-by-hand.tsx';
import { StepList } from '../step-list.tsx';
import { usePlayhead } from '../use-playhead.ts';

/** A table shows only the terms of its entries, so their commands would mean nothing to the reader. */
const byTerm: EntriesText = (entries) => {
  const terms = [...new Set(entries.map(({ term }) => `${term}`))];
  const count = entries.length === 1 ? 'an entry' : `${entries.length} entries`;
  return `${count} of ${terms.length === 1 ? 'term' : 'terms'} ${joinNames(terms)}`;
};

function sentencesOf({ logs, term }: TableRun['start'], records: readonly StepRecord[]): string[] {
  const sentences = stepSentences(records, byTerm);
  if (logs.every(({ length }) => length === 0)) return sentences;
  return sentences.with(
    0,
    `The nodes have the logs of the table, and are in term ${term}. Nobody leads.`,
  );
}

export function RunView({ claim, run }: { claim: Claim; run: TableRun }): ReactNode {
  const records = useMemo(() => playTableRun(run), [run]);
  const sentences = useMemo(() => sentencesOf(run.start, records), [run, records]);
  const playhead = usePlayhead(run.steps.length, { at: 0, isPlaying: true });
  return (
    <>
      <p className="lab-card run-title">{claim.text.replace(/:$/, '.')}</p>
      <LabPicture records={records} at={playhead.at} shows="terms" />
      <StepList sentences={sentences} playhead={playhead} notesOf={() => null} />
    </>
  );
}

export function HandView(props: {
  start: TableRun['start'];
  onProblem: (text: string) => void;
}): ReactNode {
  const { start, onProblem } = props;
  const [steps, onSteps] = useState<readonly LabStep[]>(() => crashSteps(start));
  const records = useMemo(() => playTableRun({ start, steps }), [start, steps]);
  const sentences = useMemo(() => sentencesOf(start, records), [start, records]);
  return (
    <PlayByHand
      {...{ records, sentences, steps, onSteps, onProblem }}
      entriesText={byTerm}
      shows="terms"
    />
  );
}
