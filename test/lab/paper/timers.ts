/** Ways to handle the election timer, as edits of the model solution, and a sampler of the elections that they lead to. */

import { Explorer } from '../../../src/lab/harness/search/explorer.ts';
import { powersOfStage } from '../../../src/lab/harness/search/stages.ts';
import { type AnyNodeClass, CountedNodes } from '../harness/counted-nodes.ts';
import { preVote, subclass } from './designs.ts';
import type { Edit } from './rule.ts';

const restartsAtHigherTerm = subclass(`
  observeTerm(term) {
    if (term > this.currentTerm) this.resetElectionTimer();
    super.observeTerm(term);
  }`);

const staysWithLeader = subclass(`
  onRequestVote(from, request) {
    if (!this.leaderId || this.role === 'leader') super.onRequestVote(from, request);
  }`);

const asksAgain = subclass(`
  hasAskedAgain = false;
  setElectionTimer(ms) {
    super.setElectionTimer(this.role === 'candidate' && ms > 100 ? ms / 2 : ms);
  }
  onElectionTimeout() {
    const isHalfway = this.role === 'candidate' && !this.hasAskedAgain;
    this.hasAskedAgain = isHalfway;
    if (!isHalfway) return super.onElectionTimeout();
    const { currentTerm: term, id: candidateId, lastLogIndex } = this;
    const lastLogTerm = this.termAt(lastLogIndex);
    for (const peer of this.peers)
      this.send(peer, { type: 'RequestVote', term, candidateId, lastLogIndex, lastLogTerm });
  }`);

/** The ways that the teachers' page accepts. */
export const timerDesigns: Readonly<Record<string, readonly Edit[]>> = {
  'Figure 2': [],
  'restarts at a higher term': [restartsAtHigherTerm],
  'restarts, with leader stickiness': [restartsAtHigherTerm, staysWithLeader],
  PreVote: [preVote],
  'restarts, with PreVote': [restartsAtHigherTerm, preVote],
  'asks again': [asksAgain],
};

/** Replaces the solution's timeout with an expression in JavaScript. */
export function timeoutOf(expression: string): Edit {
  return ['150 + 150 * this.random', expression];
}

/** The moments in which luck matters most. */
export const hardMoments = {
  'one of two can win': { nodes: 3, running: 2, isOneAhead: true },
  'one of three can win': { nodes: 5, running: 3, isOneAhead: true },
  'one of four can win': { nodes: 7, running: 4, isOneAhead: true },
  'all four are needed': { nodes: 7, running: 4, isOneAhead: false },
  'seven can win': { nodes: 7, running: 7, isOneAhead: false },
};

/** Runs the liveness check from a moment without a leader. Returns its result, and how often a node stood. */
export function sampleElection(
  NodeClass: AnyNodeClass,
  { nodes, running, isOneAhead }: (typeof hardMoments)[keyof typeof hardMoments],
  seed: number,
): { hasFailed: boolean; elections: number } {
  const explorer = new Explorer({ nodes, seed }, powersOfStage('election'), () => true);
  function* scenario() {
    yield* explorer.start();
    yield* explorer.elect('n1', explorer.peersOf('n1'));
    for (const peer of explorer.peersOf('n1')) yield* explorer.replicate('n1', peer);
    if (isOneAhead) yield* explorer.write('n1', 'x');
    yield* explorer.take({ type: 'restart', node: 'n1' });
    for (const { id } of explorer.running.slice(running))
      yield* explorer.take({ type: 'kill', node: id });
    yield* explorer.calm({ dropsMessages: true });
  }
  new CountedNodes(NodeClass).run(scenario());
  const turns = explorer.run.records.at(-1)?.turns ?? [];
  const elections = turns.filter(({ input }) => input.body.type === 'ElectionTimeout').length;
  return { hasFailed: explorer.found !== null, elections };
}
