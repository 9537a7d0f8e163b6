/** Sorts a cluster's events into episodes: decides which are causes, and to which cause each effect belongs. */

import {
  type ClusterEvent,
  type ClusterView,
  isSupported,
  nodeId,
  type Observation,
} from '../../core/control/index.ts';
import {
  causeSentence,
  type Events,
  effectSentence,
  observedKind,
  recoverySentence,
  type Sentence,
  sentence,
} from './episode-words.ts';
import { isFaultOrLoss } from './event-marks.ts';
import { PastCluster } from './past-cluster.ts';

export interface Draft {
  readonly cause: ClusterEvent;
  /** At most one line for each topic, so that more nodes and repeats add no lines. */
  readonly lines: Map<string, { readonly events: Events; readonly words: Sentence }>;
  /** The leader's term at the cause. */
  readonly term: number;
  readonly nodes: Set<unknown>;
  /** The cluster's time at the latest line. */
  clockMs: number;
}

/** Events of one type that are this close count as one action, such as `kill all`. */
const actionGapMsMax = 250;
/** After this much of the cluster's time without a new line, only a lost leader still explains an event. */
const effectGapMsMax = 3000;
/** The same for slow effects: a node loads its data, or Sentinel demotes an old master. */
const slowGapMsMax = 15_000;
/** A commit this soon after an election is taken for the term's first. */
const firstCommitMsMax = 100;

const causes =
  /^(started|restarted|killed|stopped|crashed|paused|resumed|(link|disk)Changed|transferStarted)$/;
const asides = /^(warned|snapshotTaken|timersAligned|recording)/;
const losses =
  /^(steppedDown|clientAnswered|truncated|snapshotInstalled|followerLostEntries|transferFailed)$/;
/** The causes that can lead to an election although the leader reaches a majority. */
const disturbances = /^((link|disk)Changed|transferStarted|resumed|became(Pre)?Candidate)$/;

/** True for the kill with which a failed `add` ends its new node. The removal that follows says why. */
function isRollback(events: readonly ClusterEvent[], at: number): boolean {
  const { event, node } = events[at] ?? {};
  const next = event === 'killed' && events.find((one, later) => later > at && one.node === node);
  return next ? next.reason?.type === 'addFailed' : false;
}

type Kinds = readonly Observation['kind'][];
const observedCauses: Kinds = [
  'unreachable',
  'reachable',
  'restarted',
  'joined',
  'left',
  'snapshot',
];
const observedDetails: Kinds = ['+odown', '+elected-leader', 'leaderless'];

export function msBetween(earlier: ClusterEvent, later: ClusterEvent): number {
  return Math.max(0, Date.parse(later.at) - Date.parse(earlier.at));
}

export function isAside({ cause }: Draft): boolean {
  return asides.test(cause.event);
}

export class EpisodeBuilder {
  readonly drafts: Draft[] = [];
  readonly #past: PastCluster;
  readonly #isOwn: boolean;
  readonly #isSure: boolean;
  /** The latest candidacy of each node, with the reason for which it began to campaign. */
  readonly #campaigns = new Map<unknown, ClusterEvent>();
  /** The index of the entry with which a candidate would begin its term, by `node term`. */
  readonly #termStarts = new Map<string, number>();
  /** The episode in which each node lost its majority as the leader. */
  readonly #deposals = new Map<unknown, Draft>();
  #defeats: ClusterEvent[] = [];
  /** The episode that explains the next election, and the event at which writes stopped, if known. */
  #outage: { draft: Draft; since?: ClusterEvent | undefined } | null = null;
  /** An election whose winner has not committed anything yet. */
  #victory: { draft: Draft; since: ClusterEvent | undefined; event: ClusterEvent } | null = null;
  #clockMs = 0;
  #isAligned = false;
  readonly #electionHandlers: Partial<
    Record<ClusterEvent['event'], (event: ClusterEvent) => void>
  > = {
    becamePreCandidate: (event) => this.#campaigns.set(event.node, event),
    becameCandidate: (event) => this.#takeCandidate(event),
    electionFailed: (event) => this.#takeDefeat(event),
    becameLeader: (event) => this.#takeVictory(event),
    entryCommitted: (event) => this.#takeCommit(event),
    becameFollower: (event) => this.#takeFollower(event),
    preVoteRefused: (event) => this.#takeRefusal(event),
  };

  constructor(view: ClusterView, isOwn: boolean) {
    this.#past = new PastCluster(view);
    this.#isOwn = isOwn;
    this.#isSure = isSupported(view, 'guarantees');
    let speed = view.events.some(({ event }) => event === 'speedChanged') ? 1 : view.speed;
    for (const [at, event] of view.events.entries()) {
      this.#clockMs += speed * msBetween(view.events[at - 1] ?? event, event);
      speed = event.speed ?? speed;
      if (this.#isCause(event) && !isRollback(view.events, at)) this.#takeCause(event);
      if (event.reason?.type === 'observation') this.#takeObservation(event, event.reason);
      else if (event.voters) this.#takeMembers(event);
      else this.#takeEffect(event);
    }
  }

  #isCause({ event, node, reason }: ClusterEvent): boolean {
    // Aligned timers expire when the leader is lost, without a further action.
    if (reason?.type === 'timerForced') return !(this.#isAligned && this.#outage);
    if (event === 'removed') return this.#recent(node)?.cause.event !== event;
    // Removing a node also stops it.
    if (event === 'stopped' && node) return this.#past.members.includes(node);
    return causes.test(event) || asides.test(event);
  }

  #takeCause(event: ClusterEvent): void {
    const past = this.#past;
    const { leader, term } = past;
    const hadLeader = past.reachesMajority(leader);
    const hadMajority = past.voters.some((id) => past.reachesMajority(id));
    past.take(event);
    const role = leader && event.node === leader ? `the leader of term ${term}` : '';
    const draft = this.#addCause(event, role);
    this.#isAligned ||= event.event === 'timersAligned';
    if (isAside(draft)) return;
    for (const id of [event.node, event.from, event.to, event.target]) if (id) draft.nodes.add(id);
    if (past.reachesMajority(past.leader)) this.#outage = null;
    else if (hadLeader) {
      // A partition cuts its links at once, although each has an event of its own.
      const start = event.event === 'linkChanged' ? draft.cause : event;
      // Writes had stopped before, if the leader was new or a rival was already campaigning.
      this.#outage = { draft, since: this.#victory || this.#outage ? undefined : start };
      this.#deposals.set(leader, draft);
    } else if (!hadMajority || /^(started|became)/.test(event.event)) {
      this.#outage = { ...this.#outage, draft };
    }
  }

  #addCause(event: ClusterEvent, role: string): Draft {
    const last = this.drafts.at(-1);
    const earlier = !last?.lines.has('becameLeader') && last?.lines.get('cause')?.events;
    const isSame = last && earlier && isSameAction(earlier, event, this.#past.term === 0);
    const draft = isSame ? last : this.#open(event);
    const events: Events = isSame ? [...earlier, event] : [event];
    this.#set(draft, events, causeSentence(events, this.#past, role, this.#isOwn), 'cause');
    return draft;
  }

  #takeEffect(event: ClusterEvent): void {
    const { event: type, term, reason, candidate } = event;
    if (reason?.type === 'logUpToDate') {
      this.#termStarts.set(`${candidate} ${term}`, reason.candidateLastLogIndex + 1);
    } else if (losses.test(type)) this.#takeLoss(event);
    else this.#electionHandlers[type]?.(event);
    this.#past.take(event);
  }

  #takeLoss(event: ClusterEvent): void {
    const { event: type, node, follower } = event;
    const isCutOff = !this.#past.reachesMajority(node) && /steppedDown|clientAnswered/.test(type);
    const deposal = isCutOff ? this.#deposals.get(node) : undefined;
    if (type !== 'steppedDown' || node !== this.#past.leader) {
      this.#add(deposal ?? this.#recent(follower ?? node) ?? this.#open(event), event);
    } else if (event.reason?.type === 'removed') {
      this.#takeCause({ ...event, event: 'removed' });
    } else this.#add(this.#election(event), event);
  }

  #takeRefusal(event: ClusterEvent): void {
    const draft = this.#recent(event.candidate);
    const isForced = draft?.cause === this.#campaigns.get(event.candidate);
    if (draft && isForced && !this.#outage) this.#add(draft, event);
  }

  /** Whom a node follows is worth a line only when it has just come back. */
  #takeFollower(event: ClusterEvent): void {
    const draft = event.leader && this.#recent(event.node, slowGapMsMax);
    if (!draft || isFaultOrLoss(draft.cause) || draft.lines.has('becameLeader')) return;
    if (event.term === draft.term) this.#add(draft, event);
  }

  #takeCandidate(event: ClusterEvent): void {
    const { reason } =
      (event.reason?.type === 'preVotesGranted' && this.#campaigns.get(event.node)) || event;
    // A student's node may time out although it has heard the leader.
    const campaign: ClusterEvent = {
      ...event,
      reason: (this.#isSure && reason) || { type: 'requested' },
    };
    this.#campaigns.set(event.node, campaign);
    // Without PreVote, a node that is cut off campaigns for ever.
    if (!this.#past.reachesMajority(event.node) || (event.term ?? 0) <= this.#past.term) return;
    const draft = this.#election(campaign);
    if (!draft.lines.has(event.event)) this.#add(draft, campaign);
  }

  #takeDefeat(event: ClusterEvent): void {
    const others = this.#defeats.filter(({ term }) => term === event.term);
    this.#defeats = [event, ...others];
    const isSplit = others.length > 0 && this.#past.reachesMajority(event.node);
    if (this.#outage && isSplit) this.#set(this.#outage.draft, [event, ...others]);
  }

  #takeVictory(event: ClusterEvent): void {
    const draft = this.#election(event);
    const campaign = this.#campaigns.get(event.node);
    const firstOf = (topic: string) => draft.lines.get(topic)?.events[0];
    if (firstOf('electionFailed')?.term === event.term) draft.lines.delete('electionFailed');
    // One line leads up to the victory: a split vote, or else the winner's candidacy.
    if (firstOf('becameCandidate') !== draft.cause) {
      draft.lines.delete('becameCandidate');
      const isNews = campaign && campaign.order > draft.cause.order;
      if (isNews && campaign.term === event.term && !firstOf('electionFailed'))
        this.#set(draft, [campaign]);
    }
    this.#isAligned = false;
    this.#add(draft, event);
    const since = draft.cause.event === 'transferStarted' ? draft.cause : this.#outage?.since;
    this.#victory = { draft, since, event };
    this.#outage = null;
  }

  #takeCommit(event: ClusterEvent): void {
    if (!this.#victory || this.#victory.event.term !== event.term) return;
    const { draft, since, event: victory } = this.#victory;
    this.#victory = null;
    // Commits are sampled, and old ones are evicted. Only the term's first shows when writes resumed.
    const isFirst = event.index === this.#termStarts.get(`${event.node} ${event.term}`);
    if (!this.#isSure || !(isFirst || msBetween(victory, event) <= firstCommitMsMax)) return;
    const isStart = draft === this.drafts[0] && draft.cause.event === 'started';
    const words = recoverySentence(since ? msBetween(since, event) : null);
    this.#set(draft, [event], isStart ? sentence('outcome', 'The cluster accepts writes') : words);
  }

  #takeMembers(event: ClusterEvent): void {
    const { learners, members } = this.#past;
    this.#past.take(event);
    const promoted = this.#past.voters.find((id) => learners.includes(id));
    const id = promoted ?? this.#past.learners.find((one) => !members.includes(one));
    if (!id) return;
    // Adding a node also promotes it, once it has caught up.
    const draft = this.#recent(id);
    if (draft?.cause.event === 'started') {
      const change = promoted ? 'became a voter' : 'joined as a learner, without a vote';
      this.#set(draft, [event], sentence('outcome', `${id} ${change}`));
    } else if (promoted) this.#addCause({ ...event, node: nodeId(id) }, '');
  }

  /** Redis and remote nodes are only observed, so their events show no causes and no Raft rules. */
  #takeObservation(event: ClusterEvent, { kind, master }: Observation): void {
    if (observedDetails.includes(kind)) return;
    // Several nodes of which the same is said share a line.
    const topic = event.text.replace(event.node ?? '', '');
    const last = this.drafts.findLast((draft) => !isAside(draft));
    const isCause = event.node === null || observedCauses.includes(kind);
    const earlier = [...(last?.lines.values() ?? [])].map(({ events }) => observedKind(events[0]));
    if (kind === 'follower' && earlier.includes('leader')) return;
    const isRelated =
      master && !last?.lines.has(topic)
        ? last?.nodes.has(master)
        : !isCause && !isOtherFailover(kind, earlier);
    const isRecent = last && this.#clockMs - last.clockMs <= slowGapMsMax;
    const draft = isRecent && isRelated ? last : this.#open(event);
    if (!draft.lines.has(topic)) this.#set(draft, [event], effectSentence([event]), topic);
  }

  /** Returns the episode that explains a step of an election, which is a new one if nothing does. */
  #election(event: ClusterEvent): Draft {
    const recent = this.#recent(event.node) ?? this.#recent(this.#past.leader);
    const isCause =
      recent && disturbances.test(recent.cause.event) && !recent.lines.has('becameLeader');
    this.#outage ??= { draft: isCause ? recent : this.#open(event) };
    return this.#outage.draft;
  }

  #recent(id: unknown, gapMsMax = effectGapMsMax): Draft | undefined {
    const draft = this.drafts.findLast(({ nodes }) => nodes.has(id));
    return draft && this.#clockMs - draft.clockMs <= gapMsMax ? draft : undefined;
  }

  #open(cause: ClusterEvent): Draft {
    const { term } = this.#past;
    const draft = { cause, term, lines: new Map(), nodes: new Set(), clockMs: this.#clockMs };
    this.drafts.push(draft);
    return draft;
  }

  #add(draft: Draft, event: ClusterEvent): void {
    const earlier = draft.lines.get(event.event)?.events;
    draft.nodes.add(event.node);
    this.#set(draft, earlier ? [...earlier, event] : [event]);
  }

  #set(
    draft: Draft,
    events: Events,
    words = effectSentence(events),
    topic: string = events[0].event,
  ): void {
    draft.lines.set(topic, { events, words });
    draft.clockMs = this.#clockMs;
  }
}

function isSameAction(earlier: Events, event: ClusterEvent, isStart: boolean): boolean {
  const last = earlier.at(-1) ?? earlier[0];
  if (last.event !== event.event || last.fault !== event.fault) return false;
  if (['crashed', 'warned'].includes(event.event)) return last.text === event.text;
  if (event.event === 'snapshotTaken' || (event.event === 'started' && isStart)) return true;
  const subjectOf = ({ node, from, to }: ClusterEvent) => node ?? [from, to].sort().join();
  const isRepeat = earlier.some((one) => subjectOf(one) === subjectOf(event));
  const isAlike = !event.target && !event.node === !last.node;
  return isAlike && !isRepeat && msBetween(last, event) <= actionGapMsMax;
}

/** True if an observed failover is the episode's second, or if Sentinel began it although the master replied. */
function isOtherFailover(kind: Observation['kind'], earlier: Kinds): boolean {
  if (kind === '+promoted-slave') return earlier.includes(kind) || !earlier.includes('+sdown');
  return (kind === 'leader' || kind === 'candidate') && earlier.includes('leader');
}
