/**
 * A draft is the list of steps of a failing test while it is being minimized. A step that delivers a message remembers
 * the step that sent it, so it still finds that message after other steps have been removed.
 */

import { messageNamed, nameOfMessage } from '../cluster/network.ts';
import type { LabTask } from '../cluster/protocol.ts';
import type { WaitingMessage } from '../cluster/state.ts';
import type { LabStep, LabTrace } from '../cluster/steps.ts';
import type { StepRecord } from '../judge/harm.ts';
import { JudgedRun } from '../judge/judged-run.ts';
import type { HarmTest } from './explorer.ts';

export interface DraftStep {
  readonly step: LabStep;
  readonly id?: number;
  /** For a step that delivers or drops a message: the `id` of the step that sent that message. */
  readonly sentBy?: number | undefined;
}

export interface Draft extends Omit<LabTrace, 'steps'> {
  readonly steps: readonly DraftStep[];
}

/** Maps a message's number to the `id` of the step that sent it. */
type Senders = Map<number, number | undefined>;

function noteSent(senders: Senders, { after }: StepRecord, id: number | undefined): void {
  for (const { number } of after.messages) if (!senders.has(number)) senders.set(number, id);
}

export function draftOfTrace(trace: LabTrace): Draft {
  return { ...trace, steps: trace.steps.map((step) => ({ step })) };
}

/**
 * Converts a finished test run to a list of steps that can be minimized. A step's `id` is its index in `records`. Steps
 * that the run skipped are dropped, except among the first `keptSteps`.
 */
export function draftOfRun({ trace, records }: JudgedRun, keptSteps: number): Draft {
  const senders: Senders = new Map();
  const steps = records.flatMap((record, id) => {
    noteSent(senders, record, id);
    const { step, isSkipped, message } = record;
    if (step && id <= keptSteps) return { step, id };
    if (!step || isSkipped) return [];
    return { step, id, sentBy: message ? senders.get(message.number) : undefined };
  });
  return { ...trace, steps };
}

function resolved(
  { step, sentBy }: DraftStep,
  messages: readonly WaitingMessage[],
  senders: Senders,
): LabStep {
  if (sentBy === undefined || (step.type !== 'deliver' && step.type !== 'drop')) return step;
  const same = messages.filter(({ number }) => senders.get(number) === sentBy);
  const newest = { ...step, position: -1 };
  const message =
    messageNamed(same, newest) ?? messageNamed(messages, step) ?? messageNamed(messages, newest);
  return message ? { ...step, ...nameOfMessage(messages, message) } : step;
}

/** Runs a test's steps on fresh nodes, and stops at the first broken Raft guarantee that matches `isWanted`. */
export function* runDraft({ nodes, seed, steps }: Draft, isWanted: HarmTest): LabTask<JudgedRun> {
  const run = new JudgedRun(nodes, seed);
  const senders: Senders = new Map();
  noteSent(senders, yield* run.start(), 0);
  for (const drafted of steps) {
    if (run.isBroken || run.harms.some(isWanted)) break;
    noteSent(senders, yield* run.take(resolved(drafted, run.moment.messages, senders)), drafted.id);
  }
  return run;
}
