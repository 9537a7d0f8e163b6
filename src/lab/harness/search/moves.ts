/**
 * The random search for bugs in a student's Raft is made of moves: short scenarios, such as electing a new leader. A
 * move does nothing when the cluster's state does not allow it.
 */

import type { Prng } from '../../../core/base/index.js';
import type { LabEntry, LabTask } from '../cluster/protocol.js';
import type { LabNodeState, WaitingMessage } from '../cluster/state.js';
import { labLeaderOf } from '../judge/calm-goal.js';
import { isSameLabEntry } from '../judge/entries.js';
import type { Explorer } from './explorer.js';
import { readBeforeWrite, replicateWithOverlap } from './probes.js';
import { canStandIn, canWin, nodesBehind, nodesUnsaved, standIn, votersFor } from './weak-spots.js';

export type Move = (explorer: Explorer, prng: Prng) => LabTask<void>;

/** The maximum number of delayed messages that one move delivers. */
const echoesMax = 3;
/** Caps client requests per test, so that logs stay short enough to repair quickly at one entry per heartbeat. */
export const callsMax = 12;

/** Picks a random item, usually from the first non-empty list and occasionally from a later one. */
export function preferring<Item>(prng: Prng, ...lists: (readonly Item[])[]): Item | undefined {
  const filled = lists.filter((list) => list.length > 0);
  const list = filled.find(() => prng.chance(0.8)) ?? filled.at(-1);
  return list && prng.pick(list);
}

/** Usually picks the latest leader, and sometimes a stale one that does not know it was replaced. */
function someLeader(explorer: Explorer, prng: Prng): LabNodeState | undefined {
  const latest = labLeaderOf(explorer.moment);
  const leaders = explorer.running.filter(({ role }) => role === 'leader');
  return preferring(prng, latest ? [latest] : [], leaders);
}

function haveConflict(a: readonly LabEntry[], b: readonly LabEntry[]): boolean {
  const at = Math.min(a.length, b.length) - 1;
  return !isSameLabEntry(a[at], b[at]);
}

/** True if the follower's log starts like the leader's, but diverges within the leader's committed entries. */
function forksFrom({ log }: LabNodeState, leader: LabNodeState): boolean {
  const committed = leader.log.slice(0, leader.commitIndex);
  return isSameLabEntry(log[0], committed[0]) && haveConflict(log, committed);
}

function deliverable(explorer: Explorer): WaitingMessage[] {
  return explorer.moment.messages.filter(({ dest }) => explorer.node(dest).isRunning);
}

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
const usurp: Move = function* (explorer, prng) {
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
  yield* explorer.take({ type: 'timeout', node: node.id });
  const voter = preferring(prng, explorer.peersOf(node.id));
  const request = voter && explorer.newest(node.id, voter, 'RequestVote');
  if (!request || prng.chance(0.2)) return;
  yield* explorer.deliver(request);
  const reply = explorer.newest(request.dest, node.id, 'RequestVoteReply');
  if (!reply || prng.chance(0.3)) return;
  // Test vote counting: deliver the vote reply either after the candidate's next election has started, or twice.
  if (prng.chance(0.5)) yield* explorer.take({ type: 'timeout', node: node.id });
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
  yield* explorer.take({ type: 'timeout', node: dest });
  yield* explorer.exchange(request);
  const others = explorer.peersOf(dest, src);
  yield* explorer.canvass(dest, [src, ...prng.shuffle(others)]);
};

export const write: Move = function* (explorer, prng) {
  if (!explorer.powers.writes || explorer.moment.calls.length >= callsMax) return;
  const node = prng.chance(0.05) ? preferring(prng, explorer.running) : someLeader(explorer, prng);
  if (node) yield* explorer.write(node.id, prng.chance(0.8) ? 'x' : 'y');
};

/** Sends a GET to the node that is most likely to return a stale value. */
const read: Move = function* (explorer, prng) {
  const { running, moment, powers } = explorer;
  const key = moment.calls.findLast(({ reply }) => reply?.ok)?.command.key;
  if (!powers.reads || key === undefined || moment.calls.length >= callsMax) return;
  const applied = Math.max(...moment.nodes.map(({ lastApplied }) => lastApplied));
  const leaders = running.filter(({ role }) => role === 'leader');
  const stale = leaders.filter(({ lastApplied }) => lastApplied < applied);
  const node = preferring(prng, stale, leaders, running);
  if (!node) return;
  if (node.role === 'leader' && prng.chance(0.2))
    return yield* readBeforeWrite(explorer, node.id, key);
  yield* explorer.take({ type: 'get', node: node.id, key });
  if (prng.chance(0.5)) yield* echoTo(explorer, prng, node.id);
  if (prng.chance(0.5)) yield* spread(explorer, prng, node.id, explorer.majority - 1);
};

/** Replicates the leader's log, or a prefix, to `count` followers. Stops as soon as the leader commits. */
export function* spread(explorer: Explorer, prng: Prng, id: string, count: number): LabTask<void> {
  const leader = explorer.node(id);
  const older = leader.log.filter(({ term }) => term < leader.currentTerm).length;
  const part = older > 0 && prng.chance(0.7) ? older : prng.between(1, leader.log.length + 1);
  const lastIndex = prng.chance(0.4) ? part : leader.log.length;
  const peers = prng.shuffle(explorer.peersOf(id));
  const differs = (peer: string) => Number(haveConflict(explorer.node(peer).log, leader.log));
  if (prng.chance(0.4)) peers.sort((a, b) => differs(b) - differs(a));
  for (const peer of peers.slice(0, count)) {
    const { role, commitIndex } = explorer.node(id);
    if (role !== 'leader' || commitIndex > leader.commitIndex) return;
    const overlaps = forksFrom(explorer.node(peer), leader) && prng.chance(0.5);
    yield* overlaps
      ? replicateWithOverlap(explorer, id, peer, prng.pick([1, leader.log.length]))
      : explorer.replicate(id, peer, lastIndex);
  }
}

const replicateToOne: Move = function* (explorer, prng) {
  const leader = someLeader(explorer, prng);
  if (leader) yield* spread(explorer, prng, leader.id, 1);
};

const replicateToMajority: Move = function* (explorer, prng) {
  const leader = someLeader(explorer, prng);
  if (leader) yield* spread(explorer, prng, leader.id, explorer.majority - 1);
};

/** Delivers an AppendEntries, possibly truncated, and leaves its reply in flight. */
const append: Move = function* (explorer, prng) {
  const leader = someLeader(explorer, prng);
  const follower = leader && preferring(prng, explorer.peersOf(leader.id));
  const request = follower && (yield* explorer.appendEntries(leader.id, follower));
  if (request) yield* deliverSome(explorer, prng, request);
};

function deliverSome(explorer: Explorer, prng: Prng, message: WaitingMessage): LabTask<void> {
  const count = message.body.type === 'AppendEntries' ? message.body.entries.length : 0;
  const isCut = count > 1 && prng.chance(0.4);
  return explorer.deliver(message, isCut ? { entriesMax: prng.between(1, count) } : {});
}

const deliverAny: Move = function* (explorer, prng) {
  const message = preferring(prng, deliverable(explorer));
  if (message) yield* deliverSome(explorer, prng, message);
};

/** Delivers a few delayed messages to a node, preferring granted votes and successful AppendEntries replies. */
export function* echoTo(explorer: Explorer, prng: Prng, id: string): LabTask<void> {
  const waiting = prng.shuffle(deliverable(explorer).filter(({ dest }) => dest === id));
  const agreeing = waiting.filter(
    ({ body }) =>
      (body.type === 'AppendEntriesReply' && body.success) ||
      (body.type === 'RequestVoteReply' && body.voteGranted && explorer.node(id).role !== 'leader'),
  );
  const chosen = agreeing.length > 0 && prng.chance(0.7) ? agreeing : waiting;
  for (const message of chosen.slice(0, echoesMax)) {
    if (explorer.moment.messages.includes(message)) yield* explorer.deliver(message);
  }
}

const echoReplies: Move = function* (explorer, prng) {
  const candidates = explorer.running.filter(({ role }) => role === 'candidate');
  const leader = someLeader(explorer, prng);
  const node = preferring(prng, leader ? [leader, ...candidates] : candidates);
  if (node) yield* echoTo(explorer, prng, node.id);
};

/** Delivers a stale AppendEntries, whose receiver already has a longer or newer log. */
const echoRequest: Move = function* (explorer, prng) {
  const overtaken = deliverable(explorer).filter(({ dest, body }) => {
    if (body.type !== 'AppendEntries') return false;
    const { log } = explorer.node(dest);
    const lastTerm = body.entries.at(-1)?.term ?? body.prevLogTerm;
    const isShorter = body.prevLogIndex + body.entries.length < log.length;
    return isShorter || lastTerm < (log.at(-1)?.term ?? 0);
  });
  const message = preferring(prng, overtaken);
  if (message) yield* explorer.exchange(message);
};

const restart: Move = function* (explorer, prng) {
  if (!explorer.powers.restarts) return;
  const { nodes } = explorer.moment;
  const dead = nodes.filter(({ isRunning }) => !isRunning);
  const node = preferring(prng, dead, nodesUnsaved(explorer), nodes);
  if (node) yield* explorer.take({ type: 'restart', node: node.id });
};

/** Kills a node, but only if a majority stays alive, so that liveness can still be checked. */
export const kill: Move = function* (explorer, prng) {
  const { running, majority } = explorer;
  const node = prng.chance(0.5) ? someLeader(explorer, prng) : preferring(prng, running);
  if (node && running.length > majority) yield* explorer.take({ type: 'kill', node: node.id });
};

/** The scenarios that the random search for bugs picks from, each with its base weight in that choice. */
export const weightedMoves: readonly (readonly [Move, number])[] = [
  [changeLeader, 5],
  [usurp, 1],
  [rival, 1],
  [stand, 2],
  [crossRequests, 2],
  [write, 4],
  [read, 5],
  [replicateToOne, 4],
  [replicateToMajority, 3],
  [append, 2],
  [deliverAny, 2],
  [echoReplies, 2],
  [echoRequest, 2],
  [restart, 2],
  [kill, 0.2],
];
