/**
 * The lab cuts an AppendEntries short to stand in for a leader that sends small batches. No network does that, so a
 * report must say when its failure may depend on it.
 *
 * Without cuts, a new leader's no-op entry would always arrive together with the older entries. That would hide the bug
 * shown in Figure 8 of the paper, where a leader commits an entry of an older term just because a majority holds it.
 */

import type { AppendEntriesBody, LabTask } from '../cluster/protocol.ts';
import type { LabStep, LabTrace } from '../cluster/steps.ts';
import type { LabFailure, StepRecord } from '../judge/harm.ts';
import { replayTrace } from '../judge/judged-run.ts';

const adviceForAdapters =
  'To grade a library that cannot take cuts, turn them off with --whole-messages, or with the option wholeMessages.';

interface Cut {
  readonly sent: AppendEntriesBody;
  readonly arrived: AppendEntriesBody;
}

/** Returns both forms of the message that a step has cut short, or null if it has cut none. */
export function cutIn({ message, turns }: StepRecord): Cut | null {
  const [sent, arrived] = [message?.body, turns[0]?.input.body];
  if (sent?.type !== 'AppendEntries' || arrived?.type !== 'AppendEntries') return null;
  return arrived.entries.length < sent.entries.length ? { sent, arrived } : null;
}

export function withoutCut(step: LabStep): LabStep {
  if (step.type !== 'deliver') return step;
  const { entriesMax: _, ...whole } = step;
  return whole;
}

function withoutCuts(trace: LabTrace): LabTrace {
  return { ...trace, steps: trace.steps.map(withoutCut) };
}

/** Sets `needsCut` of a failure with a cut message, by replaying its steps with whole messages. */
export function* withNeedOfCut(failure: LabFailure): LabTask<LabFailure> {
  if (!failure.records.some(cutIn)) return failure;
  const { harms } = yield* replayTrace(withoutCuts(failure.trace));
  return { ...failure, needsCut: harms.length === 0 };
}

/** Returns the sentences that belong below the broken guarantee. There are none if no cut matters. */
export function cutSentences(
  { records, cause, needsCut }: LabFailure,
  isStarter = false,
): string[] {
  const steps = records.flatMap((record, step) => (cutIn(record) ? step : []));
  const step = steps.find((one) => one === cause?.step) ?? steps[0];
  if (step === undefined || needsCut === false) return [];
  return [
    `This run ${needsCut ? 'needs' : 'has'} a message that the lab cut short, ${steps.length > 1 ? 'as ' : ''}in step ${step}. No network does that.`,
    ...sentencesOnCut(records[step], isStarter),
  ];
}

/**
 * Says how a leader could cause the cut in this step, and nothing about another step. It also says how to turn cuts off,
 * except to a starter's student, who would only hide a bug with that.
 */
export function sentencesOnCut(record: StepRecord | undefined, isStarter: boolean): string[] {
  const cut = record && cutIn(record);
  if (!cut) return [];
  const endOf = ({ prevLogIndex, entries }: AppendEntriesBody) => prevLogIndex + entries.length;
  return [
    `The cut stands in for a leader that limits the size of its messages: ${cut.sent.leaderId} would have to send entries only up to index ${endOf(cut.arrived)}, and not up to index ${endOf(cut.sent)}.`,
    'Figure 2 allows that, so the lab tests it even if your leader never does it.',
    ...(isStarter ? [] : [adviceForAdapters]),
  ];
}
