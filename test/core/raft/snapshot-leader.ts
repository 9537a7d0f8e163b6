/** A leader whose log begins after its snapshot, for tests that send the snapshot to a peer. */

import assert from 'node:assert/strict';
import type { InstallSnapshot, Message, NodeId, Progress } from '../../../src/core/raft/index.ts';
import { appendEntriesReply, ofType, rejection } from './messages.ts';
import { makeLeader, Node, type NodeSetup, n1, n2, n3 } from './node.ts';

/** The chunks of a short snapshot. */
export const data = ['one,', 'two,', 'three'];
/** The chunks of a longer snapshot. */
export const many = Array.from({ length: 12 }, (_, number) => `chunk ${number},`);

export function progressOf(node: Node, peer: NodeId = n2): Progress {
  const progress = node.state.leadership?.progress.get(peer);
  assert.ok(progress, 'no progress is kept');
  return progress;
}

/**
 * Returns n1 as the leader of term 2, with a snapshot at index 9. n3 has the whole log, and n2 has
 * just reported that its log is empty.
 */
export function leader(setup: NodeSetup = {}): Node {
  const node = new Node({ base: { index: 9, term: 1 }, chunks: data, log: [1], ...setup });
  makeLeader(node);
  node.step(appendEntriesReply(n3, n1, 2, { match: 11 }));
  node.run();
  const short = rejection(10, { term: null, index: 1 });
  node.step(appendEntriesReply(n2, n1, 2, { rejection: short }));
  return node;
}

/** Returns the chunks among `messages` that go to `peer`. */
function chunksTo(messages: readonly Message[], peer = n2): InstallSnapshot[] {
  return ofType(messages, 'InstallSnapshot').filter(({ to }) => to === peer);
}

/** Returns the numbers of the chunks that go to n2. */
export function numbersOf(messages: readonly Message[]): number[] {
  return chunksTo(messages).map(({ chunk }) => chunk.number);
}

/**
 * Advances the clock by `ms`, a multiple of the heartbeat interval, while n2 answers each
 * heartbeat. Returns the messages that the leader sent.
 */
export function answerHeartbeats(node: Node, ms: number): Message[] {
  const sent: Message[] = [];
  for (let passedMs = 0; passedMs < ms; passedMs += 50) {
    node.wait(50);
    sent.push(...node.run());
    node.step(appendEntriesReply(n2, n1, 2, { round: progressOf(node).sentRound }));
    sent.push(...node.run());
  }
  return sent;
}
