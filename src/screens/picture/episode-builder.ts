/** Sorts a cluster's events into episodes: decides which are causes, and to which cause each effect belongs. */

import { type ClusterEvent, type ClusterView, isSupported } from '../../core/control/index.js';
import {
  causeSentence,
  effectSentence,
  recoverySentence,
  type Sentence,
  sentence,
} from './episode-words.js';
import { PastCluster } from './past-cluster.js';

interface DraftLine {
  readonly events: readonly [ClusterEvent, ...ClusterEvent[]];
  readonly words: Sentence;
}

export interface Draft {
  readonly cause: ClusterEvent;
  /** At most one line for each topic, so that more nodes and repeats add no lines. */
  readonly lines: Map<string, DraftLine>;
  readonly nodes: Set<unknown>;
  /** The cluster's time at the latest line. */
  clockMs: number;
}

/** Events of one type that are this close count as one action, such as `kill all`. */
const actionGapMsMax = 100;
/** After this much of the cluster's time without a new line, only a lost leader still explains an event. */
const effectGapMsMax = 3000;
/** The same for observed nodes. Sentinel can take more than ten seconds to demote an old master. */
const observationGapMsMax = 15_000;
/** A commit this soon after an election is taken for the term's first. */
const firstCommitMsMax = 100;

const causes =
  /^(started|restarted|killed|stopped|crashed|paused|resumed|removed|(link|disk)Changed|transferStarted)$/;
const asides = /^(warned|snapshotTaken|timersAligned|recording)/;
const repairs = /^(truncated|snapshotInstalled|followerLostEntries|transferFailed)$/;
/** The causes that can lead to an election although the leader reaches a majority. */
const disturbances = /^((link|disk)Changed|transferStarted|resumed|became(Pre)?Candidate)$/;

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

  constructor(view: ClusterView, isOwn: boolean) {
    this.#past = new PastCluster(view);
    this.#isOwn = isOwn;
    this.#isSure = isSupported(view, 'guarantees');
    let speed = view.events.some(({ event }) => event === 'speedChanged') ? 1 : view.speed;
    for (const [at, event] of view.events.entries()) {
      this.#clockMs += speed * msBetween(view.events[at - 1] ?? event, event);
      speed = event.speed ?? speed;
      const isForced = event.reason?.type === 'timerForced';
      if (causes.test(event.event) || asides.test(event.event) || isForced) this.#takeCause(event);
      if (event.event === 'observed') this.#takeObservation(event);
      else if (event.voters) this.#takeMembers(event);
      else this.#takeEffect(event);
    }
  }

  #takeCause(event: ClusterEvent): void {
    const past = this.#past;
    const { leader, term } = past;
    const hadLeader = past.reachesMajority(leader);
    const hadMajority = past.voters.some((id) => past.reachesMajority(id));
    past.take(event);
    const isFormerMember = event.node !== null && !past.members.includes(event.node);
    if (isFormerMember && ['stopped', 'killed'].includes(event.event)) return;
    const last = this.drafts.at(-1);
    const earlier = last?.lines.get('cause')?.events;
    const isSame = last && earlier && isSameAction(earlier, event, term === 0);
    const draft = isSame ? last : this.#open(event);
    const events = isSame ? ([...earlier, event] as const) : ([event] as const);
    const role = leader && event.node === leader ? `the leader of term ${term}` : '';
    draft.lines.set('cause', { events, words: causeSentence(events, past, role, this.#isOwn) });
    if (isAside(draft)) return;
    for (const id of [event.node, event.from, event.to, event.target]) if (id) draft.nodes.add(id);
    if (past.reachesMajority(past.leader)) this.#outage = null;
    else if (hadLeader) {
      this.#outage = { draft, since: this.#victory ? undefined : event };
      this.#deposals.set(leader, draft);
    } else if (!hadMajority || event.event === 'started' || event.reason?.type === 'timerForced') {
      this.#outage = { ...this.#outage, draft };
    }
  }

  #takeEffect(event: ClusterEvent): void {
    const { event: type, node, term, reason, candidate } = event;
    if (reason?.type === 'logUpToDate')
      this.#termStarts.set(`${candidate} ${term}`, reason.candidateLastLogIndex + 1);
    else if (type === 'becamePreCandidate') this.#campaigns.set(node, event);
    else if (type === 'becameCandidate') this.#takeCandidate(event);
    else if (type === 'electionFailed') this.#takeDefeat(event);
    else if (type === 'becameLeader') this.#takeVictory(event);
    else if (type === 'entryCommitted') this.#takeCommit(event);
    else if (repairs.test(type))
      this.#add(this.#recent(event.follower ?? node) ?? this.#open(event), event);
    else if (type === 'steppedDown' && node === this.#past.leader)
      this.#add(this.#election(event), event);
    else if (type === 'steppedDown' || type === 'clientAnswered') {
      const deposal = this.#past.reachesMajority(node) ? undefined : this.#deposals.get(node);
      this.#add(deposal ?? this.#recent(node) ?? this.#open(event), event);
    } else if (type === 'preVoteRefused') {
      const draft = this.#recent(candidate);
      if (draft?.cause.reason?.type === 'timerForced') this.#add(draft, event);
    } else if (type === 'becameFollower' && event.leader) {
      const draft = this.#recent(node);
      const isSameTerm = (draft?.lines.get(type)?.events[0].term ?? term) === term;
      if (draft && isSameTerm && !draft.lines.has('becameLeader')) this.#add(draft, event);
    }
    this.#past.take(event);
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
    if (campaign && campaign.term === event.term && campaign.order > draft.cause.order) {
      if (draft.lines.get(campaign.event)?.events[0] !== draft.cause) this.#set(draft, [campaign]);
    }
    if (draft.lines.get('electionFailed')?.events[0].term === event.term)
      draft.lines.delete('electionFailed');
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
    const { voters, learners, term } = this.#past;
    this.#past.take(event);
    if (term === 0) return;
    const voter = this.#past.voters.find((id) => !voters.includes(id));
    const id = voter ?? this.#past.learners.find((one) => !learners.includes(one));
    if (!id) return;
    const recent = this.#recent(id);
    const draft = recent?.cause.event === 'started' ? recent : this.#open(event);
    const change = voter
      ? `was promoted, and is one of ${event.voters?.length} voters`
      : 'joined as a learner, without a vote';
    this.#set(draft, [event], sentence('outcome', `${id} ${change}`));
  }

  /** Redis and remote nodes are only observed, so their events are sentences without fields. */
  #takeObservation(event: ClusterEvent): void {
    const { text, node } = event;
    if (/\+odown|\+elected-leader|knows no leader/.test(text)) return;
    const topic = text.replace(/^\w+/, '');
    const last = this.drafts.findLast((draft) => !isAside(draft));
    const [, master] = /no reply from the master (\w+)/.exec(text) ?? [];
    const isCause = node === null || /reachable|restarted|joined|left|snapshot/.test(text);
    const topics = [...(last?.lines.keys() ?? [])].join();
    // A failover that no missing reply preceded, or a second one, has another cause.
    const isNew = /promoted/.test(text)
      ? !/\+sdown/.test(topics) || /promoted/.test(topics)
      : /is the leader/.test(text) && /is the leader/.test(topics);
    const isRelated =
      master && !topics.includes(topic) ? last?.nodes.has(master) : !isCause && !isNew;
    const isRecent = last && this.#clockMs - last.clockMs <= observationGapMsMax;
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

  #recent(id: unknown): Draft | undefined {
    const draft = this.drafts.findLast(({ nodes }) => nodes.has(id));
    return draft && this.#clockMs - draft.clockMs <= effectGapMsMax ? draft : undefined;
  }

  #open(cause: ClusterEvent): Draft {
    const draft = { cause, lines: new Map(), nodes: new Set(), clockMs: this.#clockMs };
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
    events: DraftLine['events'],
    words = effectSentence(events),
    topic: string = events[0].event,
  ): void {
    draft.lines.set(topic, { events, words });
    draft.clockMs = this.#clockMs;
  }
}

function isSameAction(
  earlier: DraftLine['events'],
  event: ClusterEvent,
  isStart: boolean,
): boolean {
  const last = earlier.at(-1) ?? earlier[0];
  if (last.event !== event.event || last.fault !== event.fault) return false;
  if (['crashed', 'warned'].includes(event.event)) return last.text === event.text;
  if (event.event === 'snapshotTaken' || (event.event === 'started' && isStart)) return true;
  const subjectOf = ({ node, from, to }: ClusterEvent) => node ?? [from, to].sort().join();
  const isRepeat = earlier.some((one) => subjectOf(one) === subjectOf(event));
  const isAlike = !event.target && !event.node === !last.node;
  return isAlike && !isRepeat && msBetween(last, event) <= actionGapMsMax;
}
