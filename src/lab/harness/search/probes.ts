/**
 * Test steps that expose hidden bugs in a student's node. They split up AppendEntries, because some bugs show only
 * then. They also inspect each node's state machine, by reading from it or by asking it for a snapshot.
 */

import type { LabTask } from '../cluster/protocol.ts';
import type { WaitingMessage } from '../cluster/state.ts';
import { labLeaderOf } from '../judge/calm-goal.ts';
import type { Explorer } from './explorer.ts';

/** The most AppendEntries round trips, or redeliveries of one rejection, while repairing a follower's log. */
const repairRoundsMax = 12;
const keysReadMax = 12;

function prevLogIndexOf(request: WaitingMessage | undefined): number {
  return request?.body.type === 'AppendEntries' ? request.body.prevLogIndex : 0;
}

/** Returns a later AppendEntries on the given message's link. Triggers a heartbeat if none has been sent yet. */
function* nextRequest(
  explorer: Explorer,
  { src, dest, number }: WaitingMessage,
): LabTask<WaitingMessage | undefined> {
  const next = yield* explorer.appendEntriesAfter(number, src, dest);
  return next && next.number > number ? next : undefined;
}

/**
 * Replicates the leader's log to a follower, `entriesMax` entries at a time. Each rejection is redelivered while the
 * leader keeps lowering nextIndex, so the follower also receives entries that it already has.
 */
export function* replicateWithOverlap(
  explorer: Explorer,
  id: string,
  follower: string,
  entriesMax: number,
): LabTask<void> {
  let request = yield* explorer.appendEntries(id, follower);
  for (let round = 0; round < repairRoundsMax; round += 1) {
    if (request?.body.type !== 'AppendEntries' || explorer.node(id).role !== 'leader') return;
    const { prevLogIndex, entries } = request.body;
    const before = explorer.newest(follower, id, 'AppendEntriesReply');
    const cut = explorer.cutTo(entriesMax, request);
    yield* explorer.deliver(request, cut);
    const reply = explorer.newest(follower, id, 'AppendEntriesReply');
    if (reply === before || reply?.body.type !== 'AppendEntriesReply') return;
    if (reply.body.success) {
      yield* explorer.deliver(reply);
      if (prevLogIndex + (cut.entriesMax ?? entries.length) >= explorer.node(id).log.length) return;
      request = yield* nextRequest(explorer, request);
    } else request = yield* refuseAgainAndAgain(explorer, request, reply);
  }
}

function* refuseAgainAndAgain(
  explorer: Explorer,
  refused: WaitingMessage,
  refusal: WaitingMessage,
): LabTask<WaitingMessage | undefined> {
  let request = refused;
  for (let round = 0; round < repairRoundsMax; round += 1) {
    yield* explorer.deliver(refusal, { keepsCopy: true });
    const next = yield* nextRequest(explorer, request);
    if (!next || prevLogIndexOf(next) >= prevLogIndexOf(request)) return next;
    request = next;
  }
  return request;
}

/** Sends a GET and then a SET of `key` to leader `id`, but commits only the GET, so the SET may still be lost. */
export function* readBeforeWrite(explorer: Explorer, id: string, key: string): LabTask<void> {
  yield* explorer.take({ type: 'get', node: id, key });
  const readIndex = explorer.node(id).log.length;
  yield* explorer.write(id, key);
  for (const peer of explorer.peersOf(id).slice(0, explorer.majority - 1)) {
    yield* explorer.replicate(id, peer, readIndex);
  }
}

/** Makes each of these nodes the leader in turn, and reads there the keys that have been written. */
export function* readAtEach(explorer: Explorer, ids: readonly string[]): LabTask<void> {
  const written = [...new Set(explorer.moment.calls.map(({ command }) => command.key))];
  const stride = Math.ceil(written.length / keysReadMax);
  const keys = written.filter((_, at) => (written.length - 1 - at) % stride === 0);
  for (const id of ids) {
    const leader = labLeaderOf(explorer.moment)?.id;
    if (leader !== id) {
      if (leader) yield* explorer.replicate(leader, id);
      yield* explorer.elect(id, explorer.peersOf(id));
    }
    yield* readKeys(explorer, id, keys);
  }
}

/** Reads the keys at leader `id`, whether it serves reads through its log or not. */
export function* readKeys(explorer: Explorer, id: string, keys: readonly string[]): LabTask<void> {
  const { lastSent } = explorer;
  for (const key of keys) yield* explorer.take({ type: 'get', node: id, key });
  for (const peer of explorer.peersOf(id).slice(0, explorer.majority - 1)) {
    if (explorer.node(id).role === 'leader') yield* explorer.replicate(id, peer);
  }
  const isWaiting = explorer.moment.calls.at(-1)?.reply === null;
  if (isWaiting) yield* explorer.settle([id, ...explorer.peersOf(id)], lastSent);
}

/** Lets every node apply the leader's log. */
export function* applyEverywhere(explorer: Explorer): LabTask<void> {
  const leader = labLeaderOf(explorer.moment);
  if (!leader) return;
  // One round commits the log, and another spreads the commitIndex.
  const peers = explorer.peersOf(leader.id);
  for (const peer of [...peers, ...peers]) {
    const isBehind = explorer.node(peer).lastApplied < leader.log.length;
    if (isBehind && explorer.node(leader.id).role === 'leader')
      yield* explorer.replicate(leader.id, peer);
  }
}

/** Asks every node for a snapshot of all that is committed, which the safety checks compare with the log. */
export function* inspectStores(explorer: Explorer): LabTask<void> {
  if (!explorer.powers.snapshots) return;
  yield* applyEverywhere(explorer);
  yield* explorer.takeSnapshots();
}
