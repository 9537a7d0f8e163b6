/** Finds out from a run which election timeouts its candidates chose. */

import type { LabTurn } from './state.ts';

/** Figure 2's four arguments, and `type`. */
const requestVoteFields = 5;

export interface Candidacy {
  readonly node: string;
  /** The number of the turn in which the node became a candidate. */
  readonly number: number;
  /** How long the node was going to wait for the result. */
  timeoutMs: number;
}

/** False for a PreVote that is sent as a RequestVote with an extra field. */
export function isPlainVoteRequest(body: { readonly type: string }): boolean {
  return body.type === 'RequestVote' && Object.keys(body).length <= requestVoteFields;
}

/** A node has no clock, so it may set a short timer, and stand only when that has fired several times. */
export function isTick({ input, sent }: LabTurn): boolean {
  return input.body.type === 'ElectionTimeout' && sent.length === 0;
}

/** A candidate may also use its timer to ask again for the votes that it lacks. */
export function asksAgain({ input, before, after, sent }: LabTurn): boolean {
  const isStanding = before.role === 'candidate' && after.currentTerm === before.currentTerm;
  const asks = sent.some(({ body }) => isPlainVoteRequest(body));
  return input.body.type === 'ElectionTimeout' && isStanding && asks;
}

export function beginsElection({ before, after }: LabTurn): boolean {
  return after.role === 'candidate' && after.currentTerm > before.currentTerm;
}

export function candidaciesIn(turns: readonly LabTurn[]): Candidacy[] {
  const all: Candidacy[] = [];
  const latest = new Map<string, Candidacy>();
  const waitsOn = (turn: LabTurn) => isTick(turn) || asksAgain(turn);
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
