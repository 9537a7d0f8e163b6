/**
 * Turns what each node recorded about a log entry into a chronological list of sentences, the steps of its history.
 * history-reasons.ts explains why the entry was committed or not.
 */

import { joinNames } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import { type ClientAnswer, type EntryTrace, leaderCommitOf, type Moment } from './entry-trace.ts';

/** What can happen to a log entry. This order breaks ties between steps of its history that have equal times. */
const stepTypes = [
  'recovered',
  'appended',
  'synced',
  'committed',
  'applied',
  'answered',
  'compacted',
  'installed',
  'lost',
  'dropped',
] as const;
type StepType = (typeof stepTypes)[number];

/** One step in the history of an entry. */
export interface HistoryStep {
  /** An ISO time. Null where it is not known. */
  readonly at: string | null;
  readonly type: StepType;
  readonly nodes: readonly NodeId[];
  readonly text: string;
}

/** One thing that one node did with a log entry. Consecutive ones with the same `type` and `text` are merged. */
interface SingleStep {
  readonly atMs: Moment;
  readonly type: StepType;
  readonly node: NodeId;
  /** The sentence without its subject, such as "applied it". The node names are prepended later. */
  readonly text: string;
}

/** A node's snapshot that includes the log entry whose history is being built. */
export interface CoveringSnapshot {
  readonly node: NodeId;
  readonly index: number;
  readonly atMs: Moment;
  /** True if the snapshot was received from the leader rather than taken locally. */
  readonly isInstalled: boolean;
}

/** The leader's log entry that overwrote a conflicting entry at the same index. */
export interface Replacement {
  readonly term: number;
  /** The command of the overwriting entry. Null if that entry is no longer in any log. */
  readonly command: string | null;
}

/** Merges the nodes' records of one log entry into a timeline. `toDate` converts a timestamp to an ISO time. */
export function stepsOf(
  traces: readonly EntryTrace[],
  snapshots: readonly CoveringSnapshot[],
  replacedBy: Replacement | null,
  toDate: (atMs: number) => string,
): HistoryStep[] {
  const commit = commitStep(traces);
  const singles = [
    ...traces.flatMap((trace) => [...stepsIn(trace, replacedBy)]),
    ...(commit ? [commit] : []),
    ...snapshots.map(snapshotStep),
  ].sort(byTime);
  const steps: (SingleStep & { readonly nodes: NodeId[] })[] = [];
  for (const step of singles) {
    const last = steps.at(-1);
    if (last && isSameMoment(last, step)) last.nodes.push(step.node);
    else steps.push({ ...step, nodes: [step.node] });
  }
  return steps.map(({ atMs, type, nodes, text }) => ({
    at: atMs === null ? null : toDate(atMs),
    type,
    nodes,
    text: `${joinNames(nodes)} ${text}`,
  }));
}

/** Nodes that did the same thing to a log entry within this time share one line of the entry's history. */
const momentMsMax = 100;

function isSameMoment(a: SingleStep, b: SingleStep): boolean {
  return a.type === b.type && a.text === b.text && (b.atMs ?? 0) - (a.atMs ?? 0) < momentMsMax;
}

/** Sorts the steps of a log entry's history chronologically. Steps without a time come first. */
function byTime(a: SingleStep, b: SingleStep): number {
  const order = stepTypes.indexOf(a.type) - stepTypes.indexOf(b.type);
  return (a.atMs ?? 0) - (b.atMs ?? 0) || order;
}

function* stepsIn(trace: EntryTrace, replacedBy: Replacement | null): Generator<SingleStep> {
  const { node, term, origin, sinceMs, syncedMs, applied, left, client, answer } = trace;
  const step = (type: StepType, atMs: Moment, text: string) => ({ type, atMs, node, text });
  const forWhom = client === null ? '' : ` for client ${client}`;
  if (origin === 'recovered')
    yield step(origin, sinceMs, 'had it on disk when the cluster started');
  if (origin === 'proposed')
    yield step('appended', sinceMs, `appended it as leader of term ${term}${forWhom}`);
  if (syncedMs !== null) yield step('synced', syncedMs, 'wrote it to disk');
  if (applied) yield step('applied', applied.atMs, 'applied it');
  if (answer) yield step('answered', answer.atMs, answerTexts[answer.what]);
  if (left?.how === 'dropped') yield step('dropped', left.atMs, droppedText(trace, replacedBy));
  if (left?.how === 'lost') yield step('lost', left.atMs, lostText(trace));
}

const uncertain = 'UNCERTAIN: the write may or may not happen';
const answerTexts: Readonly<Record<ClientAnswer, string>> = {
  simple: 'answered OK',
  error: 'answered with an error: the command changed nothing',
  integer: 'answered with a number',
  bulk: 'answered with a value',
  null: 'answered that there is no value',
  array: 'answered with a list of replies',
  map: 'answered with a list of replies',
  timedOut: `found no majority in time, and answered ${uncertain}`,
  deposed: `lost its leadership, and answered ${uncertain}`,
  nothing: 'died before it answered the client, who cannot know whether the write happened',
};

function droppedText({ committed }: EntryTrace, replacedBy: Replacement | null): string {
  if (!replacedBy) {
    return committed
      ? 'discarded it for a snapshot, which has its effect'
      : "dropped it, as the leader's log does not have it";
  }
  const { term, command } = replacedBy;
  const what = command === null ? '' : `: ${command}`;
  return `dropped it for the leader's entry of term ${term}${what}`;
}

function lostText({ syncedMs }: EntryTrace): string {
  return syncedMs === null
    ? 'lost it by dying before it was on disk'
    : 'lost it by dying, although the disk had confirmed it';
}

/** Describes a log entry's commit, preferably from the leader's record, which lists the nodes that stored it. */
function commitStep(traces: readonly EntryTrace[]): SingleStep | null {
  const first = leaderCommitOf(traces) ?? traces.find(({ committed }) => committed);
  if (!first?.committed) return null;
  const { node, committed } = first;
  const { atMs, by } = committed;
  const text =
    by.length === 0
      ? 'learned that it is committed'
      : `committed it: ${joinNames(by)} held it, ${by.length} of ${first.voters.length} voters${withText(first)}`;
  return { type: 'committed', atMs, node, text };
}

/** If an entry was committed only by way of a later term's entry (dissertation 3.6.2), returns text saying so. */
function withText({ term, committed }: Pick<EntryTrace, 'term' | 'committed'>): string {
  return committed && committed.term > term
    ? `, and also an entry of term ${committed.term} after it (3.6.2)`
    : '';
}

function snapshotStep({ node, index, atMs, isInstalled }: CoveringSnapshot): SingleStep {
  return isInstalled
    ? { type: 'installed', atMs, node, text: `got a snapshot up to ${index} in place of it` }
    : {
        type: 'compacted',
        atMs,
        node,
        text: `took a snapshot up to ${index}, which has its effect`,
      };
}
