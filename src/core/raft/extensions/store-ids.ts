/**
 * Tells a member from another node with its id. Raft assumes that an id always stands for the same durable state (3.8),
 * but a member that has lost its disk rejoins under its id, and the old disk may come back. So each disk has a random
 * store id, the configuration records it, and peers compare it when they connect.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { storeIdOf } from '../configuration.ts';
import type { RaftState } from '../state.ts';
import { beforeLog, type LogIndex, type NodeId, noTerm, type Term } from '../types.ts';

interface LogEnd {
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

/** What a node tells a peer when it connects. */
export interface StoreClaim extends LogEnd {
  readonly storeId: string;
  /** The receiver's store id in the sender's configuration, or null if that records none. */
  readonly receiverStoreId: string | null;
}

/** The end of a connection that is not the member whose id it has. */
export type StoreConflict = 'senderStore' | 'receiverStore';

type Known = Pick<RaftState, 'id' | 'log' | 'configuration'>;

export function storeClaim(state: Known, storeId: string, to: NodeId): StoreClaim {
  const receiverStoreId = storeIdOf(state.configuration, to);
  return { storeId, receiverStoreId, ...ownLogEnd(state, storeId) };
}

/**
 * Returns why a node must ignore `from`, or null. A record does not count against a node whose log is ahead: it may have
 * replaced the recorded member since, and lead by now. Its votes cannot be miscounted, because it grants none to a log
 * that is behind (3.6.1). A replaced member is never ahead of a log that records its successor, because its removal was
 * committed first.
 */
export function storeConflict(
  state: Known,
  storeId: string,
  from: NodeId,
  claim: StoreClaim,
): StoreConflict | null {
  if (differs(storeIdOf(state.configuration, from), claim.storeId)) {
    const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = state.log;
    if (!isAhead(claim, { lastLogIndex, lastLogTerm })) return 'senderStore';
  }
  const isOther = differs(claim.receiverStoreId, storeId);
  return isOther && !isAhead(ownLogEnd(state, storeId), claim) ? 'receiverStore' : null;
}

/** A node whose own log gives its id to another store cannot back its claim with that log. */
function ownLogEnd({ id, log, configuration }: Known, storeId: string): LogEnd {
  if (differs(storeIdOf(configuration, id), storeId))
    return { lastLogIndex: beforeLog, lastLogTerm: noTerm };
  return { lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm };
}

function differs(recorded: string | null, storeId: string): boolean {
  return recorded !== null && recorded !== storeId;
}

function isAhead(one: LogEnd, other: LogEnd): boolean {
  if (one.lastLogTerm !== other.lastLogTerm) return one.lastLogTerm > other.lastLogTerm;
  return one.lastLogIndex > other.lastLogIndex;
}
