/** Finds out from a run when its nodes stood for election, and which timeouts they chose. */

import type { RequestVoteBody } from './protocol.ts';
import type { LabTurn } from './state.ts';

export interface Candidacy {
  readonly node: string;
  /** The number of the turn in which the node became a candidate. */
  readonly number: number;
  /** How long the node was going to wait for the result. */
  timeoutMs: number;
}

function voteRequestsOf({ sent }: LabTurn): RequestVoteBody[] {
  return sent.map(({ body }) => body).filter((body) => body.type === 'RequestVote');
}

/** Whether the node moves to a new term or gives a vote, neither of which a PreVote makes it do. */
function commitsItself({ before, after }: LabTurn): boolean {
  const votes = after.votedFor !== null && after.votedFor !== before.votedFor;
  return votes || after.currentTerm > before.currentTerm;
}

/** Whether `request` belongs to the election that began in the turn `start`. */
function continues(start: LabTurn, request: RequestVoteBody, { after }: LabTurn): boolean {
  if (start.after.currentTerm !== after.currentTerm) return false;
  // A node with PreVote does not stand at a timeout.
  if (start.input.body.type === 'ElectionTimeout' && request.term === after.currentTerm)
    return true;
  return voteRequestsOf(start).some((first) => JSON.stringify(first) === JSON.stringify(request));
}

/**
 * Returns the turns whose RequestVote is a PreVote. Its fields do not tell, because any message may have fields of the
 * node's own. A PreVote is one that changes neither its sender's term nor anybody's vote, and repeats no real request.
 */
export function preVotesIn(turns: readonly LabTurn[]): Set<LabTurn> {
  const starts = new Map<string, LabTurn>();
  const senders = new Map<object, LabTurn>();
  const preVotes = new Set<LabTurn>();
  const votedOn = new Set<LabTurn | undefined>();
  let standsOnReply = false;
  for (const turn of turns) {
    const { src, dest, body } = turn.input;
    if (turn.after.votedFor === src && commitsItself(turn)) votedOn.add(senders.get(body));
    const requests = voteRequestsOf(turn);
    if (!requests[0]) continue;
    const start = starts.get(dest);
    if (commitsItself(turn)) {
      starts.set(dest, turn);
      standsOnReply ||= body.type === 'RequestVoteReply';
    } else if (!start || !continues(start, requests[0], turn)) {
      preVotes.add(turn);
      for (const request of requests) senders.set(request, turn);
    }
  }
  // If the nodes plainly have PreVote, a vote that is given for one is the voter's mistake.
  return standsOnReply ? preVotes : new Set([...preVotes].filter((turn) => !votedOn.has(turn)));
}

/** A node has no clock, so it may set a short timer, and stand only when that has fired several times. */
export function isTick({ input, sent }: LabTurn): boolean {
  return input.body.type === 'ElectionTimeout' && sent.length === 0;
}

/** A candidate may also use its timer to ask again for the votes that it lacks. */
export function asksAgain(turn: LabTurn, preVotes: ReadonlySet<LabTurn>): boolean {
  const { input, before, after } = turn;
  const isStanding = before.role === 'candidate' && after.currentTerm === before.currentTerm;
  if (input.body.type !== 'ElectionTimeout' || !isStanding) return false;
  return voteRequestsOf(turn).length > 0 && !preVotes.has(turn);
}

export function beginsElection({ before, after }: LabTurn): boolean {
  return after.role === 'candidate' && after.currentTerm > before.currentTerm;
}

export function candidaciesIn(
  turns: readonly LabTurn[],
  preVotes: ReadonlySet<LabTurn> = preVotesIn(turns),
): Candidacy[] {
  const all: Candidacy[] = [];
  const latest = new Map<string, Candidacy>();
  const waitsOn = (turn: LabTurn) => isTick(turn) || asksAgain(turn, preVotes);
  for (const turn of turns) {
    const { id: node, electionTimerMs } = turn.after;
    const running = latest.get(node);
    if (running && waitsOn(turn)) running.timeoutMs += electionTimerMs ?? 0;
    if (!beginsElection(turn)) continue;
    const candidacy = { node, number: turn.number, timeoutMs: electionTimerMs ?? 0 };
    all.push(candidacy);
    latest.set(node, candidacy);
  }
  // A timeout that is counted in ticks is known only when it has run out.
  return turns.some(waitsOn) ? all.filter((each) => latest.get(each.node) !== each) : all;
}

/** Returns the shortest and the longest timeout, in whole milliseconds. */
export function timeoutRangeOf(candidacies: readonly Candidacy[]): [number, number] {
  const timeouts = candidacies.map(({ timeoutMs }) => Math.round(timeoutMs));
  return [Math.min(...timeouts), Math.max(...timeouts)];
}

/** Returns the timeout that the node had in all its elections, or null if it varied. */
export function fixedTimeoutOf(candidacies: readonly Candidacy[], id: string): number | null {
  const [shortest, longest] = timeoutRangeOf(candidacies.filter(({ node }) => node === id));
  return shortest === longest ? shortest : null;
}
