/**
 * A slide is the picture of a lesson step, which the terminal UI and the page draw. The step's direction chooses what
 * is shown and highlighted. Every node, cell and number comes from the cluster's view.
 */

import {
  type ClusterView,
  diskFaultsOf,
  isCutFrom,
  isIsolated,
  leaderOf,
  type MessageNote,
  type NodeId,
  type NodeView,
  type RequestNote,
} from '../../../core/control/index.ts';
import type { IndexRange } from '../log-columns.ts';
import { dropsIn, reportedTerm } from '../log-facts.ts';
import { isInRange } from '../log-grid.ts';
import {
  type Comparison,
  consistencyCheckOf,
  type Vote,
  voteCheckOf,
  votesFor,
} from './comparisons.ts';
import {
  type Direction,
  type Layer,
  momentOf,
  type Pointer,
  type StepStart,
  showsLayer,
} from './direction.ts';
import { type LeaseLine, leaseLineOf } from './leases.ts';
import { isShared, type Majority, majorityOf } from './majorities.ts';
import { lessonKindOf, messagesInFlight } from './message-kinds.ts';
import {
  configurationOf,
  indexesOf,
  type ShownConfiguration,
  type ShownIndex,
  snapshotOf,
  storedOf,
} from './node-details.ts';
import { type AppliedState, noPast, type Past, type Stored } from './past.ts';

/** A slide shows the latest entries of longer logs. */
const columnsMax = 12;

const commitNotes = {
  hidden: 'commits are not shown here',
  withAnswer: 'the answer will show commits',
} as const;

export type Emphasis = 'pointed' | 'plain' | 'dimmed';

export interface Slide extends Pick<Direction, 'subject' | 'start'> {
  /** What the step supposes. Empty if all that it shows has happened. */
  readonly supposition: string;
  readonly majorities: readonly Majority[];
  readonly leases: LeaseLine | null;
  readonly shows: (layer: Layer) => boolean;
  /** True if the entries show whether their node knows them to be committed. They then need a legend. */
  readonly showsCommitment: boolean;
  /** Stands in for that legend. May be empty. */
  readonly commitNote: string;
  /** Whether a client's request still waits, or was answered during this step. */
  readonly isCurrent: (request: RequestNote) => boolean;
  readonly indexes: readonly number[];
  readonly rows: readonly SlideRow[];
  readonly comparisons: readonly Comparison[];
  /** The messages in flight to draw. A still slide has only those that it points at. */
  readonly messages: readonly MessageNote[];
  readonly isClientPointed: boolean;
  readonly labels: readonly Label[];
}

interface Label {
  readonly text: string;
  /** Null unless the label is about a single node, its log or the messages that it has sent. */
  readonly node: NodeId | null;
  /** The entries that the label is about, if any. */
  readonly entries: IndexRange | null;
}

export interface SlideRow {
  readonly node: NodeView;
  /** True for a node that has left the cluster during this step. Its row shows its last log. */
  readonly isRemoved: boolean;
  /** As for the slide, but false for a removed node, whose last report may be older than its last commit. */
  readonly showsCommitment: boolean;
  readonly emphasis: Emphasis;
  /** One cell for each of the slide's indexes. */
  readonly cells: readonly SlideCell[];
  /** The entries that the node has lost since the step began. */
  readonly deleted: readonly Entry[];
  /** The faults of the node's disk and links, in a few words. May be empty. */
  readonly faults: string;
  readonly votes: readonly Vote[];
  /** The indexes that the lesson has revealed, such as the leader's nextIndex for this node. */
  readonly progress: readonly ShownIndex[];
  /** True if the time left on the node's timer is shown. Heartbeats would only make that number jump about. */
  readonly countsDown: boolean;
  /** True if the node is in each of the slide's majorities. */
  readonly isShared: boolean;
  readonly configuration: ShownConfiguration | null;
  readonly stored: Stored | null;
  readonly snapshot: AppliedState | null;
}

interface Entry {
  readonly index: number;
  readonly term: number;
}

export interface SlideCell {
  readonly index: number;
  /** Null if the log has no such entry. */
  readonly term: number | null;
  /** True for the last of the entries that a snapshot has replaced. */
  readonly endsSnapshot: boolean;
  /** True if this node knows that the entry is committed. */
  readonly isCommitted: boolean;
  readonly emphasis: Emphasis;
}

export function slideOf(view: ClusterView, direction: Direction): Slide {
  const { start, supposition = '', past = noPast } = direction;
  const shows = (layer: Layer) => showsLayer(direction, layer);
  const subject = shows('disks') ? 'logs' : direction.subject;
  // False while the step plays, and after the student has changed the cluster.
  const isStill = direction.moment === momentOf(view);
  // Comparisons, majorities and the client follow the cluster as it changes. The other pointers are about one moment.
  const pointers = direction.pointers.filter(
    ({ type }) => isStill || /check|vote|majority|client/.test(type),
  );
  const last = Math.max(1, ...view.nodes.map(({ report }) => report?.lastLogIndex ?? 0));
  const indexes = indexesUpTo(last);
  const nodes = subject === 'logs' ? withRemovedNodes(view, start, past) : view.nodes;
  const found = pointers.map((pointer) => find(view, pointer));
  const majorities = pointers.flatMap((pointer) => majorityOf(view, pointer) ?? []);
  const pointed = { pointers, found, majorities, indexes };
  const moving = shows('messages') ? messagesInFlight(view) : [];
  return {
    ...{ subject, start, shows, indexes, supposition, majorities },
    showsCommitment: !direction.hidesCommitment,
    commitNote: direction.commitNote ? commitNotes[direction.commitNote] : '',
    rows: nodes.map((node) => rowOf(view, node, direction, pointed)),
    leases: shows('leases') ? leaseLineOf(past.leases, view) : null,
    isCurrent: ({ state, order }) => state === 'waiting' || order > start.requestOrder,
    comparisons: found.flatMap((one) => one.comparisons),
    messages: isStill ? found.flatMap(({ messages }) => messages) : moving,
    isClientPointed: pointers.some(({ type }) => type === 'client'),
    labels: isStill ? found.flatMap(({ label }) => label ?? []) : [],
  };
}

/** A step that removes a node is about that node, so its row stays in place until the next step. */
function withRemovedNodes(view: ClusterView, start: StepStart, past: Past): NodeView[] {
  const nodes = [...view.nodes];
  for (const [at, id] of Object.keys(start.reports).entries()) {
    const last = past.nodes[id];
    if (last && !nodes.some((node) => node.id === id))
      nodes.splice(at, 0, { ...last, state: 'dead', store: null });
  }
  return nodes;
}

interface Pointed extends Pick<Slide, 'majorities' | 'indexes'> {
  readonly pointers: readonly Pointer[];
  readonly found: readonly ReturnType<typeof find>[];
}

function rowOf(
  view: ClusterView,
  node: NodeView,
  direction: Direction,
  pointed: Pointed,
): SlideRow {
  const { pointers, found, majorities, indexes } = pointed;
  const { start, past = noPast } = direction;
  const { id, state, report } = node;
  const shows = (layer: Layer) => showsLayer(direction, layer);
  const isPointedAs = (type: Pointer['type'], one: NodeId) =>
    pointers.some((pointer) => pointer.type === type && pointer.nodes.includes(one));
  const isAllPointed = view.nodes.every((one) => isPointedAs('nodes', one.id));
  const isSingledOut = (isPointedAs('nodes', id) && !isAllPointed) || isShared(majorities, id);
  const involved = [...found, ...majorities].flatMap(({ nodes }) => nodes);
  const isRemoved = !view.nodes.includes(node);
  const isDimmed = involved.length > 0 && !involved.includes(id) && !isRemoved;
  const isCampaigning = shows('votes') && state === 'running' && report?.role === 'candidate';
  const isCompared = found.some(({ comparisons }) => comparisons.length > 0);
  const cells = found.flatMap(({ cells }) => cells);
  const cellAt = (index: number): SlideCell => ({
    index,
    term: reportedTerm(report, index),
    endsSnapshot: index + 1 === report?.firstLogIndex,
    isCommitted: index <= (report?.commitIndex ?? 0),
    emphasis: emphasisOf(
      cells.some((cell) => cell.id === id && cell.index === index),
      isDimmed || (cells.length > 0 && !isSingledOut),
    ),
  });
  return {
    node,
    isRemoved,
    showsCommitment: !direction.hidesCommitment && !isRemoved,
    emphasis: emphasisOf(isSingledOut, isDimmed),
    cells: indexes.map(cellAt),
    deleted: deletedFrom(view, node, start),
    faults: faultsOf(view, node),
    votes: isCampaigning || isPointedAs('vote', id) ? votesFor(view, node) : [],
    progress:
      isDimmed && isCompared ? [] : indexesOf(view, node, start).filter(({ name }) => shows(name)),
    countsDown: shows('timers') && state === 'running' && !hearsLeader(view, node),
    isShared: isShared(majorities, id),
    configuration: shows('configuration') ? configurationOf(view, node) : null,
    stored: shows('disks') ? storedOf(view, node, past) : null,
    snapshot: snapshotOf(node, past),
  };
}

function hearsLeader(view: ClusterView, { id, report }: NodeView): boolean {
  const leader = leaderOf(view)?.id;
  return leader !== undefined && leader === report?.leader && !isCutFrom(view, leader, id);
}

function emphasisOf(isPointed: boolean, isDimmed: boolean): Emphasis {
  if (isPointed) return 'pointed';
  return isDimmed ? 'dimmed' : 'plain';
}

function indexesUpTo(last: number): number[] {
  const length = Math.min(last, columnsMax);
  return Array.from({ length }, (_, at) => last - length + 1 + at);
}

/** Finds what a pointer points at. If there is no such thing, its label is left out too. */
function find(view: ClusterView, pointer: Pointer) {
  const named = view.nodes.filter(({ id }) => pointer.nodes.includes(id));
  const comparisons = named.flatMap((node) => {
    if (pointer.type === 'check') return consistencyCheckOf(view, node) ?? [];
    const voters = pointer.type === 'vote' ? view.nodes.filter((one) => one !== node) : [];
    return voters.flatMap((voter) => voteCheckOf(view, node, voter) ?? []);
  });
  const messages = messagesInFlight(view).filter(
    (one) =>
      pointer.type === 'messages' &&
      lessonKindOf(one) === pointer.kind &&
      pointer.nodes.includes(one[pointer.end]),
  );
  const cells = [
    ...named.flatMap((node) => pointedIn(node, pointer).map((index) => ({ id: node.id, index }))),
    ...comparisons.map(({ from, sent }) => ({ id: from, index: sent.index })),
    ...comparisons.map(({ to, index }) => ({ id: to, index })),
  ];
  const nodes = [
    ...(pointer.type === 'nodes' ? named : cells).map(({ id }) => id),
    ...messages.flatMap(({ from, to }) => [from, to]),
  ];
  const isFound = nodes.length > 0 || pointer.type === 'client';
  const entries = pointer.type === 'entries' ? pointer : null;
  const owners = pointer.type === 'messages' ? messages.map(({ from }) => from) : nodes;
  const node = new Set(owners).size === 1 ? (owners[0] ?? null) : null;
  const label = isFound && pointer.label !== '' ? { text: pointer.label, node, entries } : null;
  return { nodes, cells, messages, comparisons, label };
}

function pointedIn({ report }: NodeView, pointer: Pointer): number[] {
  const own = indexesUpTo(report?.lastLogIndex ?? 0);
  if (pointer.type === 'last entry') return own.slice(-1);
  return own.filter((index) => pointer.type === 'entries' && isInRange(index, pointer));
}

function deletedFrom(view: ClusterView, { id, report }: NodeView, start: StepStart): Entry[] {
  if (!report) return [];
  // A comparison with the earlier log also finds what a disk has lost, of which there is no event.
  const before = start.reports[id] ?? null;
  const earlier = indexesUpTo(before?.lastLogIndex ?? 0).flatMap((index) => {
    const term = reportedTerm(before, index);
    return term === null ? [] : { index, term };
  });
  // Only events show the entries that were both appended and deleted during the step.
  const drops = dropsIn(
    view.events.filter(({ node, order }) => node === id && order > start.eventOrder),
  );
  const passing = view.dropped.flatMap(({ index, entries }) =>
    entries
      .filter(({ term, heldBy }) => heldBy.includes(id) && term !== reportedTerm(before, index))
      .filter(({ term }) => drops.some((one) => isInRange(index, one) && one.terms.includes(term)))
      .map(({ term }) => ({ index, term })),
  );
  return [...earlier, ...passing]
    .filter(
      ({ index, term }) => index >= report.firstLogIndex && reportedTerm(report, index) !== term,
    )
    .sort((a, b) => a.index - b.index)
    .slice(0, columnsMax);
}

function faultsOf(view: ClusterView, { id, state }: NodeView): string {
  const cutFrom = (node: NodeId) =>
    view.links.filter(({ cut, from }) => cut && from === node).map(({ to }) => to);
  // Of the two sides of a partition, only the smaller one is marked.
  const peers = cutFrom(id).filter(
    (peer) => !cutFrom(peer).includes(id) || cutFrom(peer).length <= cutFrom(id).length,
  );
  const cut = isIsolated(view, id)
    ? `✂ ${id} is cut off`
    : `✂ cannot reach ${peers.sort().join(' ')}`;
  const isPoor = view.links.some((link) => link.from === id && !link.cut);
  return [
    ...diskFaultsOf(view, id).map((type) => `${type} disk`),
    ...(isPoor ? ['poor link'] : []),
    ...(peers.length > 0 && state !== 'dead' ? [cut] : []),
  ].join(', ');
}

/** Returns a request's command, after its serial number if the slide is about sessions. */
export function numberedCommand({ command, serial }: RequestNote, { shows }: Slide): string {
  return serial !== undefined && shows('sessions') ? `#${serial} ${command}` : command;
}
