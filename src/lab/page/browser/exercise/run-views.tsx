/** The model solution at work on a table: in a run that an answer offers, or in steps that the reader chooses. */

import { type ReactNode, useMemo } from 'react';
import { joinNames } from '../../../../core/base/index.ts';
import {
  type Claim,
  crashSteps,
  playTableRun,
  type TableRun,
} from '../../../harness/exercise/index.ts';
import { type EntriesText, type StepRecord, stepSentences } from '../../../harness/index.ts';
import { noAttempts } from '../../attempts.ts';
import { toTableLink } from '../../table-link.ts';
import { LabPicture } from '../lab-picture.tsx';
import { PlayByHand } from '../play-by-hand.tsx';
import { StepList } from '../step-list.tsx';
import { useKept } from '../use-kept.ts';
import { usePlayhead } from '../use-playhead.ts';

/** A table shows only the terms of its entries, so their commands would mean nothing to the reader. */
const byTerm: EntriesText = (entries) => {
  const terms = [...new Set(entries.map(({ term }) => `${term}`))];
  const count = entries.length === 1 ? 'an entry' : `${entries.length} entries`;
  return `${count} of ${terms.length === 1 ? 'term' : 'terms'} ${joinNames(terms)}`;
};

function sentencesOf({ logs, term }: TableRun['start'], records: readonly StepRecord[]): string[] {
  const opening = logs.every(({ length }) => length === 0)
    ? 'The nodes start with empty logs.'
    : `The nodes have the logs of the table, and are in term ${term}. Nobody leads.`;
  return stepSentences(records, byTerm).with(0, opening);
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
  const [attempts, onAttempts] = useKept(toTableLink(start), noAttempts);
  const { steps } = attempts;
  // The crashes belong to the table. They are no steps of the reader's, who could then undo them.
  const records = useMemo(
    () => playTableRun({ start, steps: [...crashSteps(start), ...steps] }),
    [start, steps],
  );
  const sentences = useMemo(() => {
    const [opening = '', ...rest] = sentencesOf(start, records.slice(start.crashed.length));
    const crashed = start.names.filter((_, node) => start.crashed.includes(node));
    const crashes = ` ${joinNames(crashed)} ${crashed.length === 1 ? 'has' : 'have'} crashed.`;
    return [crashed.length > 0 ? opening + crashes : opening, ...rest];
  }, [start, records]);
  return (
    <PlayByHand
      {...{ records, sentences, attempts, onAttempts, onProblem }}
      entriesText={byTerm}
      shows="terms"
    />
  );
}
