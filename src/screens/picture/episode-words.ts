/** The sentences of episodes. They are shorter than an event's own text, which is the fallback. */

import { joinNames } from '../../core/base/index.js';
import { type ClusterEvent, describeLink } from '../../core/control/index.js';
import { isFaultOrLoss } from './event-marks.js';
import { groupsApart } from './partition.js';
import type { PastCluster } from './past-cluster.js';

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

export function sentence(rank: keyof typeof importances, rest: string, emphasis = ''): Sentence {
  const text = `${emphasis}${rest}`.replace(/\.?$/, '.');
  return { text, emphasis, isAlert: rank === 'alert', importance: importances[rank] };
}

export function namesOf(ids: readonly (string | null)[]): string {
  const names = [...new Set(ids)].map(String).sort();
  return names.length > namesMax ? `${names.length} nodes` : joinNames(names);
}

/** The parts of "You killed n1, the leader" and of "n1 was killed, the leader". */
type Action = readonly [verb: string, object: string, rest?: string];

/** Describes the events of one action. `role` describes its first node, if that was the leader. */
export function causeSentence(
  events: readonly [ClusterEvent, ...ClusterEvent[]],
  past: PastCluster,
  role: string,
  isOwn: boolean,
): Sentence {
  const action = actionOf(events, past);
  if (!action) return effectSentence(events);
  const [verb, object, rest] = action;
  const hasRole = role !== '' && rest === undefined && events.length === 1;
  if (isOwn)
    return sentence('cause', hasRole ? `, ${role}` : (rest ?? ''), `You ${verb} ${object}`);
  const was = /s$| and /.test(object) ? 'were' : 'was';
  const subject = object.replace(/^[at]/, (letter) => letter.toUpperCase());
  return sentence(
    'cause',
    hasRole ? ` while it was ${role}` : (rest ?? ''),
    `${subject} ${was} ${verb}`,
  );
}

function actionOf(
  events: readonly [ClusterEvent, ...ClusterEvent[]],
  past: PastCluster,
): Action | null {
  const [{ event, node, target, fault, file, reason, text }] = events;
  const isAll = events.length > 2 && events.length === past.members.length;
  const names = isAll ? `all ${events.length} nodes` : namesOf(events.map((one) => one.node));
  // In the lab, the event also says what the node had not persisted.
  const [, loss] = events.length === 1 ? text.split(' was killed, and') : [];
  if (['killed', 'stopped', 'paused'].includes(event) && node) {
    return loss ? [event, names, `; it${loss}`] : [event, names];
  }
  if (['restarted', 'resumed', 'removed'].includes(event)) return [event, names, ''];
  if (event === 'started')
    return past.term > 0 ? ['added', names] : ['started', names.replace('all ', '')];
  if (event === 'linkChanged') return linkAction(events, past);
  if (event === 'transferStarted') return ['asked', names, ` to hand its leadership to ${target}`];
  if (event === 'timersAligned')
    return ['aligned', 'the election timers', ', to split the next vote'];
  if (event === 'recordingStarted') return ['started', 'a recording', `: ${file}`];
  if (event === 'recordingStopped') return ['saved', 'the recording', `: ${file}`];
  if (reason?.type === 'timerForced') return ['forced', names, ' to time out'];
  if (event !== 'diskChanged') return null;
  const disks = events.length > 1 ? `${events.length} disks` : `${node}'s disk`;
  if (fault === 'lying') return ['made', disks, ' unsafe: a kill loses its new writes'];
  const verbs = { ok: 'repaired', slow: 'slowed', full: 'filled', failing: 'damaged' };
  return [verbs[fault ?? 'ok'], disks, text.replace(/^[^:]*/, '')];
}

function linkAction(events: readonly [ClusterEvent, ...ClusterEvent[]], past: PastCluster): Action {
  const [first] = events;
  const groups = events.some(({ cut }) => cut) && groupsApart(past.members, past.cuts);
  if (groups) {
    const [few = [], many = [], third] = groups.toSorted((a, b) => a.length - b.length);
    if (third)
      return ['split', 'the network', `: ${groups.map((ids) => ids.join(' ')).join(' | ')}`];
    return ['cut', namesOf(few), ` off from ${namesOf(many).replace(/^\d/, 'the other $&')}`];
  }
  const verb = events.every(({ cut }) => cut)
    ? 'cut'
    : events.some(isFaultOrLoss)
      ? 'changed'
      : 'healed';
  if (events.length > 1) return [verb, `${events.length} links`];
  const link = `the link ${first.oneWay ? `from ${first.from} to ` : `${first.from}-`}${first.to}`;
  const fault = describeLink(first).replace(/^.*? (?=drops|adds)/, ': it ');
  return [verb, link, verb === 'changed' ? fault : ''];
}

/** Describes events of one type, such as the same step on several nodes. */
export function effectSentence(events: readonly [ClusterEvent, ...ClusterEvent[]]): Sentence {
  const { event, node, term, reason, leader, from, to, index, text } = events.at(-1) ?? events[0];
  const names = namesOf(events.map((one) => one.node));
  const [brief = text] = text.split(': ');
  if (reason?.type === 'majority') {
    const votes =
      reason.granted.length > 1 ? `the votes of ${namesOf(reason.granted)}` : 'its own vote';
    return sentence('result', ` term ${term} with ${votes}`, `${node} won`);
  }
  if (reason?.type === 'noMajority')
    return sentence('step', `${node} stepped down, because it heard no majority`);
  if (event === 'steppedDown') return sentence('detail', brief);
  if (event === 'becameCandidate') {
    const why =
      reason?.type === 'electionTimeout' && reason.timeoutMs > 0 ? 'heard no leader, and ' : '';
    return sentence('step', `${node} ${why}became a candidate in term ${term}`);
  }
  if (event === 'electionFailed')
    return sentence('result', `${names} split the vote of term ${term}`);
  if (event === 'becameFollower') {
    return sentence(
      'result',
      `${names} follow${names === node ? 's' : ''} ${leader} in term ${term}`,
    );
  }
  if (reason?.type === 'leaderAlive')
    return sentence('result', `${names} refused to vote: the leader was alive`);
  if (event === 'snapshotTaken')
    return sentence(
      'detail',
      `${names} took a snapshot${events.length > 1 ? '' : ` at index ${index}`}`,
    );
  if (event === 'snapshotInstalled')
    return sentence('step', `${names} installed a snapshot from the leader`);
  if (event === 'clientAnswered')
    return sentence(
      'alert',
      events.length > 1 ? `${names} answered UNCERTAIN to several writes` : brief,
    );
  if (reason?.type === 'conflict') {
    const range = from === to ? `entry ${from}` : `entries ${from} to ${to}`;
    const isSame = events.every((one) => one.from === from && one.to === to);
    return sentence(
      'alert',
      `${names} dropped ${isSame ? range : 'entries'}: the leader's log wins`,
    );
  }
  if (event === 'followerLostEntries')
    return sentence('alert', `${brief}, whose disk lost entries`);
  const isAlert =
    ['crashed', 'warned', 'truncated'].includes(event) || /discards|unreachable/.test(text);
  const plain = event === 'observed' ? text.replace(/ \([^(]*\)$/, '') : text;
  return sentence(isAlert ? 'alert' : 'result', plain.replace(/^cluster/, 'The cluster'));
}

export function recoverySentence(afterMs: number | null): Sentence {
  if (afterMs === null) return sentence('outcome', 'Writes succeed again');
  const time = afterMs < 1000 ? `${afterMs} ms` : `${(afterMs / 1000).toFixed(1)} s`;
  return sentence('outcome', `Writes succeed again, after ${time}`);
}
