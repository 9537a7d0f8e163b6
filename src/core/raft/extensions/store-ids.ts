/**
 * Tells a member from another node with its id. Raft assumes that an id always stands for the same durable state (3.8),
 * but a member that has lost its disk rejoins under its id, and the old disk may come back. So each disk has a random
 * store id, the configuration records it, and peers compare it when they connect.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { isVoter, storeIdOf } from '../configuration.ts';
import type { RaftState } from '../state.ts';
import type { Configuration, LogIndex, NodeId, Term } from '../types.ts';

/** What a node tells a peer when it connects. */
export interface StoreClaim {
  readonly storeId: string;
  /** The receiver's store id in the sender's configuration, or null if that records none. */
  readonly receiverStoreId: string | null;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

/** The end of a connection that is not the member whose id it has. */
export type StoreConflict = 'senderStore' | 'receiverStore';

/** A replaced node may still receive the log, and must not take its successor's place in it. */
export function isOwnVoter({ id, options }: RaftState, configuration: Configuration): boolean {
  return isVoter(configuration, id) && !differs(storeIdOf(configuration, id), options.storeId);
}

/**
 * True until a joining node has received a configuration. A candidate that asks for its vote has mistaken it for an earlier
 * member, and may be too old to have that member's record.
 */
export function isBlankJoiner({ options, configuration }: RaftState): boolean {
  return options.storeId !== undefined && configuration.voters.length === 0;
}

/** Returns undefined for a node without a store id. */
export function storeClaim(state: RaftState, to: NodeId): StoreClaim | undefined {
  const { options, configuration, log } = state;
  if (options.storeId === undefined) return undefined;
  return {
    storeId: options.storeId,
    receiverStoreId: storeIdOf(configuration, to),
    lastLogIndex: log.lastIndex,
    lastLogTerm: log.lastTerm,
  };
}

/**
 * Returns why a node must ignore what `from` sends, or null. A record does not count against a node whose log is ahead:
 * that node may have replaced the recorded member since, and lead by now. Its vote is never taken for that member's.
 */
export function storeConflict(
  { options, configuration, log }: RaftState,
  from: NodeId,
  claim: StoreClaim,
  grantsVote: boolean,
): StoreConflict | null {
  const lead = claim.lastLogTerm - log.lastTerm || claim.lastLogIndex - log.lastIndex;
  if (differs(storeIdOf(configuration, from), claim.storeId) && (lead <= 0 || grantsVote))
    return 'senderStore';
  return differs(claim.receiverStoreId, options.storeId) && lead >= 0 ? 'receiverStore' : null;
}

function differs(recorded: string | null, storeId: string | undefined): boolean {
  return recorded !== null && recorded !== storeId;
}
