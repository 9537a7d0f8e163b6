/** The page that replays a `lab check` failure step by step, and explains the broken guarantee and likely cause. */

import { type ReactNode, useMemo } from 'react';
import { ThemeButton } from '../../../screens/web/page/index.ts';
import {
  cutSentences,
  guarantees,
  handlerSentence,
  stepSentences,
  unshrunkSentences,
} from '../../harness/index.ts';
import type { FailurePlayback } from '../playback.ts';
import { HarmBanner } from './harm-banner.tsx';
import { LabPicture } from './lab-picture.tsx';
import { StepList } from './step-list.tsx';
import { usePlayhead } from './use-playhead.ts';

export function FailurePage({ title, failure, context, stderr }: FailurePlayback): ReactNode {
  const { records, harm, cause } = failure;
  const sentences = useMemo(() => stepSentences(records), [records]);
  const playhead = usePlayhead(records.length - 1, { at: 0, isPlaying: false });
  const caveats = [...cutSentences(failure, context.isStarter), ...unshrunkSentences(context)];
  const notesOf = (step: number) => (
    <>
      {stderr[step]?.[0] !== undefined && <pre title="stderr">{stderr[step].join('\n')}</pre>}
      {cause?.step === step && (
        <p className="lab-note">
          <b>Likely cause.</b> {cause.text} <b>The rule (section {cause.section}):</b> {cause.rule}{' '}
          {handlerSentence(cause)}
        </p>
      )}
      {cause?.step === step && cause.stderr.some((line) => !stderr[step]?.includes(line)) && (
        <pre title="stderr">{cause.stderr.join('\n')}</pre>
      )}
      {harm.step === step && (
        <p className="lab-note harm">
          <b>Broken in this step: {guarantees[harm.guarantee].name}</b>
        </p>
      )}
    </>
  );
  return (
    <main className="lab" data-mode="failure">
      <header>
        <h1>{title}</h1>
        <ThemeButton />
      </header>
      <HarmBanner harm={harm} caveat={caveats.join(' ')}>
        <div className="lab-buttons">
          {cause && (
            <button type="button" onClick={() => playhead.goTo(cause.step)}>
              Likely cause: step {cause.step}
            </button>
          )}
          <button type="button" onClick={() => playhead.goTo(harm.step)}>
            The harm: step {harm.step}
          </button>
        </div>
      </HarmBanner>
      <LabPicture records={records} at={playhead.at} />
      <StepList sentences={sentences} playhead={playhead} notesOf={notesOf} />
    </main>
  );
}
