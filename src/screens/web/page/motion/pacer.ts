/**
 * Lets the picture follow the cluster at a pace that the eye can follow. A write takes a millisecond, so the picture
 * lags behind, and plays what has happened as transitions, in its real order. When there is too much, it follows one
 * write or election, and skips the rest. Faults are shown immediately. The pacer alone decides which
 * moment the page shows.
 *
 * Slowing the cluster down instead would change what clients see.
 */

import { type ClusterView, isSupported, type NodeView } from '../../../../core/control/index.ts';
import { noWrites } from '../../../picture/index.ts';
import { arrive } from './arrival.ts';
import { answerToShow, reply, requestToFollow, send } from './client.ts';
import { departure } from './departure.ts';
import { changesOf, leadersAmong, withLogOf } from './earlier-state.ts';
import { campaign, votes } from './election.ts';
import { type Moment, MomentTrail } from './moment.ts';
import {
  acknowledge,
  announceCommit,
  append,
  beforeEntry,
  deliver,
  entryToFollow,
} from './replication.ts';
import { requestsOf, type ShownRequest } from './requests.ts';
import { eventsThroughFault } from './told-events.ts';
import { type Drawn, type Progress, type Transition, wait } from './transition.ts';

export interface PacedView extends Moment {
  /** How far the moment is behind the cluster. */
  readonly lagMs: number;
  /** The movement in progress. Null while the picture shows the cluster as it is. */
  readonly transition: Transition | null;
  /** When to ask again, even if the cluster has not changed. */
  readonly endMs: number;
}

/** After this many transitions without a new write, the picture gives up following, and shows the cluster as it is. */
const transitionsInRowMax = 16;

/** A picture that is this many entries behind plays its transitions in this share of their usual time. */
const haste = { entriesMin: 2, share: 0.6 } as const;

/** What the page knows of the present besides the view. */
export type Readings = Omit<Moment, 'view'>;
const noReadings: Readings = { dateMs: 0, writes: noWrites };

export class Pacer {
  readonly #trail: MomentTrail;
  #moment: Moment;
  #progress: Progress;
  #transition: Transition | null = null;
  #endMs = 0;
  #countInRow = 0;
  /** The followed request as it was last reported. Under load, its reply is soon replaced by later ones. */
  #followed: ShownRequest | undefined;
  /** The cluster's view at the previous call. */
  #latest: ClusterView;

  constructor(view: ClusterView, readings = noReadings) {
    this.#progress = { view };
    this.#latest = view;
    this.#moment = { ...readings, view };
    this.#trail = new MomentTrail(this.#moment);
  }

  /** Skips what is left to show, so that the effect of the user's next action does not have to wait for it. */
  readonly catchUp = (): void => this.#begin(null, 0);

  /** Returns what to show at `nowMs`, given the cluster's latest view. */
  at(actual: ClusterView, nowMs: number, drawn: Drawn, readings = noReadings): PacedView {
    const [before, current] = [this.#latest, this.#transition];
    this.#latest = withLastLogs(actual, before);
    const followed = this.#progress.request?.name;
    this.#followed = [...requestsOf(actual), this.#followed].find((one) => one?.name === followed);
    const isFaultChanged = faultsOf(before) !== faultsOf(this.#latest);
    if (isFaultChanged) this.#trail.skip();
    this.#trail.add({ ...readings, view: this.#latest });
    const left = actual.speed === 0 ? departure(before, actual) : null;
    // Whoever stops time wants to see exactly where the cluster is.
    if (actual.speed === 0 && before.speed > 0) this.#begin(null, nowMs);
    else if (isFaultChanged && actual.speed > 0 && !isRepair(before, actual))
      this.#begin(null, nowMs);
    else if (isFaultChanged && left) this.#begin(left, nowMs);
    else if (isFaultChanged) {
      // What is left to show happened before this change, and would seem to have happened after it.
      this.#progress = { view: withIncarnationsOf(before, this.#latest) };
      this.#proceed(nowMs, drawn);
    } else if (!current || nowMs >= this.#endMs) this.#continue(nowMs, drawn);
    const [transition, moment] = [this.#transition, this.#moment];
    const view = transition ? withPresentOf(moment.view, transition, actual) : moment.view;
    const lagMs = Math.max(0, readings.dateMs - moment.dateMs);
    // A lost write is too important to wait for the picture.
    const { writes } = readings.writes.lost > moment.writes.lost ? readings : moment;
    return { ...moment, view, writes, lagMs, transition, endMs: this.#endMs };
  }

  #continue(nowMs: number, drawn: Drawn): void {
    const { next, request } = this.#transition ?? {};
    if (next) this.#begin(request ? caughtUp(next, this.#latest) : next, nowMs);
    else this.#proceed(nowMs, drawn);
  }

  #proceed(nowMs: number, drawn: Drawn): void {
    const next = this.#latest.speed === 0 ? nextStep : nextWhileRunning;
    const mayGoOn = this.#countInRow < transitionsInRowMax;
    const { request } = this.#progress;
    const progress = { ...this.#progress, request: request && (this.#followed ?? request) };
    this.#begin(mayGoOn ? next(progress, this.#latest, drawn) : null, nowMs);
  }

  #begin(planned: Transition | null, nowMs: number): void {
    const transition = planned && hurried(planned, this.#latest);
    this.#moment = transition ? this.#trail.reach(transition.during) : this.#trail.skip();
    const { voteOrder = 0 } = this.#progress;
    this.#transition = transition;
    this.#progress = { voteOrder, ...(transition?.after ?? { view: this.#latest }) };
    this.#endMs = nowMs + (transition?.durationMs ?? 0);
    this.#countInRow = !transition || transition.entry ? 0 : this.#countInRow + 1;
  }
}

/** Returns the leader whose commits are piling up behind the picture, if there is one. */
function busyLeader(view: ClusterView, actual: ClusterView) {
  return leadersAmong(actual.speed > 0 ? changesOf(view, actual) : []).find(
    ({ shown, actual }) => actual.commitIndex - shown.lastLogIndex >= haste.entriesMin,
  );
}

/** The logs and the count of writes stand still while one write is followed, so under load that must not take long. */
function hurried(transition: Transition, actual: ClusterView): Transition {
  if (!busyLeader(transition.during, actual)) return transition;
  return { ...transition, durationMs: transition.durationMs * haste.share };
}

/** Uses the rest after a reply to bring in the writes that have piled up. The latest is left to be followed next. */
function caughtUp(rest: Transition, actual: ClusterView): Transition {
  const leader = busyLeader(rest.during, actual);
  if (!leader) return rest;
  const view = beforeEntry(rest.during, actual, leader, leader.actual.commitIndex);
  return { ...rest, during: view, after: { ...rest.after, view } };
}

/** Returns the next transition while time is stopped, when the cluster itself says which messages are on their way. */
function nextStep(progress: Progress, actual: ClusterView, drawn: Drawn): Transition | null {
  const { view } = progress;
  const request = drawn.client ? requestToFollow(view, actual) : undefined;
  if (request) return send({ ...progress, isOnlyEntry: true }, actual, request);
  const grown = leadersAmong(changesOf(view, actual)).find(
    ({ shown, actual }) =>
      actual.lastLogIndex > shown.lastLogIndex && actual.lastLogTerm === actual.term,
  );
  const answer = drawn.client ? answerToShow(progress, actual) : undefined;
  return (
    (grown && drawn.logs ? append(progress, grown.id, grown.actual.lastLogIndex) : null) ??
    (drawn.messages || drawn.logs ? arrive(progress, actual) : null) ??
    (answer ? replyAfter(progress, actual, answer) : null)
  );
}

/** Shows a reply, with everything else as it is now. */
function replyAfter(
  { view }: Progress,
  actual: ClusterView,
  answer: Parameters<typeof reply>[2],
): Transition {
  const nodes = actual.nodes.map((node, at) => ({
    ...node,
    requests: view.nodes[at]?.requests ?? null,
  }));
  const during = { ...actual, nodes };
  return reply(during, { view: during }, answer);
}

/** What is furthest along comes first, so that one write is finished before the next begins. */
function nextWhileRunning(
  progress: Progress,
  actual: ClusterView,
  drawn: Drawn,
): Transition | null {
  if (progress.view.held.length > 0) return arrive(progress, actual);
  // Only of a correct Raft do the states tell which messages were sent.
  if (!isSupported(actual, 'guarantees') || !isSupported(actual, 'messages')) return null;
  return (
    campaign(progress, actual) ??
    votes(progress, actual) ??
    deliver(progress, actual) ??
    acknowledge(progress, actual) ??
    (progress.entry === undefined ? null : nextEntry(progress, actual, false)) ??
    finishWrite(progress, actual, drawn) ??
    (drawn.client ? nextRequest(progress, actual) : null) ??
    nextEntry(progress, actual, drawn.client)
  );
}

function finishWrite(progress: Progress, actual: ClusterView, drawn: Drawn): Transition | null {
  const announced = announceCommit(progress, actual);
  const answer = drawn.client ? answerToShow(progress, actual) : undefined;
  // A deposed leader usually gives up on its writes only after its successor's first commit.
  const isNoOpDue = leadersAmong(changesOf(progress.view, actual)).some(
    ({ shown }) => shown.lastLogTerm < shown.term,
  );
  if (!answer || (answer.state === 'uncertain' && isNoOpDue)) return announced;
  const during = { ...actual, nodes: progress.view.nodes };
  const replied = reply(during, announced?.after ?? { ...progress, view: during }, answer);
  return { ...replied, messages: announced?.messages ?? [] };
}

function nextRequest(progress: Progress, actual: ClusterView): Transition | null {
  const { view } = progress;
  const request = requestToFollow(view, actual);
  if (!request) return null;
  const leader = leadersAmong(changesOf(view, actual)).find(({ id }) => id === request.node);
  const isLogged = request.isWrite && request.state !== 'refused' && request.state !== 'forwarded';
  const index = leader && isLogged && entryToFollow(leader, request.state === 'done');
  // A new leader's no-op is committed before any client's write.
  if (index && index === leader.actual.termStartIndex) return null;
  if (index) {
    const isOnlyEntry = leader.actual.lastLogIndex === leader.shown.lastLogIndex + 1;
    return send(
      { view: beforeEntry(view, actual, leader, index), entry: index, isOnlyEntry },
      actual,
      request,
    );
  }
  // The entry of a write that has ended is drawn already, so its request would come too late.
  if (isLogged && request.state !== 'waiting') return null;
  const before = { ...actual, nodes: view.nodes, notes: view.notes };
  return send({ view: before, entry: isLogged || undefined }, actual, request);
}

function nextEntry(progress: Progress, actual: ClusterView, mayWait: boolean): Transition | null {
  const { view, entry, request, hasWaited } = progress;
  for (const leader of leadersAmong(changesOf(view, actual))) {
    if (typeof entry === 'number' && leader.id === request?.node)
      return append(progress, leader.id, entry);
    const index = entryToFollow(leader, false);
    if (index === null) continue;
    // A real node reports its requests a little later than its log.
    if (mayWait && !hasWaited && index !== leader.actual.termStartIndex) return wait(progress);
    return append(
      { ...progress, view: beforeEntry(view, actual, leader, index) },
      leader.id,
      index,
    );
  }
  return null;
}

function incarnationOf({ id, state, startedAtMs }: NodeView): string {
  return `${id} ${state} ${startedAtMs}`;
}

/** Returns a text that changes when a node joins, dies, pauses or comes back, and when a link or disk changes. */
function faultsOf({ nodes, links, faults }: ClusterView): string {
  return JSON.stringify([
    nodes.map((node) => [incarnationOf(node), node.report === null]),
    links,
    faults.disks,
  ]);
}

/** True if nothing new is broken. What follows from a repair may be in the same view, and is worth showing. */
function isRepair(before: ClusterView, after: ClusterView): boolean {
  const isDown = ({ state }: NodeView) => state !== 'running' && state !== 'starting';
  const wasDown = ({ id }: NodeView) => before.nodes.some((one) => one.id === id && isDown(one));
  const hasNoNewCut = after.links.every((link) =>
    before.links.some((one) => JSON.stringify(one) === JSON.stringify(link)),
  );
  return hasNoNewCut && after.nodes.filter(isDown).every(wasDown);
}

/** Brings in the nodes that have joined, died or come back. One that is back keeps its old log, to catch up in view. */
function withIncarnationsOf(shown: ClusterView, actual: ClusterView): ClusterView {
  const nodes = actual.nodes.map((node) => {
    const before = shown.nodes.find(({ id }) => id === node.id);
    if (!before?.report || !node.report) return node;
    if (incarnationOf(before) === incarnationOf(node)) return before;
    const isBack =
      node.state === 'running' && node.report.lastLogIndex >= before.report.lastLogIndex;
    if (!isBack || !isSupported(actual, 'guarantees')) return node;
    const commitIndex = Math.min(node.report.commitIndex, before.report.commitIndex);
    return { ...node, report: withLogOf(node.report, before.report, commitIndex) };
  });
  return { ...shown, nodes, events: eventsThroughFault(shown, actual) };
}

/** A node that restarts has no report for a moment. Its log stays in the picture meanwhile. */
function withLastLogs(actual: ClusterView, shown: ClusterView): ClusterView {
  if (actual.nodes.every(({ report }) => report)) return actual;
  const nodes = actual.nodes.map((node) => {
    const before = shown.nodes.find(({ id }) => id === node.id);
    const isAwaited = node.state === 'starting' || node.state === 'running';
    return isAwaited ? { ...node, report: node.report ?? before?.report ?? null } : node;
  });
  return { ...actual, nodes };
}

/** Faults never lag, and neither do running timers, which would otherwise seem to run out. */
function withPresentOf(
  during: ClusterView,
  { holdsTimers }: Transition,
  actual: ClusterView,
): ClusterView {
  const { links, faults, speed } = actual;
  const nodes = during.nodes.map((node, at) => {
    const electionTimer = actual.nodes[at]?.report?.electionTimer ?? null;
    return node.report && node.report.role !== 'leader' && speed > 0 && !holdsTimers
      ? { ...node, report: { ...node.report, electionTimer } }
      : node;
  });
  return { ...during, links, faults, speed, nodes };
}
