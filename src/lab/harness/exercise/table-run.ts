/** Turns terms and elections into the lab's steps, and plays them on the model solution. */

import type { LabDisk, LabTask } from '../cluster/protocol.ts';
import type { DeliverStep, LabStep } from '../cluster/steps.ts';
import type { StepRecord } from '../judge/harm.ts';
import { JudgedRun } from '../judge/judged-run.ts';
import { PaperRaft } from '../paper/paper-raft.ts';
import { nodesOfClass } from '../paper/plumbing.ts';
import { type PlayedTerm, receiversIn } from './leader-terms.ts';
import { commonLength, electorsOf, type Log, type LogTable, logOf } from './logs.ts';

export interface TableRun {
  /** What the nodes have on their disks when they start. */
  readonly start: LogTable & { readonly term: number };
  readonly steps: readonly LabStep[];
}

/** Returns a record for the start of the nodes, and one for each step. */
export function playTableRun(run: TableRun): readonly StepRecord[] {
  return nodesOfClass(PaperRaft)(judged(run)).records;
}

function* judged({ start, steps }: TableRun): LabTask<JudgedRun> {
  const { names, logs, term } = start;
  const disks = new Map(names.map((name, node) => [name, diskWith(logOf(logs, node), term)]));
  const run = new JudgedRun(disks, 1);
  yield* run.start();
  for (const step of steps) yield* run.take(step);
  return run;
}

/** A table has no commands, so each entry gets a made-up one. */
function diskWith(terms: Log, currentTerm: number): LabDisk {
  const log = terms.map((term, at) => ({
    term,
    command: { client: `c${term}.${at}`, op: 'set', key: 'x', value: `${term}` } as const,
  }));
  return { currentTerm, votedFor: null, log };
}

/** Every node that is marked as crashed is killed first. */
export function crashSteps({ names, crashed }: LogTable): LabStep[] {
  return crashed.map((node) => ({ type: 'kill', node: names[node] ?? '' }));
}

/** The candidate asks all running nodes. Those that refuse are asked first, while the outcome is still open. */
export function electionRun(
  start: TableRun['start'],
  candidate: string,
  voters: readonly string[],
): TableRun {
  const running = start.names.filter((_, node) => !start.crashed.includes(node));
  const asked = [...running.filter((name) => !voters.includes(name)), ...voters];
  const requests = asked
    .filter((name) => name !== candidate)
    .map((name) => delivery(candidate, name, 'RequestVote'));
  return {
    start,
    steps: [...crashSteps(start), { type: 'timeout', node: candidate }, ...requests],
  };
}

/** Each leader but the last crashes at the end of its term, because a leader does not campaign. */
export function runOfTerms(start: TableRun['start'], terms: readonly PlayedTerm[]): TableRun {
  const { names } = start;
  const currentTerms = names.map(() => start.term);
  const steps = terms.flatMap((one, at): LabStep[] => {
    const node = names[one.leader] ?? '';
    // A node that has missed terms times out once for each.
    const length = one.term - (currentTerms[one.leader] ?? 0);
    const timeouts = Array.from({ length }, () => ({ type: 'timeout', node }) as const);
    for (const told of [one.leader, ...electorsOf(one.before, one.leader), ...receiversIn(one)])
      currentTerms[told] = one.term;
    const crash = at < terms.length - 1 ? [{ type: 'restart', node } as const] : [];
    return [...timeouts, ...stepsOfTerm(names, one), ...crash];
  });
  return { start, steps };
}

function stepsOfTerm(names: readonly string[], one: PlayedTerm): LabStep[] {
  const { term, writes, before, after } = one;
  const leader = names[one.leader] ?? '';
  const elected = logOf(before, one.leader);
  const votes = electorsOf(before, one.leader).map((node) =>
    delivery(leader, names[node] ?? '', 'RequestVote'),
  );
  const write = { type: 'set', node: leader, key: 'x', value: `${term}`, count: writes } as const;
  const copies = receiversIn(one).flatMap((node) => {
    const append = delivery(leader, names[node] ?? '', 'AppendEntries');
    const common = commonLength(elected, logOf(before, node));
    // The leader begins at the end of the log that it was elected with, and steps back once for each refusal.
    const refused = Array<LabStep>(elected.length - common).fill(append);
    return [...refused, { ...append, entriesMax: logOf(after, node).length - common }];
  });
  return [...votes, ...(writes > 0 ? [write] : []), ...copies];
}

function delivery(from: string, to: string, message: DeliverStep['message']): DeliverStep {
  return { type: 'deliver', from, to, message, position: -1, withReply: true };
}
