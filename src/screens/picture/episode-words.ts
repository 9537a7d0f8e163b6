/** The sentences of episodes. They are shorter than an event's own text, which is the fallback. */

import { joinNames } from '../../core/base/index.ts';
import {
  type ClusterEvent,
  describeFault,
  isEndOfCluster,
  type Observation,
} from '../../core/control/index.ts';
import { isFaultOrLoss } from './event-marks.ts';
import { groupsApart } from './partition.ts';
import type { PastCluster } from './past-cluster.ts';

export type Events = readonly [ClusterEvent, ...ClusterEvent[]];

export interface Sentence {
  readonly text: string;
  /** A prefix of `text` to draw bold, or ''. */
  readonly emphasis: string;
  readonly isAlert: boolean;
  /** Where rows are short, the lowest is dropped first. */
  readonly importance: number;
}

export const importances = { detail: 1, step: 2, result: 3, alert: 4, outcome: 5, cause: 6 };

/** Longer lists of nodes are counted, so that a sentence fits a narrow terminal. */
const namesMax = 5;
const diskVerbs: Record<string, string> = { ok: 'repaired', slow: 'slowed', full: 'filled' };

export function sentence(rank: keyof typeof importances, rest: string, emphasis = ''): Sentence {
  const text = `${emphasis}${rest}`.replace(/\.?$/, '.');
  return { text, emphasis, isAlert: rank === 'alert', importance: importances[rank] };
}

function namesOf(ids: readonly (string | null)[]): string {
  const names = [...new Set(ids)].map(String).sort();
  return names.length > namesMax ? `${names.length} nodes` : joinNames(names);
}

/** The parts of both "You cut n1 off" and "n1 was cut off". */
type Action = readonly [verb: string, object: string, rest?: string | undefined];

/** Describes the events of one action. `role` describes its first node, if that was the leader. */
export function causeSentence(
  events: Events,
  past: PastCluster,
  role: string,
  isOwn: boolean,
): Sentence {
  const action = actionOf(events, past);
  if (!action) return effectSentence(events);
  const [verb, object, detail] = action;
  const apposition = isOwn ? `, ${role}` : ` while it was ${role}`;
  const rest = detail ?? (role && events.length === 1 ? apposition : '');
  const was = /s$| and /.test(object) ? 'were' : 'was';
  const subject = object.replace(/^[at]/, (letter) => letter.toUpperCase());
  return sentence('cause', rest, isOwn ? `You ${verb} ${object}` : `${subject} ${was} ${verb}`);
}

function actionOf(events: Events, past: PastCluster): Action | undefined {
  const [{ event, node, target, fault = 'ok', file, reason, text, unpersisted }] = events;
  if (reason?.type === 'diskHung' || reason?.type === 'addFailed') return undefined;
  if (event === 'linkChanged') return linkAction(events, past);
  if (isEndOfCluster(events[0])) return ['stopped', 'the cluster'];
  const isAll = events.length > 2 && events.length === past.members.length;
  const names = isAll ? `all ${events.length} nodes` : namesOf(events.map((one) => one.node));
  if (reason?.type === 'timerForced') return ['forced', names, ' to time out'];
  const disks = events.length > 1 ? `${events.length} disks` : `${node}'s disk`;
  const harm = fault === 'lying' ? ': a kill loses its new writes' : text.replace(/^[^:]*/, '');
  const actions: Partial<Record<ClusterEvent['event'], Action>> = {
    started: past.term > 0 ? ['added', names] : [event, names.replace('all ', '')],
    killed: [event, names, unpersisted && `; ${node} had not persisted ${joinNames(unpersisted)}`],
    stopped: [event, names],
    paused: [event, names],
    removed: [event, names],
    restarted: [event, names, ''],
    resumed: [event, names, ''],
    configurationChanged: ['promoted', names, ' to a voter'],
    transferStarted: ['asked', names, ` to hand its leadership to ${target}`],
    diskChanged: [diskVerbs[fault] ?? 'damaged', disks, harm],
    timersAligned: ['aligned', 'the election timers', ', to split the next vote'],
    recordingStarted: ['started', 'a recording', `: ${file}`],
    recordingStopped: ['saved', 'the recording', `: ${file}`],
  };
  return actions[event];
}

function linkAction(events: Events, past: PastCluster): Action {
  const [first] = events;
  const isCut = events.some(({ cut }) => cut);
  const groups = isCut && groupsApart(past.members, past.cuts);
  if (groups) {
    const [few = [], many = [], third] = groups.toSorted((a, b) => a.length - b.length);
    if (third)
      return ['split', 'the network', `: ${groups.map((ids) => ids.join(' ')).join(' | ')}`];
    return ['cut', namesOf(few), ` off from ${namesOf(many).replace(/^\d/, 'the other $&')}`];
  }
  const fallback = events.some(isFaultOrLoss) ? 'changed' : 'healed';
  const verb = events.every(({ cut }) => cut) ? 'cut' : fallback;
  if (events.length > 1) return [verb, `${events.length} links`];
  const link = `the link ${first.oneWay ? `from ${first.from} to ` : `${first.from}-`}${first.to}`;
  return [verb, link, verb === 'changed' ? `: it ${describeFault(first)}` : ''];
}

/** Describes events of one type, such as the same step on several nodes. */
export function effectSentence(events: Events): Sentence {
  const [{ event, node, term, reason, leader, text }] = events;
  if (reason?.type === 'majority') {
    const votes =
      reason.granted.length > 1 ? `the votes of ${namesOf(reason.granted)}` : 'its own vote';
    return sentence('result', ` term ${term} with ${votes}`, `${node} won`);
  }
  const names = namesOf(events.map((one) => one.node));
  const [brief = text] = text.split(': ');
  const isOne = events.length === 1;
  const kind = observedKind(events[0]);
  const hasWaited = reason?.type === 'electionTimeout' && reason.timeoutMs > 0;
  const why = hasWaited ? 'heard no leader, and ' : '';
  const byReasonOrType: Record<string, Parameters<typeof sentence>> = {
    noMajority: ['step', `${node} stepped down, because it heard no majority`],
    conflict: ['alert', `${isOne ? brief : `${names} dropped entries`}: the leader's log wins`],
    leaderAlive: ['result', `${node} refused its PreVote, because the leader was alive`],
    steppedDown:
      reason?.type === 'diskHung'
        ? ['step', `${node} stepped down, because its disk hangs`]
        : ['detail', brief],
    becameCandidate: ['step', `${node} ${why}became a candidate in term ${term}`],
    electionFailed: ['step', `${names} split the vote of term ${term}`],
    becameFollower: [
      'result',
      `${names} follow${names === node ? 's' : ''} ${leader} in term ${term}`,
    ],
    snapshotTaken: ['detail', isOne ? brief : `${names} took snapshots`],
    snapshotInstalled: ['step', `${names} installed a snapshot from the leader`],
    clientAnswered: ['alert', isOne ? brief : `${names} answered UNCERTAIN to several writes`],
    followerLostEntries: ['alert', `${brief}, whose disk lost entries`],
    observed: [observedRank(kind), text.replace(` (${kind})`, '')],
  };
  const rank = ['crashed', 'warned', 'truncated'].includes(event) ? 'alert' : 'result';
  return sentence(...(byReasonOrType[reason?.type ?? ''] ?? byReasonOrType[event] ?? [rank, text]));
}

export function observedKind({ reason }: ClusterEvent): Observation['kind'] {
  return reason?.type === 'observation' ? reason.kind : undefined;
}

function observedRank(kind: Observation['kind']): keyof typeof importances {
  if (kind === 'Flushing old data' || kind === 'unreachable') return 'alert';
  return kind === '+promoted-slave' || kind === 'leader' ? 'outcome' : 'step';
}

export function recoverySentence(afterMs: number | null): Sentence {
  if (afterMs === null) return sentence('outcome', 'Writes succeed again');
  const time = afterMs < 1000 ? `${afterMs} ms` : `${(afterMs / 1000).toFixed(1)} s`;
  return sentence('outcome', `Writes succeed again, after ${time}`);
}
