/** The building blocks of the scripted scenarios. */

import type { LabCommand, LabTask } from '../cluster/protocol.ts';
import type { WaitingMessage } from '../cluster/state.ts';
import type { Explorer } from './explorer.ts';
import { applyEverywhere } from './probes.ts';
import type { LabStage } from './stages.ts';

/** The most heartbeats and refusals that a leader may need to find out what a follower lacks. */
const probesMax = 10;

/** Enough copies of one refusal to lower nextIndex from the end of a short log to its start. */
const refusalCopies = 3;

/** A scenario for a cluster of at least three nodes. */
export type PlainRun = (explorer: Explorer) => LabTask<unknown>;

/** The scenarios of each stage that aim at one kind of mistake, each with the size of cluster that it needs. */
export type AimedRuns = Readonly<
  Partial<Record<LabStage, readonly (readonly [nodes: number, run: PlainRun])[]>>
>;

/** Writes `key` at leader `id`, and replicates it to all nodes but `absent`. Returns the command. */
export function* writeWithout(
  explorer: Explorer,
  absent: string | null,
  id: string,
  key = 'x',
): LabTask<LabCommand | undefined> {
  const at = explorer.moment.calls.length;
  yield* explorer.write(id, key);
  yield* replicateWithout(explorer, absent, id);
  return explorer.moment.calls[at]?.command;
}

/** Sends the leader's log and its commitIndex to all nodes but `absent`. */
export function* replicateWithout(
  explorer: Explorer,
  absent: string | null,
  id: string,
): LabTask<void> {
  for (const peer of explorer.peersOf(id, absent)) yield* explorer.replicate(id, peer);
}

/** Elects node `id` and commits a write to `key`, without delivering any message to `absent`. Returns the command. */
export function* leadWithout(
  explorer: Explorer,
  absent: string | null,
  id: string,
  key = 'x',
): LabTask<LabCommand | undefined> {
  yield* explorer.elect(id, explorer.peersOf(id, absent));
  return yield* writeWithout(explorer, absent, id, key);
}

/** Gives the leader n1 followers that have applied its whole log, so that none of them refuses a heartbeat. */
export function* allInStep(explorer: Explorer): LabTask<void> {
  yield* leadWithout(explorer, null, 'n1');
  yield* applyEverywhere(explorer);
}

/** Fires the leader's heartbeat timer, and exchanges all that it has sent to `follower` after number `since`. */
export function* contact(
  explorer: Explorer,
  id: string,
  follower: string,
  since: number,
): LabTask<void> {
  yield* explorer.fireTimer(id);
  for (const message of messagesTo(explorer, follower, since))
    if (message.src === id) yield* explorer.exchange(message);
}

/**
 * Exchanges the leader's requests until one brings entries that the follower would accept, and returns it undelivered.
 * How many requests that takes depends on how the leader fills its messages, and on how it backs off.
 */
export function* offerEntries(
  explorer: Explorer,
  id: string,
  follower: string,
): LabTask<WaitingMessage | undefined> {
  let request = yield* explorer.appendEntries(id, follower);
  for (let count = 0; count < probesMax && request?.body.type === 'AppendEntries'; count += 1) {
    const { prevLogIndex, prevLogTerm, entries } = request.body;
    const previous = explorer.node(follower).log[prevLogIndex - 1];
    if (entries.length > 0 && (prevLogIndex === 0 || previous?.term === prevLogTerm))
      return request;
    yield* explorer.exchange(request);
    request = yield* explorer.appendEntriesAfter(request.number, id, follower);
  }
  return undefined;
}

/** Duplicates the follower's reply to the leader's next request. A leader that backs off at each refusal goes too far. */
export function* repeatRefusal(explorer: Explorer, id: string, follower: string): LabTask<void> {
  const request = yield* explorer.appendEntries(id, follower);
  if (request) yield* explorer.deliver(request);
  const refusal = explorer.newest(follower, id, 'AppendEntriesReply');
  for (let count = 0; refusal && count < refusalCopies; count += 1)
    yield* explorer.deliver(refusal, { keepsCopy: true });
}

/** Commits a write at leader n1. n3 applies it too, but none of its replies arrives. */
export function* writeWithRepliesLost(explorer: Explorer): LabTask<void> {
  const { lastSent } = explorer;
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* explorer.fireTimer('n1');
  for (const message of messagesTo(explorer, 'n3', lastSent)) yield* explorer.deliver(message);
}

export function* restartEach(
  explorer: Explorer,
  ids = explorer.running.map(({ id }) => id),
): LabTask<void> {
  for (const node of ids) yield* explorer.take({ type: 'restart', node });
}

/** Makes leader `id` take a snapshot and send it to a follower that is behind. Returns that message, undelivered. */
export function* offerSnapshot(
  explorer: Explorer,
  id: string,
  follower: string,
): LabTask<WaitingMessage | undefined> {
  const { lastSent: since } = explorer;
  yield* explorer.takeSnapshots([id]);
  for (let count = 0; count < probesMax && explorer.node(id).role === 'leader'; count += 1) {
    const { lastSent } = explorer;
    if (!explorer.snapshotAfter(since, id, follower)) yield* explorer.fireTimer(id);
    if (explorer.snapshotAfter(since, id, follower)) break;
    for (const message of messagesTo(explorer, follower, lastSent))
      yield* explorer.exchange(message);
  }
  return explorer.snapshotAfter(since, id, follower);
}

export function messagesTo({ moment }: Explorer, id: string, since = 0): WaitingMessage[] {
  return moment.messages.filter(({ dest, number }) => dest === id && number > since);
}

export function* installAt(explorer: Explorer, id: string, follower: string): LabTask<void> {
  const offer = yield* offerSnapshot(explorer, id, follower);
  if (offer) yield* explorer.installAfter(offer.number - 1, id, follower);
}
