/** Typical student bugs. Each class adds exactly one to the Raft of the paper. */

import {
  type AppendEntriesBody,
  type AppendEntriesReplyBody,
  type LabCommand,
  type LabEntry,
  type LabNodeClass,
  type LabStage,
  PaperRaft,
  type RequestVoteBody,
  type RequestVoteReplyBody,
  raftWithout,
} from '../../../src/lab/harness/index.ts';
import {
  EmptyHeartbeatRaft,
  NoOpBacktrackingRaft,
  NoOpRaft,
  ReadIndexRaft,
} from './correct-variants.ts';
import { type NamedBug, retryBugs, snapshotBugs } from './planted-snapshot-bugs.ts';

type Bugs = Readonly<Record<string, LabNodeClass>>;

function committingWholeLog(Base: typeof PaperRaft): LabNodeClass {
  return class extends Base {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, request);
      if (request.term !== this.currentTerm || !this.hasPreviousEntry(request)) return;
      const known = Math.min(request.leaderCommit, this.lastLogIndex);
      this.commitIndex = Math.max(this.commitIndex, known);
      this.applyCommitted();
    }
  };
}

/**
 * A base class with hooks, so that a bug can change how entries are applied to the store or how a
 * read is answered.
 */
class StoreRaft extends PaperRaft {
  override applyCommitted(): void {
    for (const index of this.indexesToApply()) {
      const command = this.log[index]?.command;
      this.updateStore(index);
      if (!command || this.role !== 'leader') continue;
      this.send(command.client, { type: 'ClientReply', ok: true, value: this.read(command.key) });
    }
    this.lastApplied = this.commitIndex;
  }

  indexesToApply(): number[] {
    return [...this.log.keys()].slice(this.lastApplied + 1, this.commitIndex + 1);
  }

  updateStore(index: number): void {
    const command = this.log[index]?.command;
    if (command?.op === 'set') this.store.set(command.key, command.value);
  }

  read(key: string): string | null {
    return this.store.get(key) ?? null;
  }
}

const electionBugs: Bugs = {
  'timeouts are not random': raftWithout['random-timeouts'],
  'a vote is counted twice': class extends PaperRaft {
    override countVote(voter: string): void {
      super.countVote(`${voter} ${this.votes.size}`);
    }
  },
  'a vote of an old term is counted': class extends PaperRaft {
    override onRequestVoteReply(from: string, reply: RequestVoteReplyBody): void {
      super.onRequestVoteReply(from, { ...reply, term: Math.max(reply.term, this.currentTerm) });
    }
  },
  'a candidate carries the votes that it received over to its next election': class extends PaperRaft {
    readonly #voters = new Set<string>();
    override countVote(voter: string): void {
      this.votes = this.#voters;
      super.countVote(voter);
    }
  },
  'a refused vote is counted': class extends PaperRaft {
    override onRequestVoteReply(from: string, reply: RequestVoteReplyBody): void {
      super.onRequestVoteReply(from, { ...reply, voteGranted: true });
    }
  },
  'a follower counts late votes': class extends PaperRaft {
    override onRequestVoteReply(from: string, reply: RequestVoteReplyBody): void {
      this.observeTerm(reply.term);
      if (this.role !== 'leader' && reply.voteGranted) this.countVote(from);
    }
  },
  'a node votes twice in a term': class extends PaperRaft {
    override onRequestVote(from: string, request: RequestVoteBody): void {
      if (this.role === 'follower') this.votedFor = null;
      super.onRequestVote(from, request);
    }
  },
  'every AppendEntries clears the vote': class extends PaperRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, request);
      if (request.term !== this.currentTerm) return;
      this.votedFor = null;
      this.persistVote();
    }
  },
  'a new term does not clear the vote': class extends PaperRaft {
    override observeTerm(term: number): void {
      const { votedFor } = this;
      super.observeTerm(term);
      this.votedFor = votedFor;
    }
  },
  'a leader stays leader in a higher term': class extends PaperRaft {
    override observeTerm(term: number): void {
      const { role } = this;
      super.observeTerm(term);
      if (role === 'leader') this.role = role;
    }
  },
  'the quorum size is one less than a majority': class extends PaperRaft {
    override readonly majority = this.peers.length / 2;
  },
  'half of the nodes are a majority': class extends PaperRaft {
    override readonly majority = Math.ceil((this.peers.length + 1) / 2);
  },
  'the quorum size is one more than a majority': class extends PaperRaft {
    override readonly majority = this.peers.length / 2 + 2;
  },
  'a heartbeat does not reset the timer': class extends PaperRaft {
    #isAppending = false;
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      this.#isAppending = true;
      super.onAppendEntries(from, request);
      this.#isAppending = false;
    }
    override resetElectionTimer(): void {
      if (!this.#isAppending) super.resetElectionTimer();
    }
  },
  'a candidate does not yield to a leader': class extends PaperRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      const stays = this.role === 'candidate' && request.term === this.currentTerm;
      super.onAppendEntries(from, request);
      if (stays) this.role = 'candidate';
    }
  },
};

const replicationBugs: Bugs = {
  "a node votes without checking that the candidate's log is up to date":
    raftWithout['vote-restriction'],
  'a voter compares log lengths but ignores last terms': class extends PaperRaft {
    override isUpToDate({ lastLogIndex }: RequestVoteBody): boolean {
      return lastLogIndex >= this.lastLogIndex;
    }
  },
  "a node votes for a candidate with a longer log even if that log's last term is older": class extends PaperRaft {
    override isUpToDate(request: RequestVoteBody): boolean {
      return super.isUpToDate(request) || request.lastLogIndex >= this.lastLogIndex;
    }
  },
  'a vote compares last terms but ignores log length': class extends PaperRaft {
    override isUpToDate({ lastLogTerm }: RequestVoteBody): boolean {
      return lastLogTerm >= this.termAt(this.lastLogIndex);
    }
  },
  'a vote is refused to a shorter log even if its last term is later': class extends PaperRaft {
    override isUpToDate(request: RequestVoteBody): boolean {
      return super.isUpToDate(request) && request.lastLogIndex >= this.lastLogIndex;
    }
  },
  'a batch of ten skips the entries before it': class extends PaperRaft {
    override send(...[dest, body]: Parameters<PaperRaft['send']>): void {
      super.send(
        dest,
        body.type === 'AppendEntries'
          ? { ...body, entries: (body as AppendEntriesBody).entries.slice(-10) }
          : body,
      );
    }
  },
  'an entry of an old term is committed by counting replicas (Figure 8)':
    raftWithout['own-term-commit'],
  'the Figure 8 bug in a node that appends a no-op on election': class extends NoOpRaft {
    override mayCommit(): boolean {
      return true;
    }
  },
  'a follower skips the AppendEntries consistency check': raftWithout['consistency-check'],
  'a heartbeat skips the consistency check': class extends EmptyHeartbeatRaft {
    override hasPreviousEntry(request: AppendEntriesBody): boolean {
      const isHeartbeat = request.entries.length === 0 && request.prevLogIndex <= this.lastLogIndex;
      return isHeartbeat || super.hasPreviousEntry(request);
    }
  },
  'a follower truncates its log on every AppendEntries, even without a conflict':
    raftWithout['conflict-truncation'],
  "a follower keeps entries that conflict with the leader's": class extends PaperRaft {
    override storeEntries(prevLogIndex: number, entries: readonly LabEntry[]): void {
      this.log.push(...entries.slice(this.lastLogIndex - prevLogIndex));
      this.persist('log');
    }
  },
  'entries are appended twice': class extends PaperRaft {
    override storeEntries(_prevLogIndex: number, entries: readonly LabEntry[]): void {
      this.log.push(...entries);
      this.persist('log');
    }
  },
  'an AppendEntries of an old term is accepted': class extends PaperRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, { ...request, term: Math.max(request.term, this.currentTerm) });
    }
  },
  'commitIndex is set to leaderCommit without an upper bound': class extends PaperRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, request);
      if (request.term !== this.currentTerm || !this.hasPreviousEntry(request)) return;
      this.commitIndex = Math.max(this.commitIndex, request.leaderCommit);
      if (this.commitIndex > this.lastLogIndex) throw new RangeError('no such entry');
      this.applyCommitted();
    }
  },
  'a follower caps commitIndex at the end of its log instead of at the last new entry':
    committingWholeLog(PaperRaft),
  'a follower caps commitIndex at the end of its log instead of at the last new entry (with empty heartbeats)':
    committingWholeLog(EmptyHeartbeatRaft),
  'a follower caps commitIndex at the end of its log instead of at the last new entry (with fast backtracking)':
    committingWholeLog(NoOpBacktrackingRaft),
  'a follower overwrites conflicting entries but keeps the entries after them': class extends PaperRaft {
    override storeEntries(prevLogIndex: number, entries: readonly LabEntry[]): void {
      this.log.splice(prevLogIndex + 1, entries.length, ...entries);
      this.persist('log');
    }
  },
  'only the first entry is checked for a conflict': class extends PaperRaft {
    override storeEntries(prevLogIndex: number, entries: readonly LabEntry[]): void {
      super.storeEntries(prevLogIndex, entries.slice(0, 1));
      this.log.push(...entries.slice(this.lastLogIndex - prevLogIndex));
      this.persist('log');
    }
  },
  'each reply adds one to matchIndex': class extends PaperRaft {
    override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
      const next = Math.min(this.nextIndex[from] ?? 1, this.lastLogIndex);
      super.onAppendEntriesReply(from, { ...reply, matchIndex: reply.success ? next : 0 });
    }
  },
  "matchIndex is the leader's own log length": class extends PaperRaft {
    override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
      const matchIndex = reply.success ? this.lastLogIndex : 0;
      super.onAppendEntriesReply(from, { ...reply, matchIndex });
    }
  },
  "matchIndex is the follower's log length": class extends PaperRaft {
    override send(...[dest, body]: Parameters<PaperRaft['send']>): void {
      const isAccepted = body.type === 'AppendEntriesReply' && body.success;
      super.send(dest, isAccepted ? { ...body, matchIndex: this.lastLogIndex } : body);
    }
  },
  'a leader accepts an AppendEntries reply from an old term': class extends PaperRaft {
    override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
      super.onAppendEntriesReply(from, { ...reply, term: Math.max(reply.term, this.currentTerm) });
    }
  },
  'matchIndex is not reset on election': class extends PaperRaft {
    override countVote(voter: string): void {
      const earlier = { ...this.matchIndex };
      super.countVote(voter);
      Object.assign(this.matchIndex, earlier);
    }
  },
  'nextIndex is not reset on election': class extends PaperRaft {
    override countVote(voter: string): void {
      const earlier = { ...this.nextIndex };
      super.countVote(voter);
      Object.assign(this.nextIndex, earlier);
    }
    override sendEntries(peer: string): void {
      if ((this.nextIndex[peer] ?? 1) > this.log.length) throw new RangeError('no such entry');
      super.sendEntries(peer);
    }
  },
  'nextIndex is never decremented': class extends PaperRaft {
    override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
      if (reply.success) super.onAppendEntriesReply(from, reply);
      else this.observeTerm(reply.term);
    }
  },
  'a write is acknowledged before its commit': class extends PaperRaft {
    override onClientRequest(command: LabCommand): void {
      super.onClientRequest(command);
      if (this.role !== 'leader' || command.op !== 'set') return;
      this.send(command.client, { type: 'ClientReply', ok: true });
    }
  },
  'a client is acknowledged even if another entry was committed at its index': class extends PaperRaft {
    readonly #waiting = new Map<number, LabCommand>();
    override onClientRequest(command: LabCommand): void {
      if (this.role === 'leader') this.#waiting.set(this.lastLogIndex + 1, command);
      super.onClientRequest(command);
    }
    override applyCommitted(): void {
      super.applyCommitted();
      for (const [index, { client, key }] of this.#waiting) {
        if (index > this.lastApplied) continue;
        this.#waiting.delete(index);
        this.send(client, { type: 'ClientReply', ok: true, value: this.store.get(key) ?? null });
      }
    }
  },
};

const persistenceBugs: Bugs = {
  'the vote is not persisted': raftWithout['persistent-vote'],
  'the term is not persisted': class extends PaperRaft {
    override persistVote(): void {
      this.persist('votedFor');
    }
  },
  'a vote is persisted only if the RequestVote also raises the term': class extends PaperRaft {
    override onRequestVote(from: string, request: RequestVoteBody): void {
      const { persistVote } = this;
      if (request.term === this.currentTerm) this.persistVote = () => undefined;
      super.onRequestVote(from, request);
      this.persistVote = persistVote;
    }
  },
  'the log is not persisted': class extends PaperRaft {
    override persist(...names: Parameters<PaperRaft['persist']>): void {
      super.persist(...names.filter((name) => name !== 'log'));
    }
  },
  'a leader does not persist its own entries': class extends PaperRaft {
    override persist(...names: Parameters<PaperRaft['persist']>): void {
      super.persist(...names.filter((name) => name !== 'log' || this.role !== 'leader'));
    }
  },
  'a restart commits the whole log': class extends PaperRaft {
    override onStart(): void {
      super.onStart();
      this.commitIndex = this.lastLogIndex;
      this.applyCommitted();
    }
  },
};

const kvBugs: Bugs = {
  'a leader applies a write before it is committed': class extends StoreRaft {
    override onClientRequest(command: LabCommand): void {
      super.onClientRequest(command);
      if (this.role === 'leader') this.updateStore(this.lastLogIndex);
    }
  },
  'reads return values from uncommitted entries': class extends StoreRaft {
    override read(key: string): string | null {
      const sets = this.log.flatMap(({ command }) => (command?.op === 'set' ? command : []));
      return sets.findLast((command) => command.key === key)?.value ?? null;
    }
  },
  'the store is one entry ahead': class extends StoreRaft {
    override updateStore(index: number): void {
      super.updateStore(index);
      super.updateStore(index + 1);
    }
  },
  'when several entries commit together, the first is not applied': class extends StoreRaft {
    override updateStore(index: number): void {
      if (index > this.lastApplied + 1 || index === this.commitIndex) super.updateStore(index);
    }
  },
  'entries that commit together are applied in reverse order': class extends StoreRaft {
    override indexesToApply(): number[] {
      return super.indexesToApply().reverse();
    }
  },
  'the store is updated only on the leader': class extends StoreRaft {
    override updateStore(index: number): void {
      if (this.role === 'leader') super.updateStore(index);
    }
  },
  'the store is not rebuilt after a restart': class extends StoreRaft {
    readonly #indexAtStart = this.lastLogIndex;
    override updateStore(index: number): void {
      if (index > this.#indexAtStart) super.updateStore(index);
    }
  },
  'a restarted node applies its uncommitted entries': class extends StoreRaft {
    override onStart(): void {
      super.onStart();
      for (const index of this.log.keys()) this.updateStore(index);
    }
  },
  'a follower applies the entries that it truncates from its log': class extends StoreRaft {
    override storeEntries(prevLogIndex: number, entries: readonly LabEntry[]): void {
      const logBefore = [...this.log];
      super.storeEntries(prevLogIndex, entries);
      for (const [index, entry] of logBefore.entries()) {
        const { command } = entry;
        if (command?.op === 'set' && entry !== this.log[index])
          this.store.set(command.key, command.value);
      }
    }
  },
  'the store keeps the first value of a key': class extends StoreRaft {
    override updateStore(index: number): void {
      if (!this.store.has(this.log[index]?.command?.key ?? '')) super.updateStore(index);
    }
  },
  'a leader serves reads without confirming its leadership': class extends PaperRaft {
    override onClientRequest(command: LabCommand): void {
      const value = this.store.get(command.key) ?? null;
      if (command.op === 'set' || this.role !== 'leader') super.onClientRequest(command);
      else this.send(command.client, { type: 'ClientReply', ok: true, value });
    }
  },
  'a follower serves reads from its local store': class extends PaperRaft {
    override onClientRequest(command: LabCommand): void {
      const value = this.store.get(command.key) ?? null;
      if (command.op === 'set' || this.role === 'leader') super.onClientRequest(command);
      else this.send(command.client, { type: 'ClientReply', ok: true, value });
    }
  },
  'a read does not wait for a round of heartbeats': class extends ReadIndexRaft {
    override isConfirmed(): boolean {
      return true;
    }
  },
  'a new leader serves reads before it has committed an entry of its own term': class extends ReadIndexRaft {
    override knowsAllCommits(): boolean {
      return true;
    }
  },
};

function classesOf(bugs: Readonly<Record<string, NamedBug>>): Bugs {
  return Object.fromEntries(Object.entries(bugs).map(([name, [, NodeClass]]) => [name, NodeClass]));
}

/** The bugs, keyed by the earliest stage that can detect them. */
export const plantedBugs: Readonly<Record<LabStage, Bugs>> = {
  election: electionBugs,
  replication: replicationBugs,
  persistence: persistenceBugs,
  kv: kvBugs,
  retries: classesOf(retryBugs),
  snapshots: classesOf(snapshotBugs),
};
