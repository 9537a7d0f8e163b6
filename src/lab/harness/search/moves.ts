/** The moves of the random search that write, read, replicate and restart. */

import type { Prng } from '../../../core/base/index.ts';
import type { LabEntry, LabTask } from '../cluster/protocol.ts';
import type { LabNodeState, WaitingMessage } from '../cluster/state.ts';
import { labLeaderOf } from '../judge/calm-goal.ts';
import { isSameLabEntry } from '../judge/entries.ts';
import { beginRead, commitAmong, leadAmong, readAt } from './clients.ts';
import { electionMoves } from './election-moves.ts';
import type { Explorer } from './explorer.ts';
import { deliverable, echoesMax, type Move, preferring } from './move.ts';
import { readBeforeWrite, replicateWithOverlap } from './probes.ts';
import { nodesUnsaved } from './weak-spots.ts';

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

export const write: Move = function* (explorer, prng) {
  if (!explorer.powers.writes) return;
  const node = prng.chance(0.05) ? preferring(prng, explorer.running) : someLeader(explorer, prng);
  if (node) yield* explorer.write(node.id, prng.chance(0.8) ? 'x' : 'y');
};

/** Sends a GET to the node that is most likely to return a stale value. */
const read: Move = function* (explorer, prng) {
  const { running, moment, powers } = explorer;
  const key = moment.calls.findLast(({ reply }) => reply?.ok)?.command.key;
  if (!powers.reads || key === undefined) return;
  const applied = Math.max(...moment.nodes.map(({ lastApplied }) => lastApplied));
  const leaders = running.filter(({ role }) => role === 'leader');
  const stale = leaders.filter(({ lastApplied }) => lastApplied < applied);
  const node = preferring(prng, prng.chance(0.3) ? running : stale, leaders, running);
  if (!node) return;
  if (node.role === 'leader' && prng.chance(0.2))
    return yield* readBeforeWrite(explorer, node.id, key);
  yield* readAt(explorer, prng, node.id, key);
};

const commit: Move = function* (explorer, prng) {
  const leader = labLeaderOf(explorer.moment);
  if (leader)
    yield* commitAmong(explorer, prng, leader.id, prng.shuffle(explorer.peersOf(leader.id)));
};

/** Writes to one node less than a majority, and not to `absent`. A leader that counts wrongly commits all the same. */
export function* commitWithout(
  explorer: Explorer,
  prng: Prng,
  absent: readonly string[],
): LabTask<void> {
  const id = labLeaderOf(explorer.moment)?.id;
  if (id === undefined || !explorer.powers.writes) return;
  yield* explorer.write(id, 'x');
  const peers = prng.shuffle(explorer.peersOf(id).filter((peer) => !absent.includes(peer)));
  for (const peer of peers.slice(0, explorer.majority - 2)) yield* explorer.replicate(id, peer);
  yield* echoTo(explorer, prng, id);
}

/** Delivers the latest request that a leader sent each peer in an earlier term. The replies carry its present term. */
function* echoEarlierTerms(explorer: Explorer, prng: Prng, id: string): LabTask<void> {
  const { currentTerm } = explorer.node(id);
  const old = deliverable(explorer).filter(
    ({ src, body }) =>
      src === id && Number(body.term) < currentTerm && !/Vote|Reply$/.test(body.type),
  );
  for (const peer of explorer.peersOf(id)) {
    const request = old.findLast(({ dest }) => dest === peer);
    if (request) yield* prng.chance(0.5) ? explorer.exchange(request) : explorer.deliver(request);
  }
}

/** Cuts the leader off in a minority, while the majority elects another and commits a write. */
export const failover: Move = function* (explorer, prng) {
  const old = labLeaderOf(explorer.moment)?.id;
  if (old === undefined) return;
  if (prng.chance(0.7)) yield* commit(explorer, prng);
  if (prng.chance(0.5)) yield* echoEarlierTerms(explorer, prng, old);
  for (const { id } of explorer.running) if (prng.chance(0.4)) yield* beginRead(explorer, prng, id);
  if (prng.chance(0.25)) yield* restart(explorer, prng);
  if (prng.chance(0.5)) yield* commit(explorer, prng);
  const group = prng.shuffle(explorer.peersOf(old)).slice(0, explorer.majority);
  if (group.length === explorer.majority) yield* leadAmong(explorer, prng, group);
};

/** Partitions a random group, in which a timer fires or a client writes, and every message arrives. */
const partition: Move = function* (explorer, prng) {
  const { lastSent, running } = explorer;
  const { id } = prng.pick(running);
  const peers = prng.shuffle(explorer.peersOf(id)).slice(0, prng.between(1, running.length));
  const writes = explorer.powers.writes && prng.chance(0.5);
  yield* writes ? explorer.write(id, 'x') : explorer.fireTimer(id);
  yield* explorer.settle([id, ...peers], lastSent);
};

/** Replicates the leader's log, or a prefix, to `count` followers. Stops as soon as the leader commits. */
export function* spread(explorer: Explorer, prng: Prng, id: string, count: number): LabTask<void> {
  const leader = explorer.node(id);
  const older = leader.log.filter(({ term }) => term < leader.currentTerm).length;
  const part = older > 0 && prng.chance(0.8) ? older : prng.between(1, leader.log.length + 1);
  const lastIndex = prng.chance(older > leader.commitIndex ? 0.6 : 0.4) ? part : leader.log.length;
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
  return explorer.deliver(message, isCut ? explorer.cutTo(prng.between(1, count), message) : {});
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
  const claim = ({ body }: WaitingMessage) =>
    (body.type === 'AppendEntriesReply' && body.matchIndex) || 0;
  if (prng.chance(0.7)) agreeing.sort((a, b) => claim(b) - claim(a));
  const chosen = agreeing.length > 0 && prng.chance(0.7) ? agreeing : waiting;
  for (const message of chosen.slice(0, echoesMax)) yield* explorer.deliver(message);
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
const kill: Move = function* (explorer, prng) {
  const { running, majority } = explorer;
  const node = prng.chance(0.5) ? someLeader(explorer, prng) : preferring(prng, running);
  if (node && running.length > majority) yield* explorer.take({ type: 'kill', node: node.id });
};

/** The scenarios that the random search for bugs picks from, each with its base weight in that choice. */
export const weightedMoves: readonly (readonly [Move, number])[] = [
  ...electionMoves,
  [write, 4],
  [read, 5],
  [commit, 2],
  [failover, 2],
  [partition, 1],
  [replicateToOne, 4],
  [replicateToMajority, 3],
  [append, 2],
  [deliverAny, 2],
  [echoReplies, 2],
  [echoRequest, 2],
  [restart, 2],
  [kill, 0.2],
];
