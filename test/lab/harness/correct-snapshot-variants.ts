/** Different correct implementations of the `retries` and `snapshots` stages. */

import type {
  AppendEntriesBody,
  AppendEntriesReplyBody,
  CustomMessage,
  LabCommand,
  LabNodeClass,
} from '../../../src/lab/harness/index.ts';
import { RetryRaft, type Snapshot, SnapshotRaft } from './snapshot-raft.ts';

export const retryVariants: Readonly<Record<string, LabNodeClass>> = {
  'skips duplicate commands at apply time': RetryRaft,
  'any node answers a retry of an applied write': class extends RetryRaft {
    override onClientRequest(command: LabCommand): void {
      if (this.applied.has(command.client)) this.reply(command);
      else super.onClientRequest(command);
    }
  },
  'logs every copy of a forwarded command': class extends RetryRaft {
    override onClientRequest(command: LabCommand): void {
      if (this.role === 'leader' || !this.leaderId) super.onClientRequest(command);
      else this.send(this.leaderId, { type: 'Forward', command });
    }
    override onMessage(_: string, { command }: CustomMessage): void {
      if (this.role === 'leader') super.onClientRequest(command as LabCommand);
    }
  },
};

export const snapshotVariants: Readonly<Record<string, LabNodeClass>> = {
  'follows Figure 13': SnapshotRaft,
  'takes snapshots without being asked': class extends SnapshotRaft {
    override applyCommitted(): void {
      super.applyCommitted();
      if (this.lastApplied > this.snapshotIndex + 1) this.onTakeSnapshot();
    }
  },
  'takes no new snapshot between sending one and the next heartbeat': class extends SnapshotRaft {
    isSending = false;
    override sendSnapshot(peer: string): void {
      this.isSending = true;
      super.sendSnapshot(peer);
    }
    override onHeartbeatTimeout(): void {
      this.isSending = false;
      super.onHeartbeatTimeout();
    }
    override onTakeSnapshot(): void {
      if (!this.isSending) super.onTakeSnapshot();
    }
  },
  'applies its own log instead of installing a matching snapshot': class extends SnapshotRaft {
    override install(snapshot: Snapshot): void {
      if (this.keepsSuffix(snapshot)) {
        this.commitIndex = snapshot.lastIncludedIndex;
        this.applyCommitted();
      } else super.install(snapshot);
    }
  },
  'replies with its commitIndex to an AppendEntries for compacted entries': class extends SnapshotRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      const { currentTerm: term, commitIndex: matchIndex } = this;
      if (request.term !== term || request.prevLogIndex >= this.snapshotIndex) {
        super.onAppendEntries(from, request);
        return;
      }
      this.role = 'follower';
      this.resetElectionTimer();
      this.send(from, { type: 'AppendEntriesReply', term, success: true, matchIndex });
    }
  },
  'sends each entry once, and a no-op when elected': class extends SnapshotRaft {
    override countVote(voter: string): void {
      super.countVote(voter);
      if (this.role !== 'leader') return;
      this.log.push({ term: this.currentTerm, command: null });
      this.persist('log');
    }
    override sendEntries(peer: string): void {
      super.sendEntries(peer);
      this.nextIndex[peer] = this.lastLogIndex + 1;
    }
    override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
      if (!reply.success) this.nextIndex[from] = 1;
      super.onAppendEntriesReply(from, reply);
    }
  },
};
