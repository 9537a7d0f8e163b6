/** Compares the votes, verdicts and majorities of the picture with the cluster. */

import { leaderOf, type NodeView } from '../../../src/core/control/index.ts';
import {
  all,
  dataOf,
  hasStage,
  notesOf,
  numbersIn,
  type Reading,
  roleOf,
  textOf,
} from './reading.ts';
import { termAt } from './witness.ts';

export function checkVotes(reading: Reading): void {
  for (const node of reading.view.nodes) {
    checkDots(reading, node);
    checkVerdict(reading, node);
    if (hasStage(reading)) checkVoteInWords(reading, node);
  }
  if (hasStage(reading)) checkMajorities(reading);
  else for (const candidate of pointedAt(reading, 'vote')) checkRequestVote(reading, candidate);
}

/** The request names the end of the candidate's log, without the entries that it has added as leader. */
function checkRequestVote(reading: Reading, { id, report }: NodeView): void {
  if (report?.votedFor !== id) return;
  const index = (report.termStartIndex ?? report.lastLogIndex + 1) - 1;
  const shown = numbersIn(textOf(notesOf(reading, id), '.sent'));
  reading.same('RequestVote', id, shown, [index, termAt(report, index) ?? 0]);
}

function pointedAt({ view, direction }: Reading, type: 'vote' | 'check'): NodeView[] {
  const ids = direction?.pointers.flatMap((one) => (one.type === type ? one.nodes : []));
  return view.nodes.filter(({ id }) => ids?.includes(id));
}

/** Returns whether a node gave its vote to a candidate in that candidate's term, or null if it has not been asked. */
function voteOf({ view }: Reading, voter: string, { id, report }: NodeView): boolean | null {
  if (voter === id) return true;
  const events = view.events
    .filter(
      ({ node, candidate, term }) => node === voter && candidate === id && term === report?.term,
    )
    .map(({ event }) => event);
  return events.includes('votedFor') || (events.includes('voteRefused') ? false : null);
}

/** A candidate does not know of a vote while the reply is in flight, or if it was lost. */
function isReplyMissing(
  { view, witness }: Reading,
  voter: string,
  { id, report }: NodeView,
): boolean {
  return [...witness.world.messages(), ...view.notes.filter(({ isLost }) => isLost)].some(
    ({ type, from, to, term }) =>
      type === 'RequestVoteReply' && from === voter && to === id && term === report?.term,
  );
}

function markOf(isYes: boolean | null): string {
  return isYes === null ? '' : isYes ? '✓' : '✗';
}

function checkDots(reading: Reading, node: NodeView): void {
  const { shows, same } = reading;
  const { id, report } = node;
  const isCandidate = roleOf(node) === 'candidate';
  const isWanted = (shows('votes') && isCandidate) || pointedAt(reading, 'vote').includes(node);
  const voters = isWanted && report?.votedFor === id ? report.voters : [];
  const dots = all(notesOf(reading, id), '.vote-dots > *');
  same(
    'dots of the voters',
    id,
    dots.map((dot) => textOf(dot)?.replace(/^\W+/, '')),
    voters,
  );
  for (const [at, voter] of voters.entries()) {
    const mark = dots[at]?.querySelector('b');
    const vote = isReplyMissing(reading, voter, node) ? null : voteOf(reading, voter, node);
    same(
      'vote',
      `${voter} for ${id}`,
      [textOf(mark), `${dataOf(mark, 'yes')}`],
      [markOf(vote), `${vote}`],
    );
  }
  if (voters.length === 0) return;
  const granted = dots.filter((dot) => textOf(dot, 'b') === '✓').length;
  if (isCandidate) same('granted votes', id, granted, report?.votes?.granted);
  if (roleOf(node) === 'leader') same('winning votes', id, 2 * granted > voters.length, true);
}

function checkVoteInWords(reading: Reading, node: NodeView): void {
  const { shows, same } = reading;
  const { id, state, report } = node;
  const notes = notesOf(reading, id);
  const text = textOf(notes, '.node-votes');
  const isWanted = shows('dashboard') || (shows('votes') && !notes?.querySelector('[data-yes]'));
  if (!isWanted || state !== 'running' || !report) same('vote in words', id, text, null);
  else if (report.votes)
    same('count of votes', id, numbersIn(text), [report.votes.granted, report.voters.length]);
  else {
    const shown = text?.replace('itself', id).split(' ').at(-1) ?? null;
    same('vote in words', id, shown, report.leader === null ? report.votedFor : null);
  }
}

/** A verdict is a node's answer to the RequestVote or AppendEntries that a step points at. */
function checkVerdict(reading: Reading, node: NodeView): void {
  const { view, same } = reading;
  const { id, report } = node;
  const verdict = all(notesOf(reading, id), '[data-yes]').find((one) => !one.closest('.vote-dots'));
  const shown = verdict ? `${textOf(verdict)?.[0]} ${dataOf(verdict, 'yes')}` : null;
  const verdictOf = (isYes: boolean | null) =>
    isYes === null ? null : `${markOf(isYes)} ${isYes}`;
  if (!pointedAt(reading, 'check').includes(node)) {
    const candidates = pointedAt(reading, 'vote').filter((one) => one !== node);
    const votes = candidates.flatMap((one) => voteOf(reading, id, one) ?? []);
    same('answer to RequestVote', id, shown, verdictOf(votes[0] ?? null));
    return;
  }
  const leader = leaderOf(view)?.id ?? '';
  const isRequest = ({ type, from, to }: (typeof view.notes)[number]) =>
    type === 'AppendEntries' && from === leader && to === id;
  const inFlight = reading.witness.world.messages().find((one) => isRequest(one) && !one.isLost);
  const request = inFlight ?? view.notes.findLast(isRequest);
  if (!request || request.isLost) return;
  const { prevLogIndex = 0, prevLogTerm } = request.fields ?? {};
  const matches =
    prevLogIndex < (report?.firstLogIndex ?? 0) || termAt(report, prevLogIndex) === prevLogTerm;
  same('answer to AppendEntries', id, shown, verdictOf(inFlight ? null : matches));
  const sent = textOf(notesOf(reading, id), '.sent') ?? textOf(notesOf(reading, leader), '.sent');
  if (!hasStage(reading))
    same('consistency check', id, numbersIn(sent), [prevLogIndex, prevLogTerm]);
}

function checkMajorities(reading: Reading): void {
  const { body, view, direction, same } = reading;
  const actual = (direction?.pointers ?? []).flatMap((pointer) => {
    if (pointer.type !== 'majority') return [];
    if (pointer.of === 'supposition') return [pointer.nodes];
    if (pointer.of === 'holders') {
      const terms = view.nodes.map(({ report }) => termAt(report, pointer.index));
      const groups = terms.map((term) => view.nodes.filter((_, at) => term && terms[at] === term));
      const most = groups.find(({ length }) => 2 * length > terms.length);
      return most ? [most.map(({ id }) => id)] : [];
    }
    const won = view.events.findLast(
      ({ event, node }) => event === 'becameLeader' && node === pointer.nodes[0],
    );
    return won?.reason?.type === 'majority' ? [won.reason.granted] : [];
  });
  const shown = all(body, '.majority svg').map((band) =>
    band.getAttribute('aria-label')?.match(/n\d+/g)?.sort(),
  );
  same(
    'majorities',
    'the stage',
    shown,
    actual.map((ids) => ids.toSorted()),
  );
}
