/**
 * A Raft node that implements exactly Figure 2 of the paper. Numbers in parentheses are the paper's sections. Each rule
 * that a challenge removes is a separate method.
 */

import type {
  AppendEntriesBody,
  AppendEntriesReplyBody,
  LabCommand,
  LabEntry,
  RequestVoteBody,
  RequestVoteReplyBody,
} from '../cluster/protocol.ts';
import { LabNode } from './plumbing.ts';

export class PaperRaft extends LabNode {
  votes = new Set<string>();
  store = new Map<string, string>();

  // Rules for all servers (Raft paper, Figure 2)

  onStart(): void {
    this.resetElectionTimer();
  }

  /** Timeouts are random, so that one node usually times out well before the others (Raft paper 5.2). */
  resetElectionTimer(): void {
    this.setElectionTimer(150 + 150 * this.random);
  }

  /** A node that sees a higher term adopts it and becomes a follower (Raft paper 5.1). */
  observeTerm(term: number): void {
    if (term <= this.currentTerm) return;
    this.currentTerm = term;
    this.votedFor = null;
    this.role = 'follower';
    this.leaderId = null;
    this.persistVote();
  }

  /** The vote must survive a restart, or the node could vote twice in one term (Raft paper 5.2). */
  persistVote(): void {
    this.persist('currentTerm', 'votedFor');
  }

  termAt(index: number): number {
    return this.log[index]?.term ?? -1;
  }

  applyCommitted(): void {
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied += 1;
      const command = this.log[this.lastApplied]?.command;
      if (!command) continue;
      if (command.op === 'set') this.store.set(command.key, command.value);
      const value = this.store.get(command.key) ?? null;
      if (this.role === 'leader')
        this.send(command.client, { type: 'ClientReply', ok: true, value });
    }
  }

  // Rules for elections (Raft paper 5.2)

  onElectionTimeout(): void {
    this.observeTerm(this.currentTerm + 1);
    this.role = 'candidate';
    this.votedFor = this.id;
    this.persistVote();
    this.resetElectionTimer();
    this.votes = new Set();
    const { currentTerm: term, id: candidateId, lastLogIndex } = this;
    const lastLogTerm = this.termAt(lastLogIndex);
    for (const peer of this.peers) {
      this.send(peer, { type: 'RequestVote', term, candidateId, lastLogIndex, lastLogTerm });
    }
    this.countVote(this.id);
  }

  onRequestVote(from: string, request: RequestVoteBody): void {
    this.observeTerm(request.term);
    const isFree = this.votedFor === null || this.votedFor === request.candidateId;
    const voteGranted = request.term === this.currentTerm && isFree && this.isUpToDate(request);
    if (voteGranted) {
      this.votedFor = request.candidateId;
      this.persistVote();
      this.resetElectionTimer();
    }
    this.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });
  }

  /** Whether the candidate's log is at least as up to date as ours: by last term, then length (Raft paper 5.4.1). */
  isUpToDate({ lastLogTerm, lastLogIndex }: RequestVoteBody): boolean {
    const ownTerm = this.termAt(this.lastLogIndex);
    return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= this.lastLogIndex);
  }

  onRequestVoteReply(from: string, reply: RequestVoteReplyBody): void {
    this.observeTerm(reply.term);
    if (this.role !== 'candidate' || reply.term !== this.currentTerm) return;
    if (reply.voteGranted) this.countVote(from);
  }

  countVote(voter: string): void {
    this.votes.add(voter);
    if (this.votes.size < this.majority) return;
    this.role = 'leader';
    this.leaderId = this.id;
    for (const peer of this.peers) {
      this.nextIndex[peer] = this.lastLogIndex + 1;
      this.matchIndex[peer] = 0;
    }
    this.onHeartbeatTimeout();
  }

  // Rules for followers (Raft paper 5.3)

  onAppendEntries(from: string, request: AppendEntriesBody): void {
    this.observeTerm(request.term);
    const reply = { type: 'AppendEntriesReply', term: this.currentTerm } as const;
    if (request.term === this.currentTerm) {
      this.role = 'follower';
      this.leaderId = request.leaderId;
      this.resetElectionTimer();
    }
    if (request.term < this.currentTerm || !this.hasPreviousEntry(request)) {
      this.send(from, { ...reply, success: false });
      return;
    }
    this.storeEntries(request.prevLogIndex, request.entries);
    const matchIndex = request.prevLogIndex + request.entries.length;
    this.commitIndex = Math.max(this.commitIndex, Math.min(request.leaderCommit, matchIndex));
    this.applyCommitted();
    this.send(from, { ...reply, success: true, matchIndex });
  }

  /** The AppendEntries consistency check. Logs with the same term at an index are identical up to that index. */
  hasPreviousEntry({ prevLogIndex, prevLogTerm }: AppendEntriesBody): boolean {
    return this.termAt(prevLogIndex) === prevLogTerm;
  }

  /** Appends entries, truncating the log only on a term conflict: a delayed request must not remove newer entries. */
  storeEntries(prevLogIndex: number, entries: readonly LabEntry[]): void {
    for (const [at, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + at;
      if (this.termAt(index) === entry.term) continue;
      this.log = [...this.log.slice(0, index), entry];
      this.persist('log');
    }
  }

  // Rules for leaders (Raft paper 5.3, 5.4)

  /** Even reads go through the log, as a leader may have been replaced without knowing it (Raft paper, section 8). */
  onClientRequest(command: LabCommand): void {
    if (this.role !== 'leader') {
      this.send(command.client, { type: 'ClientReply', ok: false, leaderId: this.leaderId });
      return;
    }
    this.log.push({ term: this.currentTerm, command });
    this.persist('log');
    this.onHeartbeatTimeout();
    this.advanceCommitIndex();
  }

  onHeartbeatTimeout(): void {
    for (const peer of this.peers) this.sendEntries(peer);
  }

  sendEntries(peer: string): void {
    const { currentTerm: term, id: leaderId, commitIndex: leaderCommit } = this;
    const prevLogIndex = (this.nextIndex[peer] ?? 1) - 1;
    const previous = { prevLogIndex, prevLogTerm: this.termAt(prevLogIndex) };
    const entries = this.log.slice(prevLogIndex + 1);
    this.send(peer, { type: 'AppendEntries', term, leaderId, ...previous, entries, leaderCommit });
  }

  onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
    this.observeTerm(reply.term);
    if (this.role !== 'leader' || reply.term !== this.currentTerm) return;
    // Replies may come late or twice, so neither index falls below what is known to match.
    const matchIndex = Math.max(this.matchIndex[from] ?? 0, reply.matchIndex ?? 0);
    const stepBack = (this.nextIndex[from] ?? 1) - 1;
    this.matchIndex[from] = matchIndex;
    this.nextIndex[from] = reply.success ? matchIndex + 1 : Math.max(matchIndex + 1, stepBack);
    if (reply.success) this.advanceCommitIndex();
    else this.sendEntries(from);
  }

  advanceCommitIndex(): void {
    for (let index = this.commitIndex + 1; index <= this.lastLogIndex; index += 1) {
      const copies = 1 + this.peers.filter((peer) => (this.matchIndex[peer] ?? 0) >= index).length;
      if (copies >= this.majority && this.mayCommit(index)) this.commitIndex = index;
    }
    this.applyCommitted();
  }

  /** Never commit an earlier term's entry by counting replicas: it may be overwritten (Raft paper 5.4.2, Figure 8). */
  mayCommit(index: number): boolean {
    return this.termAt(index) === this.currentTerm;
  }
}
