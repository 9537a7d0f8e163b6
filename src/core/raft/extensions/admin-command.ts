/**
 * The administrative commands of an operator, and how they can end. These are types only: the
 * replica carries the commands out (src/core/replica/pending-admin-requests.ts).
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import type { NodeId } from '../types.ts';
import type { MembershipChange, MembershipRefusal } from './membership.ts';

/** A command about the cluster itself, not about its data. */
export type AdminCommand =
  /** Takes a snapshot on the node that receives the command (dissertation chapter 5). */
  | { readonly type: 'snapshot' }
  /** Transfers leadership to `target` (3.10). Like membership changes, it must be sent to the leader. */
  | { readonly type: 'transfer'; readonly target: NodeId }
  /** Adds a server as a learner, and promotes it once it has caught up (4.2.1). */
  | ({ readonly type: 'addVoter'; readonly id: NodeId; readonly address?: string } & Forcible)
  | (MembershipChange & Forcible);

/** With `force`, a membership change is made even if the healthy voters are no majority afterwards. */
type Forcible = { readonly force?: boolean };

/**
 * The result of an admin command. `done`: it took effect, now or earlier. `nothingNew`: there is nothing new to
 * snapshot. `notLeader`: it may or may not take effect, and is safe to retry. `failed`: the target of a leadership
 * transfer did not take over. `timedOut`: it may still take effect.
 */
export type AdminOutcome =
  | { readonly type: 'done' | 'nothingNew' | 'failed' | 'timedOut' }
  | { readonly type: 'notLeader'; readonly leader: NodeId | null }
  | {
      readonly type: 'refused';
      readonly reason: AdminRefusal;
      /** The voters that do not answer the leader. */
      readonly silent?: readonly NodeId[];
      /** The voters that answer, but are behind or do not complete a write in time. Absent when there are none. */
      readonly lagging?: readonly NodeId[];
      /** The server of an `addVoter` that has become a learner, so that only its promotion is refused. */
      readonly learner?: NodeId;
    };

/** Why an admin command was rejected. `busy`: too many are in progress. `noQuorum`: too few voters are healthy. */
export type AdminRefusal =
  | Exclude<MembershipRefusal, 'notLeader' | 'notReady' | 'notCaughtUp'>
  | 'busy'
  | 'diskFailed'
  | 'noQuorum';
