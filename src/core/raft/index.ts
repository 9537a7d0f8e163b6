/**
 * The public interface of src/core/raft: other folders import consensus only from here. Readers start
 * with README.md.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

export { lagMsMax } from './catch-up.ts';
export {
  decodeConfiguration,
  isMember,
  membersMax,
  peersOf,
  sharesAddress,
  storeIdOf,
} from './configuration.ts';
export type { RaftEvent } from './events.ts';
export type { AdminCommand, AdminOutcome, AdminRefusal } from './extensions/admin-command.ts';
export { awaitsDiskTest } from './extensions/disk-test.ts';
export {
  type HealthProblem,
  hasSlowDisk,
  healthProblems,
  hungWriteMs,
  isCaughtUp,
  isDiskBlockingCommits,
  ownHealthProblem,
  peerHealthProblem,
  readableUntilMs,
} from './extensions/health.ts';
export { isLateVoteWarning } from './extensions/late-votes.ts';
export type { MembershipChange, MembershipRefusal } from './extensions/membership.ts';
export { votersAfter } from './extensions/membership.ts';
export { hasLease, leaseShare } from './extensions/read-index.ts';
export { diskWaitIntervalMs } from './extensions/slow-disk.ts';
export {
  type StoreClaim,
  type StoreConflict,
  storeClaim,
  storeConflict,
} from './extensions/store-ids.ts';
export { bestTransferTarget, startTransfer } from './extensions/transfer.ts';
export { MemoryDisk, newMemoryDisk } from './memory/memory-disk.ts';
export type {
  AppendEntries,
  AppendEntriesReply,
  InstallSnapshot,
  InstallSnapshotReply,
  LeadershipProof,
  LongTurn,
  Message,
  PreVote,
  PreVoteReply,
  ReadIndex,
  ReadIndexReply,
  Rejection,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
} from './messages.ts';
export { defaultRaftOptions, type RaftOptions } from './options.ts';
export { isHardStateDurable } from './outbox.ts';
export type { Persist, SnapshotDrop, SnapshotInstall, SnapshotPersist } from './persist.ts';
export type { Progress, ProgressMode } from './progress.ts';
export { majority } from './quorum.ts';
export { Raft } from './raft.ts';
export type { Ready } from './ready.ts';
export type {
  CampaignReason,
  ConflictReason,
  FollowerReason,
  LogEnds,
  VoteRefusal,
  VoteTally,
} from './reasons.ts';
export { appendToOwnLog } from './replication.ts';
export { resetElectionTimer } from './roles.ts';
export type { ChunkRequest, Leadership, RaftState, ReadResult } from './state.ts';
export { tallyOf } from './tally.ts';
export {
  type AddressesById,
  beforeLog,
  type Configuration,
  type DurableState,
  type Entry,
  type EntryKind,
  entryBytes,
  type HardState,
  type LogBase,
  type LogIndex,
  type NodeId,
  nodeId,
  noTerm,
  predecessor,
  type ReadMode,
  type Role,
  type SnapshotChunk,
  successor,
  type Term,
} from './types.ts';
