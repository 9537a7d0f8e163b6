/**
 * Membership changes by one server at a time (4.1, 4.2.1, 4.2.2): which change is allowed, and what
 * follows once it is committed. Retrying and waiting for the result is left to the replica.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { unreachable } from '../../base/index.ts';
import {
  encodeConfiguration,
  isMember,
  isVoter,
  membersMax,
  peersOf,
  sharesAddress,
} from '../configuration.ts';
import { newProgress } from '../progress.ts';
import { appendToOwnLog, sendCommitIndex } from '../replication.ts';
import { becomeFollower } from '../roles.ts';
import type { Leadership, RaftState } from '../state.ts';
import type { AddressesById, Configuration, LogIndex, NodeId, StoreIdsById } from '../types.ts';
import { startRound } from './read-index.ts';
import { bestTransferTarget, sendTimeoutNow } from './transfer.ts';

/** A membership change. It affects only one server, so that the old and new majorities always overlap (4.1). */
export type MembershipChange =
  /** A server that is to become a voter first receives the log as a learner (4.2.1). */
  | { readonly type: 'addLearner'; readonly id: NodeId; readonly address?: string }
  | { readonly type: 'promote'; readonly id: NodeId }
  | { readonly type: 'remove'; readonly id: NodeId };

/**
 * The reason for a refusal. `notReady`: the leader has not committed an entry of its term yet, the
 * last change is not committed, or the leader is about to hand over. `notCaughtUp`: the learner
 * lacks too many entries. `lastVoter`: no voter would be left. `addressTaken`: another member has
 * the address, and two nodes cannot listen there. `tooManyMembers`: see `membersMax`.
 */
export type MembershipRefusal =
  | 'notLeader'
  | 'notReady'
  | 'notCaughtUp'
  | 'notMember'
  | 'lastVoter'
  | 'addressTaken'
  | 'tooManyMembers';

/** The index of the new configuration entry (or of the current one, if nothing changed), or a refusal. */
export type ProposeChangeResult =
  { readonly index: LogIndex } | { readonly refusal: MembershipRefusal };

/** Appends a configuration entry for the change, which takes effect immediately (4.1). */
export function proposeChange(state: RaftState, change: MembershipChange): ProposeChangeResult {
  const { leadership, log } = state;
  if (!leadership) return { refusal: 'notLeader' };
  const refusal = refusalOfAll(state, leadership) ?? refusalOf(state, change);
  if (refusal) return { refusal };
  // If the previous membership change has just committed, stop replicating to the peers that it removed. Otherwise that
  // would be delayed until the new change commits.
  maybeFinishChange(state);
  const before = log.configuration;
  const next = configurationAfter(before, change);
  if (next === null) return { index: log.configurationIndex };
  const index = appendToOwnLog(state, 'configuration', encodeConfiguration(next));
  const joining = peersOf(next, state.id).filter((peer) => !isMember(before, peer));
  if (joining.length > 0) beginProgress(state, leadership, joining);
  return { index };
}

/** Returns the voters that proposing the change now would leave. Null if it would be refused, or have no effect. */
export function votersAfter(state: RaftState, change: MembershipChange): readonly NodeId[] | null {
  const { leadership, log } = state;
  if (!leadership || refusalOfAll(state, leadership) || refusalOf(state, change)) return null;
  return configurationAfter(log.configuration, change)?.voters ?? null;
}

/**
 * Resets the leader's replication progress for joining servers, even former members, whose disks may have been wiped.
 * Also starts a new heartbeat round, whose number tells their new replies from delayed ones sent before they rejoined.
 */
function beginProgress(
  state: RaftState,
  { progress, rounds }: Leadership,
  joining: readonly NodeId[],
): void {
  startRound(state);
  for (const peer of joining) {
    progress.set(peer, newProgress(state.log.lastIndex, state.nowMs, rounds.latest));
  }
}

/**
 * Appends a configuration entry that changes only members' addresses. Majorities are unaffected, but like any
 * configuration change it must wait until the previous one is committed.
 */
export function proposeAddresses(state: RaftState, moved: AddressesById): ProposeChangeResult {
  return proposeDetails(state, 'addresses', moved);
}

/** As `proposeAddresses`, for members' store ids. */
export function proposeStoreIds(state: RaftState, storeIds: StoreIdsById): ProposeChangeResult {
  return proposeDetails(state, 'storeIds', storeIds);
}

function proposeDetails(
  state: RaftState,
  field: 'addresses' | 'storeIds',
  changed: AddressesById | StoreIdsById,
): ProposeChangeResult {
  const { leadership, log } = state;
  if (!leadership) return { refusal: 'notLeader' };
  const notReady = refusalOfAll(state, leadership);
  if (notReady) return { refusal: notReady };
  maybeFinishChange(state);
  const before = log.configuration;
  const ids = Object.keys(changed) as NodeId[];
  if (ids.some((id) => !isMember(before, id))) return { refusal: 'notMember' };
  if (ids.every((id) => before[field]?.[id] === changed[id]))
    return { index: log.configurationIndex };
  const details = { ...before[field], ...changed };
  if (field === 'addresses' && ids.some((id) => sharesAddress(details, id)))
    return { refusal: 'addressTaken' };
  const data = encodeConfiguration({ ...before, [field]: details });
  return { index: appendToOwnLog(state, 'configuration', data) };
}

/** Returns `notReady` while this leader may not make any configuration change. */
function refusalOfAll(state: RaftState, leadership: Leadership): MembershipRefusal | null {
  const { log, commitIndex } = state;
  if (leadership.transfer) return 'notReady';
  // Wait until this term's no-op is committed. Otherwise two leaders could each use a different new configuration, with
  // disjoint majorities (the erratum to 4.1, raft-dev 2015).
  const isReady = commitIndex >= leadership.noopIndex && commitIndex >= log.configurationIndex;
  // A leader that was just removed from the cluster may not change the membership: it is about to step down.
  return isReady && isVoter(state.configuration, state.id) ? null : 'notReady';
}

function refusalOf(state: RaftState, change: MembershipChange): MembershipRefusal | null {
  const { configuration } = state;
  const { id } = change;
  switch (change.type) {
    case 'addLearner':
      return refusalOfLearner(configuration, change);
    case 'promote':
      if (!isMember(configuration, id)) return 'notMember';
      return isVoter(configuration, id) || isCaughtUp(state, id) ? null : 'notCaughtUp';
    case 'remove':
      return isVoter(configuration, id) && configuration.voters.length === 1 ? 'lastVoter' : null;
    default:
      return unreachable(change);
  }
}

function refusalOfLearner(
  { voters, learners, addresses }: Configuration,
  { id, address }: Extract<MembershipChange, { readonly type: 'addLearner' }>,
): MembershipRefusal | null {
  const members = [...voters, ...learners];
  if (!members.includes(id) && members.length >= membersMax) return 'tooManyMembers';
  if (address === undefined) return null;
  return sharesAddress({ ...addresses, [id]: address }, id) ? 'addressTaken' : null;
}

/** True when a learner is close enough to the end of the log to be promoted without delaying commits (4.2.1). */
function isCaughtUp({ leadership, log, options }: RaftState, id: NodeId): boolean {
  const progress = leadership?.progress.get(id);
  if (progress?.mode !== 'replicate') return false;
  return log.lastIndex - progress.matchIndex <= options.promotionLagEntriesMax;
}

/** Returns the configuration after the change, or null when the change would have no effect. */
function configurationAfter(before: Configuration, change: MembershipChange): Configuration | null {
  const { id } = change;
  const voters = without(before.voters, id);
  const learners = without(before.learners, id);
  switch (change.type) {
    case 'addLearner':
      return withLearnerAdded(before, id, change.address);
    case 'promote':
      return isVoter(before, id) ? null : { ...before, voters: [...voters, id], learners };
    case 'remove': {
      if (!isMember(before, id)) return null;
      const { [id]: _address, ...addresses } = before.addresses ?? {};
      const { [id]: _storeId, ...storeIds } = before.storeIds ?? {};
      return {
        voters,
        learners,
        ...(before.addresses && { addresses }),
        ...(before.storeIds && { storeIds }),
      };
    }
    default:
      return unreachable(change);
  }
}

/** Adds a new server as a learner, or gives a member its new address. */
function withLearnerAdded(
  before: Configuration,
  id: NodeId,
  address?: string,
): Configuration | null {
  const isNew = !isMember(before, id);
  const hasMoved = address !== undefined && before.addresses?.[id] !== address;
  if (!isNew && !hasMoved) return null;
  const next = isNew ? { ...before, learners: [...before.learners, id] } : before;
  return hasMoved ? { ...next, addresses: { ...before.addresses, [id]: address } } : next;
}

function without(ids: readonly NodeId[], id: NodeId): NodeId[] {
  return ids.filter((other) => other !== id);
}

/** Once a configuration is committed, stops replicating to removed peers, and steps down if removed (4.2.2). */
export function maybeFinishChange(state: RaftState): void {
  const { leadership, log, commitIndex } = state;
  if (!leadership || leadership.settledConfigurationIndex === log.configurationIndex) return;
  if (commitIndex < log.configurationIndex) return;
  leadership.settledConfigurationIndex = log.configurationIndex;
  finishChange(state, leadership);
}

function finishChange(state: RaftState, leadership: Leadership): void {
  const { configuration } = state;
  for (const peer of [...leadership.progress.keys()]) {
    if (isMember(configuration, peer)) continue;
    // The last message to the peer: it learns that its removal is committed, and will not campaign.
    sendCommitIndex(state, peer);
    leadership.progress.delete(peer);
  }
  if (isVoter(configuration, state.id)) return;
  const target = bestTransferTarget(state);
  if (target) sendTimeoutNow(state, target);
  becomeFollower(state, state.currentTerm, null, { type: 'removed' });
}
