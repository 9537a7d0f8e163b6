/**
 * One node without I/O: Raft, the state machine and client requests, as a pure function from inputs to effects. A
 * node's driver performs the effects with a real disk, network and clock; the simulator uses virtual ones.
 */

import { Prng, type Reply, unreachable } from '../base/index.ts';
import {
  type CommandMetadata,
  encodeCommand,
  encodeTime,
  isScript,
  mayGrowMemory,
  mayMultiply,
  StateMachine,
} from '../kv/index.ts';
import {
  type DurableState,
  type Entry,
  type LogIndex,
  ownHealthProblem,
  Raft,
  type RaftState,
  type ReadResult,
  type SnapshotDrop,
} from '../raft/index.ts';
import type { AdminAnswer } from './admin-request.ts';
import { Calendar } from './calendar.ts';
import { type ClockMark, ClockMarks, logTimeAfter } from './clock-mark.ts';
import type { Effects } from './effects.ts';
import { EntryApplier } from './entry-applier.ts';
import type { Input } from './input.ts';
import { LargeWrites, type PartLog } from './large-writes.ts';
import { LogClock } from './log-clock.ts';
import { MemberAddresses } from './member-addresses.ts';
import { MemberStores } from './member-stores.ts';
import { PendingAdminRequests, settledConfigurationIndex } from './pending-admin-requests.ts';
import { ownWriteIndex, PendingReads, type ReadIndexRequest } from './pending-reads.ts';
import { PendingWrites } from './pending-writes.ts';
import { ReadBudget } from './read-budget.ts';
import { logTimeLagMsMax, type ReplicaOptions } from './replica-options.ts';
import { type Outcome, outOfMemory, overloaded, type Request } from './request.ts';
import { defaultRequestPolicy, type RequestPolicy } from './request-policy.ts';
import { RuleSetAgreement } from './rule-set-agreement.ts';
import { SnapshotSchedule } from './snapshot-schedule.ts';
import { Snapshots } from './snapshots.ts';
import { TurnAnswers } from './turn-answers.ts';

/**
 * Handles inputs and returns the effects to carry out.
 * @throws {LetoError} LETO_ASSERTION from all methods when inputs break the contract of Raft
 * @example replica.handle({ type: 'clock', nowMs });
 * replica.handle({ type: 'tick' });
 * const effects = replica.takeEffects();
 * replica.visitWrites(from, ({ command }, index) => console.log(index, command.spec.name));
 */
export class Replica {
  readonly #options: ReplicaOptions;
  readonly #raft: Raft;
  readonly #state: Readonly<RaftState>;
  readonly #adminRequests: PendingAdminRequests;
  readonly #memberAddresses: MemberAddresses;
  readonly #memberStores: MemberStores;
  readonly #ruleSets: RuleSetAgreement;
  readonly #snapshots: Snapshots;
  readonly #writes = new PendingWrites();
  readonly #largeWrites: LargeWrites;
  readonly #reads: PendingReads;
  readonly #readBudget: ReadBudget;
  readonly #entryApplier: EntryApplier;
  readonly #policy: RequestPolicy;
  #leadership: RaftState['leadership'] = null;
  readonly #answers = new TurnAnswers();
  #machine: StateMachine;
  readonly #snapshotSchedule: SnapshotSchedule;
  readonly #logClock: LogClock;
  readonly #clockMarks = new ClockMarks();
  readonly #calendar = new Calendar();
  readonly #onApplied = (entry: Entry, reply: Reply) => this.#applied(entry, reply);
  /**
   * True when a part other than Raft may have work. Most turns only handle a message or a finished write, and skip those
   * parts (see `#proceed`).
   */
  #hasWork = true;
  /** The log time at which the latest gap in the log's timestamps ended: a hang, or a time without a leader. */
  #gapEndMs = 0;

  /** Starts from what was on disk: Raft's `durable` state, and the state machine restored from the snapshot. */
  constructor(
    options: ReplicaOptions,
    durable: DurableState,
    nowMs: number,
    machine = new StateMachine(),
  ) {
    this.#options = options;
    this.#policy = options.requestPolicy ?? defaultRequestPolicy;
    this.#raft = new Raft(options, durable, nowMs);
    this.#state = this.#raft.state;
    this.#readBudget = new ReadBudget(options, this.#raft);
    this.#entryApplier = new EntryApplier(options, this.#raft, this.#writes);
    this.#machine = machine;
    this.#logClock = new LogClock(this.#state, machine.logTimeMs);
    this.#adminRequests = new PendingAdminRequests(
      this.#raft,
      this.#policy,
      options.requestTimeoutMs,
    );
    this.#memberAddresses = new MemberAddresses(this.#raft);
    this.#memberStores = new MemberStores(this.#raft);
    this.#snapshotSchedule = new SnapshotSchedule(options);
    this.#ruleSets = new RuleSetAgreement(options);
    this.#snapshots = new Snapshots(this.#raft, options, machine);
    this.#largeWrites = new LargeWrites(options.commandBytesPerEntryMax, options.requestTimeoutMs);
    this.#reads = new PendingReads(new Prng(options.prngSeed), {
      firstMs: 2 * options.heartbeatIntervalMs,
      doublingsMax: this.#policy.readRetryDoublingsMax,
    });
  }

  /** The state of Raft, for reports and tests. It changes with every input. */
  get raftState(): Readonly<RaftState> {
    return this.#state;
  }

  /** The state machine. A snapshot from a leader replaces the object. */
  get machine(): StateMachine {
    return this.#machine;
  }

  /**
   * The current log time (the cluster's clock) in whole ms, used to timestamp new entries and to answer TTL. Jumps of
   * the system clock do not affect it.
   */
  get logTimeMs(): number {
    return this.#logClock.nowMs;
  }

  /** Digests of the state at recent indexes, oldest first. Nodes compare them to detect divergence. */
  get digests(): ReadonlyMap<LogIndex, number> {
    return this.#entryApplier.digests.upTo(this.#state.lastApplied, this.#machine);
  }

  /** True when the log is long enough that a snapshot at shutdown would speed up the next start. @internal */
  get wantsSnapshotAtStop(): boolean {
    return this.#snapshotSchedule.isDueAtStop(this.#state, this.#machine);
  }

  /** Calls `visit` with each unanswered client write whose log index is `from` or higher. */
  visitWrites(from: LogIndex, visit: (request: Request, index: LogIndex) => void): void {
    this.#writes.visit(from, visit);
  }

  /** The time of the next `tick`, in ms of the node's clock. Other inputs may change it. */
  get nextDeadlineMs(): number {
    // Pending writes and proposals of the time exist only on a leader.
    if (!this.#leadership && !this.#hasWork && this.#reads.isEmpty)
      return this.#raft.nextDeadlineMs;
    return Math.min(
      this.#raft.nextDeadlineMs,
      this.#adminRequests.nextDeadlineMs,
      this.#writesDeadlineMs(),
      this.#largeWrites.nextDeadlineMs,
      this.#reads.nextDeadlineMs(this.#state),
      this.#reads.isEmpty ? Infinity : this.#policy.readableUntilMs(this.#state),
      this.#nextTimeProposalMs(),
    );
  }

  /**
   * @internal If this is false, `takeEffects` need not be called: it would return nothing, and a snapshot that has become
   * due can wait for the next heartbeat. That is so after about half of a leader's inputs, such as a reply that the
   * majority did not need.
   */
  get hasEffects(): boolean {
    return this.#hasWork || this.#raft.hasReady;
  }

  /** @internal Warns the peers of slow work outside the replica, to be done right after sending the next effects. */
  announceLongTurn(estimatedUs: number): void {
    this.#raft.announceLongTurn((estimatedUs * this.#options.slownessMax) / 1000);
    this.#hasWork = true;
  }

  /** @internal Reports that all nodes were frozen for `ms`, during which their clocks stood still. Keys expire by then. */
  hangEnded(ms: number): void {
    this.#logClock.skip(ms);
    this.#gapEndMs = this.logTimeMs;
  }

  /**
   * Returns a mark to store ahead of `Effects.persist`, or null if the stored one still holds. With it, `resumeClock`
   * lets keys expire while the node is down.
   * @example const toStore = replica.takeEffects().persist && replica.takeClockMark();
   */
  takeClockMark(): ClockMark | null {
    const dateMs = this.#calendar.dateMs ?? this.#state.nowMs;
    return this.#clockMarks.take(this.#state, this.logTimeMs, dateMs);
  }

  /**
   * Counts the `passedMs` since this node stored `mark`, up to its last reading of the clock. Call it at the start.
   * @example replica.handle({ type: 'clock', nowMs });
   * replica.resumeClock(mark, nowMs - mark.nowMs);
   */
  resumeClock(mark: ClockMark, passedMs: number): void {
    if (mark.lastTerm === this.#state.log.lastTerm && passedMs >= 0)
      this.#logClock.resume(logTimeAfter(mark, passedMs));
  }

  /** Handles one input, such as a message or a request. The next `takeEffects` returns the resulting I/O. */
  handle(input: Input): void {
    switch (input.type) {
      case 'clock':
        this.#raft.setClock(input.nowMs);
        this.#calendar.setDate(input.dateMs ?? null);
        break;
      case 'tick':
        this.#raft.tick();
        this.#expire();
        this.#maybeProposeTime();
        break;
      case 'timeDisturbed':
        this.#raft.timeDisturbed();
        break;
      case 'electionTimeout':
        this.#raft.forceElectionTimeout();
        break;
      case 'message':
        this.#raft.step(input.message);
        this.#logClock.handleMessage(input.message, this.#machine.logTimeMs);
        break;
      case 'persisted':
        if (input.snapshotDrop) this.#dropSnapshot(input.snapshotDrop);
        this.#raft.persisted();
        break;
      case 'diskWaited':
        this.#raft.diskWaited(input.ms);
        break;
      case 'request':
        this.#handleRequest(input.request);
        break;
      case 'peerLost':
        this.#raft.peerLost(input.peer);
        break;
      case 'nodeAddress':
        this.#memberAddresses.announce(input.node, input.address);
        break;
      case 'peerStore':
        this.#memberStores.announce(input.peer, input.storeId);
        break;
      case 'peerRuleSet':
        this.#ruleSets.announce(input.peer, input.ruleSetMax);
        break;
      case 'admin':
        this.#adminRequests.add(input.request, this.#state.nowMs + this.#options.adminTimeoutMs);
        break;
      case 'snapshotRead':
        this.#raft.snapshotRead();
        break;
      case 'chunk':
        this.#raft.sendChunk(input.request, input.chunk);
        break;
      default:
        unreachable(input);
    }
    const isForRaftOnly =
      input.type === 'clock' || input.type === 'message' || input.type === 'persisted';
    if (!isForRaftOnly) this.#hasWork = true;
    const { receivedChunks, leadership } = this.#state;
    if (receivedChunks.length > 0) this.#snapshots.receive(this.#raft.takeReceivedChunks());
    if (this.#raft.takeHasInstalledSnapshot()) this.#replaceMachine();
    if (leadership !== this.#leadership) this.#handleLeadershipChange();
  }

  /**
   * Returns the disk writes, messages and client answers that inputs have produced since the last call.
   * @param isOverdue Called between commands. If it returns true, the rest wait for the next call (see `hasMore`).
   */
  takeEffects(isOverdue: () => boolean = () => false): Effects {
    const adminAnswers = this.#hasWork ? this.#proceed(isOverdue) : [];
    // Raft needs the cluster's time for its outgoing messages.
    if (this.#leadership) this.#raft.setLogTime(this.logTimeMs);
    const settledBefore = settledConfigurationIndex(this.#state);
    const ready = this.#raft.drainReady();
    // Apply the committed entries before serving reads. Reads rely on `lastApplied`, which Raft has already advanced
    // past these entries.
    if (ready.committed.length > 0)
      this.#entryApplier.apply(ready.committed, this.#machine, isOverdue, this.#onApplied);
    for (const result of ready.readResults) this.#handleReadResult(result);
    this.#maybeSnapshot();
    // An admin command may be waiting for a membership change to complete. If one just did, set `hasMore` so that
    // `takeEffects` is called again.
    const isSettled = settledBefore !== settledConfigurationIndex(this.#state);
    const hasMore =
      this.#state.lastApplied < this.#state.commitIndex ||
      (this.#hasWork && this.#snapshots.hasMore) ||
      this.#readBudget.hasPostponed ||
      this.#raft.hasMoreToSend ||
      isSettled;
    this.#hasWork ||= hasMore;
    const { answers, uncertain } = this.#answers.take();
    // The fields are listed because V8 is 100x slower for an object literal that begins with a spread.
    return {
      persist: ready.persist,
      // Only a node that knows no leader has votes to send, so the others are spared the search.
      messages:
        this.#state.leaderId === null
          ? this.#logClock.withTimeInVotes(ready.messages)
          : ready.messages,
      answers,
      adminAnswers,
      chunkRequests: ready.chunkRequests,
      events: ready.events,
      dropped: ready.dropped,
      uncertain,
      hasMore,
    };
  }

  /** Lets each part other than Raft do its work, and notes whether any has some left. Returns the admin answers. */
  #proceed(isOverdue: () => boolean): readonly AdminAnswer[] {
    this.#entryApplier.beginTurn();
    for (const request of this.#readBudget.beginTurn(isOverdue)) this.#read(request);
    if (!this.#largeWrites.isEmpty) this.#proceedWithLargeWrites();
    if (this.#reads.hasGathered)
      this.#requestReads(this.#reads.takeGathered(this.#state, this.#deadlineMs()));
    const hasUnrecordedMembers = this.#memberStores.proceed();
    this.#adminRequests.proceed();
    const hasMovedMembers = this.#memberAddresses.proceed();
    this.#snapshots.proceed();
    this.#hasWork =
      hasUnrecordedMembers ||
      hasMovedMembers ||
      this.#entryApplier.longTurns.isAnnouncing ||
      this.#readBudget.longTurns.isAnnouncing ||
      !this.#largeWrites.isEmpty ||
      !this.#adminRequests.isEmpty ||
      this.#snapshots.isTaking;
    return this.#adminRequests.takeAnswers();
  }

  /** Switches to the state restored from the leader's snapshot, and serves the reads waiting for entries it covers. */
  #replaceMachine(): void {
    this.#machine = this.#snapshots.takeRestored();
    this.#logClock.follow(this.#machine.logTimeMs, this.#machine.logTimeMs);
    this.#snapshotSchedule.restart();
    for (const request of this.#reads.takeWaitingUpTo(this.#state.snapshot.index))
      this.#read(request);
  }

  /** Begins a snapshot when the log has grown enough (dissertation chapter 5), or an operator or a peer needs one. */
  #maybeSnapshot(): void {
    const schedule = this.#snapshotSchedule;
    const isWanted =
      (this.#hasWork && this.#adminRequests.wantsSnapshot) ||
      (this.#leadership !== null && this.#raft.needsSnapshot);
    if (!isWanted && this.#state.nowMs < schedule.nextCheckMs) return;
    if (!this.#raft.maySnapshot || schedule.isPostponed(this.#state)) return;
    if (!schedule.isDue(this.#state, this.#machine) && !isWanted) return;
    schedule.restart();
    this.#snapshots.begin(this.#machine);
    this.#hasWork = true;
  }

  #dropSnapshot(drop: SnapshotDrop): void {
    this.#raft.snapshotDropped();
    this.#snapshotSchedule.postpone(this.#state);
    if (drop === 'failed') this.#adminRequests.snapshotFailed();
  }

  #handleRequest(request: Request): void {
    if (this.#largeWrites.maybeHold(request)) return;
    if (request.command.spec.kind === 'write') this.#propose(request);
    else if (request.client.readMode === 'local') this.#readAt(request, this.#state.lastApplied);
    else if (this.#mayWait(request)) this.#reads.gather(request);
    else this.#answers.add(request, this.#readFailure());
  }

  /** A read that its caller can forward to the leader does not wait for a lagging follower. */
  #mayWait({ client }: Request): boolean {
    if (client.isProxied && this.#policy.isLagging(this.#state)) return false;
    return this.#policy.readableUntilMs(this.#state) > this.#state.nowMs;
  }

  #propose(request: Request): void {
    const refusal = this.#writeRefusal(request);
    if (refusal) {
      this.#answers.add(request, refusal);
      return;
    }
    if (this.#largeWrites.isLarge(request)) {
      this.#largeWrites.add(request, this.#state.nowMs);
      return;
    }
    const index = this.#raft.propose(encodeCommand(request.command, this.#metadataOf(request)));
    this.#awaitCommit(request, index);
  }

  #writeRefusal({ command, client }: Request): Outcome | null {
    const { leadership, log, lastApplied } = this.#state;
    if (!leadership || client.writeOrder === 'broken') return this.#notLeader();
    // Do not redirect to the target of a leadership transfer, which may never become leader.
    if (this.#raft.transferTarget !== null) return { type: 'notLeader', leader: null };
    const { keyspace } = this.#machine;
    // Count unapplied entries too, because pipelining clients can build up a large backlog.
    const isFull = keyspace.usedBytes + log.bytesAfter(lastApplied) >= this.#options.maxMemoryBytes;
    // A script is checked against the memory limit while it runs, since only then is it known whether it adds data.
    const isCheckedLater = keyspace.rules.countsSizes && isScript(command);
    if (isFull && mayGrowMemory(command) && !isCheckedLater) return outOfMemory;
    if (this.#raft.isOverloaded || this.#largeWrites.isFull) return overloaded;
    // Check under the latest rule set, because this very entry may switch to it.
    return command.spec.check?.(command.args, this.#machine.ruleSets.at(-1)) ?? null;
  }

  #metadataOf(request: Request): CommandMetadata {
    let metadata = this.#calendar.metadataOf(request, this.logTimeMs);
    // Some commands' memory growth is known only when they are applied (core/kv/costs/growth.ts). Their log entries
    // carry the memory limit, so that all nodes check against the same value.
    const usedBytesMax = this.#options.maxMemoryBytes;
    const needsLimit =
      mayMultiply(request.command.spec) && this.#machine.keyspace.rules.countsSizes;
    if (needsLimit && Number.isSafeInteger(usedBytesMax)) metadata = { ...metadata, usedBytesMax };
    const ruleSet = this.#ruleSets.next(this.#state, this.#machine);
    return ruleSet === null ? metadata : { ...metadata, ruleSet };
  }

  #awaitCommit(request: Request, index: LogIndex): void {
    request.client.lastWriteIndex = index;
    this.#writes.add(request, index, this.#state.currentTerm, this.#deadlineMs());
  }

  /** Continues appending writes that span several entries, except during a leadership transfer (dissertation 3.10). */
  #proceedWithLargeWrites(): void {
    if (!this.#state.leadership || this.#raft.transferTarget !== null) return;
    const { commitIndex, nowMs } = this.#state;
    const log: PartLog = {
      commitIndex,
      isFull: () => this.#raft.isOverloaded,
      logTimeMs: this.logTimeMs,
      metadataOf: (request) => this.#metadataOf(request),
      append: (data) => this.#raft.propose(data),
    };
    for (;;) {
      const appended = this.#largeWrites.proceed(log, nowMs);
      if (!appended) return;
      this.#awaitCommit(appended.request, appended.index);
      const held = this.#largeWrites.release(appended.request.client);
      for (const request of held) this.#handleRequest(request);
    }
  }

  /** Fails the writes that are still being split into log entries, and later writes on their connections. */
  #dropLargeWrites(outcome: Outcome): void {
    for (const request of this.#largeWrites.takeAll()) {
      if (request.command.spec.kind === 'write') this.#answers.add(request, outcome);
      else this.#handleRequest(request);
    }
  }

  #applied(entry: Entry, reply: Reply): void {
    const { index, kind } = entry;
    this.#snapshotSchedule.applied(entry);
    if (kind === 'noop') this.#gapEndMs = this.logTimeMs;
    if (kind === 'command') {
      const request = this.#writes.take(entry);
      this.#logClock.raise(this.#machine.logTimeMs);
      this.#calendar.adoptOffset(this.#machine.keyspace.dateAheadMs);
      if (request) this.#answers.add(request, reply, index);
    }
    if (this.#reads.isEmpty) return;
    for (const { request, deadlineMs } of this.#reads.takeWaitingFor(index))
      this.#readUnlessStale(request, index, deadlineMs);
  }

  /**
   * Keys expire only when an entry advances log time. So a read must wait for such an entry if a key has expired during a
   * hang or an outage, or its client could see a lock that ran out long ago.
   */
  #readUnlessStale(request: Request, applied: LogIndex, deadlineMs: number): void {
    if (!this.#hasOverdueKeys() || request.client.readMode === 'local') this.#read(request);
    else this.#reads.waitFor((applied + 1) as LogIndex, request, deadlineMs);
  }

  #hasOverdueKeys(): boolean {
    const { logTimeMs, keyspace } = this.#machine;
    if (logTimeMs >= this.#gapEndMs) return false;
    // A leader that was dead during the hang has not counted it, and may have set this node's clock back.
    const endMs = Math.min(this.#gapEndMs, this.logTimeMs);
    return logTimeMs < endMs && (keyspace.nextDeadlineMs ?? Infinity) <= endMs;
  }

  #read(request: Request): void {
    const { logTimeMs } = this;
    const aheadMs = this.#calendar.aheadOf(logTimeMs);
    const reply = this.#readBudget.maybeRead(request, this.#machine, logTimeMs, aheadMs);
    if (reply !== null) this.#answers.add(request, reply);
  }

  #requestReads(indexRequests: readonly ReadIndexRequest[]): void {
    for (const { readId, proof } of indexRequests) this.#raft.requestRead(readId, proof);
  }

  #handleReadResult(result: ReadResult): void {
    for (const request of this.#reads.takeAsked(result)) {
      if (result.index === null) this.#answers.add(request, this.#readRefusal());
      else this.#readAt(request, result.index);
    }
  }

  /** Serves a read once both `readIndex` and its connection's earlier writes are applied. */
  #readAt(request: Request, readIndex: LogIndex): void {
    const index = Math.max(readIndex, ownWriteIndex(request, this.#state)) as LogIndex;
    const { lastApplied } = this.#state;
    if (index <= lastApplied) this.#readUnlessStale(request, lastApplied, this.#deadlineMs());
    else this.#reads.waitFor(index, request, this.#deadlineMs());
  }

  /** Handles gaining or losing leadership. Pending writes are answered `uncertain`: a new leader may commit them. */
  #handleLeadershipChange(): void {
    this.#leadership = this.#state.leadership;
    this.#hasWork = true;
    if (this.#leadership) this.#logClock.lead();
    this.#raft.setLogTime(this.logTimeMs);
    this.#answers.addUncertain(this.#writes.takeAll(), { type: 'leadershipLost' });
    this.#dropLargeWrites(this.#notLeader());
  }

  /** A committed write has found its quorum, so it does not time out, however slowly this node applies entries. */
  #writesDeadlineMs(): number {
    const isApplying = this.#writes.hasCommitted(this.#state.commitIndex);
    return isApplying ? Number.POSITIVE_INFINITY : this.#writes.nextDeadlineMs;
  }

  #expire(): void {
    const { nowMs } = this.#state;
    const waitedMs = this.#options.requestTimeoutMs;
    if (this.#writesDeadlineMs() <= nowMs)
      this.#answers.addUncertain(this.#writes.takeExpired(nowMs), { type: 'noQuorum', waitedMs });
    if (this.#largeWrites.nextDeadlineMs <= nowMs)
      this.#dropLargeWrites({ type: 'notLeader', leader: null });
    const isUnreadable = this.#policy.readableUntilMs(this.#state) <= nowMs;
    for (const request of this.#reads.takeExpired(isUnreadable ? Infinity : nowMs))
      this.#answers.add(request, this.#readFailure());
    if (this.#reads.isEmpty) return;
    this.#requestReads(this.#reads.takeRetries(this.#state));
  }

  /** Proposes a time-only entry while the log is idle, because keys expire only when an entry advances log time. */
  #maybeProposeTime(): void {
    if (this.#nextTimeProposalMs() <= this.#state.nowMs)
      this.#raft.propose(encodeTime(this.logTimeMs));
  }

  /** Returns the local time at which to propose a time-only entry to expire keys. Infinity if none is needed. */
  #nextTimeProposalMs(): number {
    const { leadership, log, lastApplied, nowMs } = this.#state;
    const { nextDeadlineMs } = this.#machine.keyspace;
    const isIdle = leadership && !leadership.transfer && lastApplied === log.lastIndex;
    if (!isIdle || nextDeadlineMs === null) return Number.POSITIVE_INFINITY;
    const dueMs = Math.min(nextDeadlineMs, this.#machine.logTimeMs + logTimeLagMsMax);
    return nowMs + Math.max(0, dueMs - this.logTimeMs);
  }

  #deadlineMs(): number {
    return this.#state.nowMs + this.#options.requestTimeoutMs;
  }

  /** Returns the answer to a read that cannot wait any longer. It names the leader if the fault lies with this node. */
  #readFailure(): Outcome {
    const state = this.#state;
    const isOwnFault = this.#policy.isLagging(state) && ownHealthProblem(state) !== 'outOfTouch';
    return { type: 'notLeader', leader: isOwnFault ? state.leaderId : null };
  }

  /** Returns the answer to a read whose ReadIndex was refused. On a leader, the cause is too many pending reads. */
  #readRefusal(): Outcome {
    return this.#state.leadership ? overloaded : this.#notLeader();
  }

  #notLeader(): Outcome {
    return { type: 'notLeader', leader: this.#state.leaderId };
  }
}
