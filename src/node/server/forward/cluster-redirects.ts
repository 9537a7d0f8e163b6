/**
 * Decides which commands a follower in mode `moved` redirects before it queues or runs them. As in Redis Cluster, those are
 * all commands on keys, except for the reads of a connection that has sent READONLY.
 */

import type { ByteString, Reply } from '../../../core/base/index.ts';
import type { FollowerMode } from '../../../core/control/index.ts';
import { type Command, type JudgedCommand, keysOf } from '../../../core/kv/index.ts';
import { isDeclaredWrite } from './follower-service.ts';
import { knownLeader, type MemberContext } from './known-leader.ts';
import { notLeaderReply } from './redirection.ts';

interface ClusterClient {
  readonly followerMode: FollowerMode;
  readonly readsFromReplica: boolean;
}

/** True if this node redirects even the client's reads. */
export function redirectsReads(node: MemberContext, client: ClusterClient): boolean {
  return isClusterReplica(node, client) && !client.readsFromReplica;
}

function isClusterReplica({ replica }: MemberContext, { followerMode }: ClusterClient): boolean {
  return followerMode === 'moved' && !replica.raftState.leadership;
}

/** Returns the redirect for a command of the state machine, or null if it may go ahead. */
export function redirectOf(
  node: MemberContext,
  client: ClusterClient,
  command: Command,
): Reply | null {
  if (!isClusterReplica(node, client)) return null;
  if (client.readsFromReplica && !isDeclaredWrite(node, command)) return null;
  const { spec, args } = command;
  // A script may read keys that it has not declared.
  const key = keysOf(spec, args)[0]?.key ?? (spec.runsScript?.(args) ? '' : null);
  return key === null ? null : movedTo(node, key);
}

/** Like `redirectOf`, for a command that never writes, such as WATCH. */
export function redirectOfRead(
  node: MemberContext,
  client: ClusterClient,
  command: JudgedCommand,
  args: readonly ByteString[],
): Reply | null {
  const [first] = redirectsReads(node, client) ? keysOf(command, args) : [];
  return first ? movedTo(node, first.key) : null;
}

function movedTo(node: MemberContext, key: ByteString): Reply {
  return notLeaderReply({ follower: 'moved', leader: knownLeader(node), key });
}
