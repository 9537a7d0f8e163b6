/** The moves of the random search that fire timers and hold elections. */

import type { Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import type { LabNodeState } from '../cluster/state.ts';
import { labLeaderOf } from '../judge/calm-goal.ts';
import type { Explorer } from './explorer.ts';
import { deliverable, echoesMax, type Move, preferring } from './move.ts';
import { canStandIn, canWin, nodesBehind, standIn, votersFor } from './weak-spots.ts';

function challengers(explorer: Explorer): LabNodeState[] {
  const leader = labLeaderOf(explorer.moment);
  const hasLaterTerm = explorer.running.some((n) => n.currentTerm > (leader?.currentTerm ?? 0));
  return explorer.running.filter((node) => node !== leader || hasLaterTerm);
}

/** Elects a new leader by a bare majority. Favours former leaders, whose return makes the logs diverge most. */
export const changeLeader: Move = function* (explorer, prng) {
  const able = challengers(explorer).filter((node) => canWin(explorer, node));
  const led = able.filter(({ id }) => explorer.moment.calls.some(({ node }) => node === id));
  const node = preferring(prng, prng.chance(0.5) ? led : [], able);
  if (node) yield* explorer.elect(node.id, prng.shuffle(votersFor(explorer, node)));
};

/** Tries to elect a node that lacks a committed entry, which correct voters must refuse. */
export const usurp: Move = function* (explorer, prng) {
  const behind = nodesBehind(explorer);
  const longest = Math.max(0, ...behind.map(({ log }) => log.length));
  const strongest = behind.filter(({ log }) => log.length === longest);
  const node = preferring(prng, strongest, behind);
  if (node) yield* explorer.elect(node.id, prng.shuffle(explorer.peersOf(node.id)));
};

/** Makes a second node a candidate in the latest term. */
const rival: Move = function* (explorer, prng) {
  const term = Math.max(...explorer.running.map(({ currentTerm }) => currentTerm));
  const able = explorer.running.filter((other) => canStandIn(term, other));
  const node = preferring(prng, able);
  if (node) yield* standIn(explorer, term, node.id, prng.shuffle(explorer.peersOf(node.id)));
};

/** Starts an election in which too few voters are asked for the candidate to win. */
const stand: Move = function* (explorer, prng) {
  const able = explorer.running.filter(({ role }) => role !== 'leader');
  const candidates = able.filter(({ role }) => role === 'candidate');
  const node = preferring(prng, candidates, able);
  if (!node) return;
  yield* explorer.campaign(node.id);
  const voter = preferring(prng, explorer.peersOf(node.id));
  const request = voter && explorer.newest(node.id, voter, 'RequestVote');
  if (!request || prng.chance(0.2)) return;
  yield* explorer.deliver(request);
  const reply = explorer.newest(request.dest, node.id, 'RequestVoteReply');
  if (!reply || prng.chance(0.3)) return;
  // Test vote counting: deliver the vote reply either after the candidate's next election has started, or twice.
  if (prng.chance(0.5)) yield* explorer.campaign(node.id);
  else yield* explorer.deliver(reply, { keepsCopy: true });
  yield* explorer.deliver(reply);
  const others = explorer.peersOf(node.id, voter);
  yield* explorer.canvass(node.id, prng.shuffle(others).slice(0, explorer.majority - 2));
};

/**
 * Runs an election in which a voter learns the new term before the RequestVote arrives: it learns it from the
 * candidate's reply to an older request of its own.
 */
const crossRequests: Move = function* (explorer, prng) {
  const crossing = deliverable(explorer).filter(({ dest, body }) => {
    const node = explorer.node(dest);
    return !body.type.endsWith('Reply') && node.role !== 'leader' && canWin(explorer, node);
  });
  const request = preferring(prng, crossing);
  if (!request) return;
  const { src, dest } = request;
  yield* explorer.campaign(dest);
  yield* explorer.exchange(request);
  const others = explorer.peersOf(dest, src);
  yield* explorer.canvass(dest, [src, ...prng.shuffle(others)]);
};

/** Gives one node a few inputs in a row, which reaches states that it does not report, such as that of a PreVote. */
function* stir(explorer: Explorer, prng: Prng, id = prng.pick(explorer.running).id): LabTask<void> {
  for (let count = 0; count < echoesMax; count += 1) {
    const waiting = deliverable(explorer).filter(({ dest }) => dest === id);
    const message = prng.chance(0.6) && preferring(prng, waiting.slice(-2), waiting);
    yield* message ? explorer.deliver(message, { keepsCopy: true }) : isolate(explorer, prng, id);
  }
}

/** Makes two nodes candidates before either gets a vote. The second one's requests may stay in flight. */
export const contest: Move = function* (explorer, prng) {
  const able = explorer.running.filter(({ role }) => role !== 'leader');
  const [first, second] = prng.shuffle(able.map(({ id }) => id));
  if (!first || !second) return;
  yield* explorer.fireTimer(second);
  const term = explorer.node(second).currentTerm;
  const voters = prng.shuffle(explorer.peersOf(first, second));
  // A PreVote must reach each rival before that one moves to the new term.
  const polls = explorer.node(second).votedFor !== second;
  const poll =
    polls && explorer.moment.messages.findLast(({ src, dest }) => src === second && dest === first);
  if (poll) yield* explorer.exchange(poll);
  yield* explorer.campaign(first, [...voters, second]);
  if (polls) yield* explorer.canvass(second, voters, term + 1);
  if (polls && voters[0] && prng.chance(0.5)) {
    // The voter learns the new term before it is asked, from the reply to a PreVote of its own.
    const { lastSent } = explorer;
    yield* explorer.fireTimer(voters[0]);
    yield* explorer.settle([first, voters[0]], lastSent);
  }
  yield* explorer.canvass(first, voters);
  if (prng.chance(0.6)) yield* stir(explorer, prng, prng.pick([first, voters[0] ?? first]));
  if (prng.chance(0.5)) yield* explorer.canvass(second, voters.toReversed());
};

/** Lets an election go on that began some time ago. */
const resume: Move = function* (explorer, prng) {
  const node = preferring(
    prng,
    explorer.running.filter(({ role }) => role === 'candidate'),
  );
  if (node) yield* explorer.canvass(node.id, prng.shuffle(explorer.peersOf(node.id)));
};

/** Lets time pass at one node, which hears from nobody. */
function* isolate(
  explorer: Explorer,
  prng: Prng,
  id = prng.pick(explorer.running).id,
): LabTask<void> {
  const { role } = explorer.node(id);
  const ticks = prng.pick(role === 'leader' ? [1, 1, 8, 20] : [1, 1, 2]);
  for (let tick = 0; tick < ticks; tick += 1) {
    yield* explorer.take({ type: role === 'leader' ? 'heartbeat' : 'timeout', node: id });
  }
}

/** Each with its base weight in the search's choice. */
export const electionMoves: readonly (readonly [Move, number])[] = [
  [changeLeader, 5],
  [usurp, 1],
  [rival, 1],
  [stand, 2],
  [crossRequests, 2],
  [contest, 1.5],
  [resume, 1],
  [stir, 1],
  [isolate, 1],
];
