/**
 * Adapts `leto-cluster/raft` to the lab's protocol. The adapter translates messages and holds the
 * key-value store, but contains no Raft logic.
 */

import type { InitBody, LabCommand, LabEntry, LabInput } from '../../../src/lab/harness/index.ts';
import {
  defaultRaftOptions,
  type Entry,
  type LogBase,
  MemoryDisk,
  type Message,
  nodeId,
  type Persist,
  Raft,
  type RaftOptions,
  type Ready,
  type SnapshotChunk,
} from '../../../src/programs/library/raft.ts';

interface OwnRaftOptions extends Pick<RaftOptions, 'preVote' | 'checkQuorum'> {
  /** Whether to serve GET with `requestRead` (on followers too) instead of through the log. */
  readonly readIndex: boolean;
}

interface Machine {
  readonly store: Record<string, string>;
  /** The clients whose SET has taken effect. */
  readonly applied: string[];
}

/**
 * A snapshot in the lab's format that also holds the library's snapshot chunks, so that a restarted node can still send
 * them.
 */
type SavedSnapshot = InitBody['snapshot'] & { readonly chunks: readonly SnapshotChunk[] };

/** The size of a snapshot chunk. It is small on purpose, so that most snapshots have several chunks. */
const chunkBytesMax = 32;

const labOptions = {
  ...defaultRaftOptions,
  electionTimeoutMsMin: 150,
  electionTimeoutMsMax: 300,
  // Keep no log entries behind a snapshot. With the default, the lab's short logs would be kept whole, and no snapshot
  // would ever be sent.
  trailingBytesMax: 0,
};

/** One incarnation of a node, starting with its `Init` message. */
export class OwnRaftNode {
  readonly #options: OwnRaftOptions;
  readonly #disk: MemoryDisk;
  readonly #raft: Raft;
  #machine: Machine;
  /** The clients whose command this node has proposed, and not yet answered. */
  readonly #waiting = new Set<string>();
  readonly #reads = new Map<number, { command: LabCommand; index: number }>();
  /** The part of the snapshot being taken that has not yet been passed to the library's `stageChunk`. */
  #unstaged = '';
  #lines: object[] = [];
  #changedFrom = Number.POSITIVE_INFINITY;

  constructor(init: InitBody, { random, nowMs }: LabInput, options: OwnRaftOptions) {
    this.#options = options;
    this.#disk = loadDisk(init);
    this.#machine = machineOf(this.#disk.chunks);
    const { preVote, checkQuorum } = options;
    const own = { id: nodeId(init.nodeId), prngSeed: toUint32(random), preVote, checkQuorum };
    this.#raft = new Raft({ ...labOptions, ...own }, this.#disk.load(), nowMs);
  }

  /** Returns the lines that answer an input. */
  answer(input: LabInput): object[] {
    const { state } = this.#raft;
    const { electionDeadlineMs, electionTimeoutMs, snapshot } = state;
    this.#lines = [];
    this.#changedFrom = Number.POSITIVE_INFINITY;
    this.#raft.setClock(input.nowMs);
    this.#handle(input);
    while (this.#takeTurn());
    this.#answerReads();

    const { role, currentTerm, votedFor, commitIndex, lastApplied, leaderId } = state;
    // To detect that the election timer was restarted, compare both its deadline and its duration, because either one
    // may stay the same by chance.
    const restartsTimer =
      input.body.type === 'Init' ||
      state.electionDeadlineMs !== electionDeadlineMs ||
      state.electionTimeoutMs !== electionTimeoutMs;
    const from = this.#changedFrom;
    const entries = this.#disk.entries.filter(({ index }) => index >= from).map(entryToLab);
    this.#send('lab', {
      type: 'Done',
      protocolVersion: 3,
      role: role === 'preCandidate' ? 'follower' : role,
      ...{ currentTerm, votedFor, commitIndex, lastApplied, leaderId },
      persist: ['currentTerm', 'votedFor', 'log'],
      log: Number.isFinite(from) ? { from, entries } : null,
      snapshot: state.snapshot === snapshot ? null : snapshotToLab(this.#disk),
      electionTimerMs: restartsTimer ? timerMsOf(state.electionDeadlineMs - input.nowMs) : null,
    });
    return this.#lines;
  }

  #handle({ src, dest, body, random }: LabInput): void {
    const raft = this.#raft;
    if (body.type === 'Init') return;
    if (body.type === 'ElectionTimeout' || body.type === 'HeartbeatTimeout') {
      raft.tick();
    } else if (body.type === 'ClientRequest') {
      this.#request(body.command, toUint32(random));
    } else if (src === 'lab') {
      if (!raft.maySnapshot) return;
      raft.beginSnapshot();
      this.#unstaged = JSON.stringify(this.#machine);
    } else {
      const entries = body.type === 'AppendEntries' && {
        entries: entriesFromLab(body.prevLogIndex, body.entries),
      };
      raft.step({ ...body, ...entries, from: src, to: dest } as unknown as Message);
    }
  }

  /** `readId` is random, so that a late reply cannot match a read that began after a restart. */
  #request(command: LabCommand, readId: number): void {
    if (command.op === 'get' && this.#options.readIndex) {
      this.#reads.set(readId, { command, index: Number.POSITIVE_INFINITY });
      this.#raft.requestRead(readId, 'round');
    } else if (this.#raft.state.leadership) {
      this.#waiting.add(command.client);
      this.#raft.propose(JSON.stringify(command));
    } else {
      this.#send(command.client, { type: 'ClientReply', ok: false });
    }
  }

  /** Carries out one batch of the library's output (a `Ready`). Returns true if doing so may have produced more work. */
  #takeTurn(): boolean {
    const raft = this.#raft;
    while (raft.wantsChunk) {
      const data = this.#unstaged.slice(0, chunkBytesMax);
      this.#unstaged = this.#unstaged.slice(chunkBytesMax);
      raft.stageChunk(data, this.#unstaged === '');
    }
    const { persist, messages, committed, readResults, chunkRequests } = raft.drainReady();
    for (const message of messages) this.#send(message.to, messageToLab(message));
    for (const { command } of committed.map(entryToLab)) if (command) this.#apply(command);
    for (const result of readResults) this.#noteRead(result);
    for (const request of chunkRequests) raft.sendChunk(request, this.#disk.chunkOf(request));
    if (persist) this.#write(persist);
    return !!persist || committed.length + chunkRequests.length > 0 || raft.hasMoreToSend;
  }

  #write(persist: Persist): void {
    const install = persist.snapshot?.install;
    const replacesLog = install && !install.keepsLog;
    const from = replacesLog ? install.snapshot.index + 1 : persist.entries[0]?.index;
    if (from) this.#changedFrom = replacesLog ? from : Math.min(from, this.#changedFrom);
    this.#disk.write(persist);
    this.#raft.persisted();
    // Discard the received chunks, because the disk already has them.
    this.#raft.takeReceivedChunks();
    if (this.#raft.takeHasInstalledSnapshot()) this.#machine = machineOf(this.#disk.chunks);
  }

  #apply(command: LabCommand): void {
    const { store, applied } = this.#machine;
    if (command.op === 'set' && !applied.includes(command.client)) {
      applied.push(command.client);
      store[command.key] = command.value;
    }
    if (this.#waiting.delete(command.client)) this.#reply(command);
  }

  #noteRead({ readId, index }: Ready['readResults'][number]): void {
    const read = this.#reads.get(readId);
    if (read && index !== null) read.index = index;
    else this.#reads.delete(readId);
  }

  #answerReads(): void {
    for (const [readId, { command, index }] of this.#reads) {
      if (index > this.#raft.state.lastApplied) continue;
      this.#reads.delete(readId);
      this.#reply(command);
    }
  }

  #reply({ client, op, key }: LabCommand): void {
    const value = op === 'get' ? (this.#machine.store[key] ?? null) : undefined;
    this.#send(client, { type: 'ClientReply', ok: true, value });
  }

  #send(dest: string, body: object): void {
    this.#lines.push({ src: this.#raft.state.id, dest, body });
  }
}

function toUint32(random: number): number {
  return Math.floor(random * 2 ** 32);
}

/**
 * Rounds up, because the lab's clock counts whole milliseconds and must have reached the deadline
 * when the timer fires.
 */
function timerMsOf(ms: number): number {
  return Math.min(Math.max(Math.ceil(ms), 10), 10_000);
}

function loadDisk({ nodeIds, currentTerm, votedFor, log, snapshot }: InitBody): MemoryDisk {
  const base = {
    index: snapshot?.lastIncludedIndex ?? 0,
    term: snapshot?.lastIncludedTerm ?? 0,
    configuration: { voters: nodeIds.map(nodeId), learners: [] },
  } as unknown as LogBase;
  const hardState = { currentTerm, votedFor } as MemoryDisk['hardState'];
  const entries = entriesFromLab(base.index, log);
  const disk = new MemoryDisk({ hardState, snapshot: base, base, entries });
  disk.chunks = (snapshot as SavedSnapshot | undefined)?.chunks ?? [];
  return disk;
}

function machineOf(chunks: readonly SnapshotChunk[]): Machine {
  if (chunks.length === 0) return { store: {}, applied: [] };
  return JSON.parse(chunks.map(({ data }) => data).join(''));
}

function snapshotToLab({ snapshot: { index, term }, chunks }: MemoryDisk): SavedSnapshot {
  const { store } = machineOf(chunks);
  return { lastIncludedIndex: index, lastIncludedTerm: term, store, chunks };
}

function entryToLab({ term, kind, data }: Entry): LabEntry {
  return { term, command: kind === 'command' ? JSON.parse(data) : null };
}

function entriesFromLab(after: number, entries: readonly LabEntry[]): Entry[] {
  return entries.map(({ term, command }, at) => {
    const content = command
      ? { kind: 'command', data: JSON.stringify(command) }
      : { kind: 'noop', data: '' };
    return { index: after + 1 + at, term, ...content } as Entry;
  });
}

/**
 * The library uses the paper's field names but omits fields that can be derived, so add them here.
 */
function messageToLab(message: Message): object {
  const { from, to: _to, ...body } = message;
  if (message.type === 'RequestVote') return { ...body, candidateId: from };
  if (message.type === 'AppendEntries') {
    return { ...body, leaderId: from, entries: message.entries.map(entryToLab) };
  }
  if (message.type !== 'AppendEntriesReply') return body;
  // The library rejects a leader of an earlier term by replying with heartbeat number (`round`) 0, so that also counts
  // as a failure.
  return { ...body, success: !message.rejection && message.round > 0 };
}
