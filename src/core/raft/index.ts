/**
 * The public interface of src/core/raft: other folders import consensus only from here. Readers start
 * with README.md.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

export { lagMsMax } from './catch-up.js';
export {
  decodeConfiguration,
  isMember,
  membersMax,
  peersOf,
  sharesAddress,
} from './configuration.js';
export type { RaftEvent } from './events.js';
export type { AdminCommand, AdminOutcome, AdminRefusal } from './extensions/admin-command.js';
export { awaitsDiskTest } from './extensions/disk-test.js';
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
} from './extensions/health.js';
export { isLateVoteWarning } from './extensions/late-votes.js';
export type { MembershipChange, MembershipRefusal } from './extensions/membership.js';
export { votersAfter } from './extensions/membership.js';
export { hasLease, leaseShare } from './extensions/read-index.js';
export { diskWaitIntervalMs } from './extensions/slow-disk.js';
export { bestTransferTarget, startTransfer } from './extensions/transfer.js';
export { MemoryDisk, newMemoryDisk } from './memory/memory-disk.js';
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
} from './messages.js';
export { defaultRaftOptions, type RaftOptions } from './options.js';
export { isHardStateDurable } from './outbox.js';
export type { Persist, SnapshotDrop, SnapshotInstall, SnapshotPersist } from './persist.js';
export type { Progress, ProgressMode } from './progress.js';
export { majority } from './quorum.js';
export { Raft } from './raft.js';
export type { Ready } from './ready.js';
export type {
  CampaignReason,
  ConflictReason,
  FollowerReason,
  LogEnds,
  VoteRefusal,
  VoteTally,
} from './reasons.js';
export { appendToOwnLog } from './replication.js';
export { resetElectionTimer } from './roles.js';
export type { ChunkRequest, Leadership, RaftState, ReadResult } from './state.js';
export { tallyOf } from './tally.js';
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
} from './types.js';
