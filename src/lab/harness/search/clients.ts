/** Sends client requests through a partitioned cluster, whether its nodes log them, forward them or confirm a leader. */

import type { Prng } from '../../../core/base/index.ts';
import { isCustomBody, type LabTask } from '../cluster/protocol.ts';
import type { WaitingMessage } from '../cluster/state.ts';
import { labLeaderOf } from '../judge/calm-goal.ts';
import { mayVoteFor } from '../judge/entries.ts';
import type { Explorer } from './explorer.ts';
import { preferring } from './move.ts';
import { readAtEach } from './probes.ts';

/** The most old messages that a node gets in the course of one request. */
const echoesMax = 12;

/** Sends a GET. Returns true if the node works on it outside its log. */
function* get(explorer: Explorer, node: string, key: string): LabTask<boolean> {
  if (!explorer.powers.reads) return false;
  const call = explorer.moment.calls.length;
  const { log } = explorer.node(node);
  yield* explorer.take({ type: 'get', node, key });
  return !explorer.moment.calls[call]?.reply && explorer.node(node).log === log;
}

/** Starts a read, and either completes it or holds back the replies to what the node asks its peers. */
export function* beginRead(explorer: Explorer, prng: Prng, id: string): LabTask<void> {
  const { lastSent } = explorer;
  if (!(yield* get(explorer, id, 'x'))) return;
  if (prng.chance(0.5)) return yield* explorer.settle([id, ...explorer.peersOf(id)], lastSent);
  yield* explorer.deliverSince(lastSent);
}

/** Sends a GET, and lets the node hear only what keeps it in its term: peers that know no better, and old messages. */
export function* readAt(explorer: Explorer, prng: Prng, id: string, key: string): LabTask<void> {
  if (!explorer.powers.reads) return;
  const { lastSent } = explorer;
  const { currentTerm } = explorer.node(id);
  const isUnlogged = yield* get(explorer, id, key);
  const unaware = explorer
    .peersOf(id)
    .filter((peer) => explorer.node(peer).currentTerm <= currentTerm);
  const isEarly = prng.chance(isUnlogged ? 0.5 : 0.3);
  if (isEarly) yield* explorer.settle([id, ...unaware], lastSent);
  if (!isUnlogged) return;
  const old = explorer.moment.messages.filter(
    ({ dest, body }) => dest === id && !(Number(body.term) > currentTerm),
  );
  // Replies and custom messages first, as they are the likeliest to pass for a confirmation.
  const rank = ({ body }: WaitingMessage) => Number(/Vote|^AppendEntries$/.test(body.type));
  for (const message of prng
    .shuffle(old)
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, echoesMax)) {
    if (!explorer.moment.calls.at(-1)?.reply) yield* explorer.deliver(message);
  }
  if (!isEarly) yield* explorer.settle([id, ...unaware], lastSent);
}

/** Writes at a follower, and at the leader unless the follower passes the request on. */
function* writeThrough(explorer: Explorer, follower: string, leader: string): LabTask<void> {
  const { lastSent } = explorer;
  if (explorer.writeCounts.length === 0) yield* explorer.write(follower, 'x');
  const forwarded = explorer.moment.messages.find(
    ({ number, dest }) => number > lastSent && dest === leader,
  );
  yield* forwarded ? explorer.deliver(forwarded, { keepsCopy: true }) : explorer.write(leader, 'x');
}

/** Commits a write on the leader and the first of `peers` that make a majority, and reads it elsewhere. */
export function* commitAmong(
  explorer: Explorer,
  prng: Prng,
  id: string,
  peers: readonly string[],
): LabTask<void> {
  if (!explorer.powers.writes) return;
  const quorum = peers.slice(0, explorer.majority - 1);
  const follower = peers.find(
    (peer) => explorer.node(peer).log.at(-1)?.term === explorer.node(id).currentTerm,
  );
  yield* follower && prng.chance(0.8)
    ? writeThrough(explorer, follower, id)
    : explorer.write(id, 'x');
  for (const peer of quorum) yield* explorer.replicate(id, peer);
  for (const other of explorer.peersOf(id)) {
    if (!quorum.includes(other) || prng.chance(0.3)) yield* readAt(explorer, prng, other, 'x');
  }
}

/** Elects the most up-to-date node of a majority, and commits a write there. Returns the leader, if that worked. */
export function* leadAmong(
  explorer: Explorer,
  prng: Prng,
  group: readonly string[],
): LabTask<string | null> {
  const id = group.reduce((a, b) => (mayVoteFor(explorer.node(b), explorer.node(a)) ? a : b));
  const peers = group.filter((peer) => peer !== id);
  yield* explorer.elect(id, peers);
  if (explorer.node(id).role !== 'leader') return null;
  yield* commitAmong(explorer, prng, id, peers);
  const { log, commitIndex } = explorer.node(id);
  return commitIndex === log.length ? id : null;
}

/** Gives the leader the old messages of the node's own types, such as a forwarded write, and reads what came of them. */
export function* readAfterEchoes(explorer: Explorer, prng: Prng, id: string): LabTask<void> {
  const old = explorer.moment.messages.filter(
    ({ dest, body }) => dest === id && isCustomBody(body),
  );
  for (const message of prng.shuffle(old).slice(0, echoesMax)) yield* explorer.deliver(message);
  const { lastSent } = explorer;
  yield* get(explorer, id, 'x');
  yield* explorer.settle([id, ...explorer.peersOf(id)], lastSent);
}

/** Repeats a write that has been overwritten since, at the leader, and reads its key there. */
export function* repeatOverwritten(explorer: Explorer, prng: Prng): LabTask<void> {
  const leader = labLeaderOf(explorer.moment);
  if (!explorer.powers.retries || !leader) return;
  const writes = leader.log.flatMap(({ command }) => (command?.op === 'set' ? command : []));
  const overwritten = writes.filter(
    ({ key }, at) => writes.findLastIndex((one) => one.key === key) > at,
  );
  const command = preferring(prng, overwritten.slice(0, 1), overwritten);
  if (!command) return;
  const { lastSent } = explorer;
  yield* explorer.retry(leader.id, command);
  yield* explorer.settle([leader.id, ...explorer.peersOf(leader.id)], lastSent);
  yield* readAtEach(explorer, [leader.id]);
}
