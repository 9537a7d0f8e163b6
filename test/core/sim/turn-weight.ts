/**
 * Counts the bytes that a simulated node handles in one event loop turn. The simulator derives the turn's duration from
 * that count (see cluster.ts).
 */

import {
  entryBytes,
  type LogIndex,
  type Message,
  type RaftState,
  successor,
} from '../../../src/core/raft/index.ts';
import type { Effects, Input, Replica, ReplicaOptions } from '../../../src/core/replica/index.ts';

/**
 * Returns the size of the log entries or the snapshot chunk in a node's input. A message from an older term is rejected
 * without being read, so it counts as 0 bytes.
 */
export function bytesOfInput(input: Input, { currentTerm }: Readonly<RaftState>): number {
  if (input.type === 'chunk') return input.chunk?.data.length ?? 0;
  const isRead = input.type === 'message' && input.message.term >= currentTerm;
  return isRead ? bytesOfMessage(input.message) : 0;
}

/**
 * Returns how many bytes a node writes, sends and applies in one event loop turn. `lastAppliedBefore` is the index of
 * the last entry applied before that turn.
 */
export function bytesOfEffects(
  { persist, messages }: Effects,
  { log, lastApplied }: Readonly<RaftState>,
  lastAppliedBefore: LogIndex,
): number {
  let bytes = 0;
  for (const { data } of persist?.snapshot?.chunks ?? []) bytes += data.length;
  for (const entry of persist?.entries ?? []) bytes += entryBytes(entry);
  for (const message of messages) bytes += bytesOfMessage(message);
  for (let index = lastAppliedBefore + 1; index <= lastApplied; index += 1) {
    const entry = log.entryAt(index as LogIndex);
    if (entry) bytes += entryBytes(entry);
  }
  return bytes;
}

type ReplicaLimits = Pick<ReplicaOptions, 'estimatedUsMax' | 'slownessMax' | 'longTurnMsMax'>;

/**
 * Returns how long applying the next entry may block the node, in ms. Returns 0 if the entry is so cheap that the node
 * does not warn its peers of a pause.
 */
export function longTurnMsOf(
  { machine, raftState }: Replica,
  { estimatedUsMax, slownessMax, longTurnMsMax }: ReplicaLimits,
): number {
  const { lastApplied, commitIndex, log } = raftState;
  const next = lastApplied < commitIndex ? log.entryAt(successor(lastApplied)) : undefined;
  const estimatedUs = next ? machine.estimateEntryUs(next) : 0;
  if (estimatedUs <= estimatedUsMax) return 0;
  return Math.min((estimatedUs * slownessMax) / 1000, longTurnMsMax);
}

function bytesOfMessage(message: Message): number {
  if (message.type === 'InstallSnapshot') return message.chunk.data.length;
  if (message.type !== 'AppendEntries') return 0;
  let bytes = 0;
  for (const entry of message.entries) bytes += entryBytes(entry);
  return bytes;
}
