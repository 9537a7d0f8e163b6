/**
 * Correct nodes whose design choices differ from the Raft paper's. The grader must never report a
 * failure for any of them.
 */

import {
  type AppendEntriesBody,
  type AppendEntriesReplyBody,
  type LabAnswer,
  type LabCommand,
  type LabInput,
  type LabNodeClass,
  type LabStage,
  PaperRaft,
} from '../../../src/lab/harness/index.ts';
import { retryVariants, snapshotVariants } from './correct-snapshot-variants.ts';

type Sent = Parameters<PaperRaft['send']>;

export class NoOpRaft extends PaperRaft {
  override onHeartbeatTimeout(): void {
    if (this.termAt(this.lastLogIndex) !== this.currentTerm) {
      this.log.push({ term: this.currentTerm, command: null });
      this.persist('log');
    }
    super.onHeartbeatTimeout();
  }
}

/**
 * Serves reads without writing to the log (section 8 of the paper). Each AppendEntries carries a
 * round number, which the reply echoes.
 */
export class ReadIndexRaft extends NoOpRaft {
  #round = 0;
  #roundToRepeat = 0;
  #confirmed = new Map<string, number>();
  #reads: { readonly command: LabCommand; readonly round: number }[] = [];

  override observeTerm(term: number): void {
    if (term > this.currentTerm) [this.#reads, this.#confirmed] = [[], new Map()];
    super.observeTerm(term);
  }

  override send(...[dest, body]: Sent): void {
    const round = body.type === 'AppendEntries' ? this.#round : this.#roundToRepeat;
    super.send(dest, body.type.startsWith('Append') ? Object.assign({ round }, body) : body);
  }

  override onAppendEntries(from: string, request: AppendEntriesBody & { round?: number }): void {
    this.#roundToRepeat = request.term < this.currentTerm ? 0 : (request.round ?? 0);
    super.onAppendEntries(from, request);
  }

  override onClientRequest(command: LabCommand): void {
    if (command.op === 'set' || this.role !== 'leader') {
      super.onClientRequest(command);
      return;
    }
    this.#round += 1;
    this.#reads.push({ command, round: this.#round });
    this.onHeartbeatTimeout();
    this.#serveReads();
  }

  override onAppendEntriesReply(
    from: string,
    reply: AppendEntriesReplyBody & { round?: number },
  ): void {
    super.onAppendEntriesReply(from, reply);
    if (this.role !== 'leader' || reply.term !== this.currentTerm) return;
    this.#confirmed.set(from, Math.max(this.#confirmed.get(from) ?? 0, reply.round ?? 0));
    this.#serveReads();
  }

  isConfirmed(round: number): boolean {
    return (
      1 + [...this.#confirmed.values()].filter((seen) => seen >= round).length >= this.majority
    );
  }

  knowsAllCommits(): boolean {
    return this.termAt(this.commitIndex) === this.currentTerm;
  }

  #serveReads(): void {
    const ready = this.#reads.filter(
      ({ round }) => this.knowsAllCommits() && this.isConfirmed(round),
    );
    this.#reads = this.#reads.filter((read) => !ready.includes(read));
    for (const { client, key } of ready.map(({ command }) => command)) {
      this.send(client, { type: 'ClientReply', ok: true, value: this.store.get(key) ?? null });
    }
  }
}

/**
 * Sends heartbeats without entries, and sends entries only when a reply shows that they are
 * missing.
 */
export class EmptyHeartbeatRaft extends PaperRaft {
  #isBeating = false;

  override answer(input: LabInput): LabAnswer {
    this.#isBeating = input.body.type === 'HeartbeatTimeout';
    return super.answer(input);
  }

  override send(...[dest, body]: Sent): void {
    const isHeartbeat = this.#isBeating && body.type === 'AppendEntries';
    super.send(dest, isHeartbeat ? { ...body, entries: [] } : body);
  }

  override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
    super.onAppendEntriesReply(from, reply);
    const isBehind = reply.success && (this.matchIndex[from] ?? 0) < this.lastLogIndex;
    if (this.role === 'leader' && isBehind) this.sendEntries(from);
  }
}

class FastBacktrackingRaft extends PaperRaft {
  #conflictIndex = 1;

  override onAppendEntries(from: string, request: AppendEntriesBody): void {
    const term = this.log[request.prevLogIndex]?.term;
    const first = this.log.findIndex((entry) => entry.term === term);
    this.#conflictIndex = first < 0 ? this.log.length : Math.max(1, first);
    super.onAppendEntries(from, request);
  }

  override send(...[dest, body]: Sent): void {
    const isRefusal = body.type === 'AppendEntriesReply' && !body.success;
    super.send(
      dest,
      isRefusal ? Object.assign({ conflictIndex: this.#conflictIndex }, body) : body,
    );
  }

  override onAppendEntriesReply(
    from: string,
    reply: AppendEntriesReplyBody & { conflictIndex?: number },
  ): void {
    if (reply.conflictIndex && reply.term === this.currentTerm) {
      this.nextIndex[from] = Math.min(reply.conflictIndex + 1, this.nextIndex[from] ?? 1);
    }
    super.onAppendEntriesReply(from, reply);
  }
}

export class NoOpBacktrackingRaft extends FastBacktrackingRaft {
  override onHeartbeatTimeout(): void {
    NoOpRaft.prototype.onHeartbeatTimeout.call(this);
  }
}

class OneEntryRaft extends PaperRaft {
  override send(...[dest, body]: Sent): void {
    const isAppend = body.type === 'AppendEntries';
    super.send(
      dest,
      isAppend ? { ...body, entries: (body.entries as unknown[]).slice(0, 1) } : body,
    );
  }
}

function sendingOnlyOnHeartbeats(Base: typeof PaperRaft): typeof PaperRaft {
  return class extends Base {
    #isBeating = false;
    override answer(input: LabInput): LabAnswer {
      this.#isBeating = input.body.type === 'HeartbeatTimeout';
      return super.answer(input);
    }
    override sendEntries(peer: string): void {
      if (this.#isBeating) super.sendEntries(peer);
    }
  };
}

function withTimeouts(msMin: number, msMax: number): LabNodeClass {
  return class extends PaperRaft {
    override resetElectionTimer(): void {
      this.setElectionTimer(msMin + (msMax - msMin) * this.random);
    }
  };
}

class ForgetfulRaft extends PaperRaft {
  override persist(): void {
    // Does nothing, like a student's node before the persistence stage.
  }
}

const finishedNodes: Readonly<Record<string, LabNodeClass>> = {
  "the paper's Raft": PaperRaft,
  'fast backtracking': FastBacktrackingRaft,
  'a no-op on election': NoOpRaft,
  'a no-op and fast backtracking': NoOpBacktrackingRaft,
  'one entry per message': OneEntryRaft,
  'sends only on heartbeats': sendingOnlyOnHeartbeats(PaperRaft),
  'one entry per heartbeat': sendingOnlyOnHeartbeats(OneEntryRaft),
  'heartbeats without entries': EmptyHeartbeatRaft,
  'reads by ReadIndex': ReadIndexRaft,
  'timeouts of 100 to 130 ms': withTimeouts(100, 130),
  'timeouts of 1 to 2 s': withTimeouts(1000, 2000),
  'timeouts of 5 to 10 s': withTimeouts(5000, 10_000),
  'optimistic nextIndex': class extends PaperRaft {
    override sendEntries(peer: string): void {
      super.sendEntries(peer);
      this.nextIndex[peer] = this.lastLogIndex + 1;
    }
    override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
      if (!reply.success) this.nextIndex[from] = 1;
      super.onAppendEntriesReply(from, reply);
    }
  },
  'refuses waiting clients when it steps down': class extends PaperRaft {
    override observeTerm(term: number): void {
      const stepsDown = term > this.currentTerm && this.role === 'leader';
      for (const { command } of stepsDown ? this.log.slice(this.lastApplied + 1) : []) {
        if (command) this.send(command.client, { type: 'ClientReply', ok: false });
      }
      super.observeTerm(term);
    }
  },
  'replies with its highest matchIndex of the term': class extends PaperRaft {
    matched = new Map<number, number>();
    override send(...[dest, body]: Sent): void {
      if (body.type !== 'AppendEntriesReply' || !body.success) {
        super.send(dest, body);
        return;
      }
      const matchIndex = Math.max(Number(body.matchIndex), this.matched.get(this.currentTerm) ?? 0);
      this.matched.set(this.currentTerm, matchIndex);
      super.send(dest, { ...body, matchIndex });
    }
  },
  'lets commitIndex and matchIndex decrease, as Figure 2 allows': class extends PaperRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      const { term, leaderCommit, prevLogIndex, entries } = request;
      const isNews = leaderCommit > this.commitIndex;
      super.onAppendEntries(from, request);
      if (!isNews || term !== this.currentTerm || !this.hasPreviousEntry(request)) return;
      this.commitIndex = Math.min(leaderCommit, prevLogIndex + entries.length);
    }
    override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
      if (reply.success && reply.term === this.currentTerm) this.matchIndex[from] = 0;
      super.onAppendEntriesReply(from, reply);
    }
  },
};

/** The correct nodes, keyed by the last stage that each is meant to pass. */
export const correctVariants: Readonly<Record<LabStage, Readonly<Record<string, LabNodeClass>>>> = {
  election: {
    'implements elections only': class extends ForgetfulRaft {
      override isUpToDate(): boolean {
        return true;
      }
      override onClientRequest(): void {
        throw new Error('not written yet');
      }
      override send(...[dest, body]: Sent): void {
        if (body.type !== 'AppendEntriesReply') super.send(dest, body);
      }
    },
  },
  replication: { 'persists nothing': ForgetfulRaft },
  persistence: {
    'does not implement reads': class extends PaperRaft {
      override onClientRequest(command: LabCommand): void {
        if (command.op === 'get') throw new Error('not written yet');
        super.onClientRequest(command);
      }
    },
  },
  kv: finishedNodes,
  retries: retryVariants,
  snapshots: snapshotVariants,
};
