/**
 * Steers a test cluster towards goals such as "elect this node". It relies only on the state that the nodes report, so
 * it works with any Raft implementation.
 */

import { assertPresent } from '../../../core/base/index.ts';
import { majority } from '../../../core/control/index.ts';
import { preVotesIn } from '../cluster/candidacies.ts';
import { nameOfMessage, prefixOf } from '../cluster/network.ts';
import type { LabCommand, LabTask, PeerBody } from '../cluster/protocol.ts';
import { bringsSnapshot } from '../cluster/snapshots.ts';
import type { LabMoment, LabNodeState, LabTurn, WaitingMessage } from '../cluster/state.ts';
import type { CalmStep, DeliverStep, LabStep, LabTrace } from '../cluster/steps.ts';
import { retryStepOf } from '../judge/calm-goal.ts';
import { mayVoteFor } from '../judge/entries.ts';
import type { Harm } from '../judge/harm.ts';
import { JudgedRun } from '../judge/judged-run.ts';
import { goalOfPowers, type SearchActions } from './stages.ts';

export type HarmTest = (harm: Harm) => boolean;
type Delivery = Pick<DeliverStep, 'entriesMax' | 'keepsCopy'>;

/** The most elections to try for one node. It may need one to learn the current term, and one to get ahead of it. */
const electionRoundsMax = 4;
/** The most requests to one voter in an election, which may have a phase such as PreVote before the vote. */
const phasesMax = 3;
/** The most round trips to one follower, in addition to two for each entry of the leader's log. */
const replicationRoundsMax = 4;
/** A node has no clock, so it may count timeouts before it acts. This is the most that are fired in a row. */
export const ticksMax = 30;
const settleStepsMax = 24;
/** The most round trips in which a snapshot reaches a follower. A node may send it in parts. */
const snapshotPartsMax = 16;

export class Explorer {
  readonly powers: SearchActions;
  /** How many inputs, such as messages and timeouts, the nodes have been given so far. */
  inputs = 0;
  /** While true, every delivered message is duplicated, so that the copy can arrive much later. */
  keepsCopies = false;
  /** How many clients take part in each of the next writes. Large numbers make long logs in few steps. */
  writeCounts: number[] = [];
  /** If set, chooses the value of each write. */
  nextValue: (() => string) | null = null;
  /** May take steps of its own after any input to a node, also in the middle of an election or a repair. */
  interruption: ((turn: LabTurn) => LabTask<void>) | null = null;
  /** The terms that have had a leader. */
  readonly ledTerms = new Set<number>();
  readonly run: JudgedRun;
  readonly #isWanted: HarmTest;

  constructor({ nodes, seed }: Omit<LabTrace, 'steps'>, powers: SearchActions, isWanted: HarmTest) {
    this.powers = powers;
    this.run = new JudgedRun(nodes, seed);
    this.#isWanted = isWanted;
  }

  get moment(): LabMoment {
    return this.run.moment;
  }

  get running(): LabNodeState[] {
    return this.moment.nodes.filter(({ isRunning }) => isRunning);
  }

  get majority(): number {
    return majority(this.moment.nodes.length);
  }

  /** The number of the newest message in flight. */
  get lastSent(): number {
    return this.moment.messages.at(-1)?.number ?? 0;
  }

  get found(): LabTrace | null {
    return this.run.harms.some(this.#isWanted) ? this.run.trace : null;
  }

  /** True once a node's program has failed or the search has found its violation. Further steps are ignored. */
  get isOver(): boolean {
    return this.run.isBroken || this.run.harms.some(this.#isWanted);
  }

  node(id: string): LabNodeState {
    const node = this.moment.nodes.find((other) => other.id === id);
    return assertPresent(node, 'the search names only nodes of the cluster');
  }

  peersOf(id: string, except?: string | null): string[] {
    return this.running.map((node) => node.id).filter((other) => other !== id && other !== except);
  }

  *start(): LabTask<void> {
    this.inputs += (yield* this.run.start()).turns.length;
  }

  *take(step: LabStep): LabTask<void> {
    if (this.isOver) return;
    const { turns } = yield* this.run.take(step);
    this.inputs += turns.length;
    const { interruption } = this;
    const turn = turns.at(-1);
    if (turn?.after.role === 'leader') this.ledTerms.add(turn.after.currentTerm);
    if (!interruption || !turn) return;
    this.interruption = null;
    yield* interruption(turn);
    this.interruption = interruption;
  }

  /** Fires the node's election or heartbeat timer until it steps down, or does more than ask again for votes. */
  *fireTimer(id: string): LabTask<void> {
    const { lastSent } = this;
    const { role, currentTerm } = this.node(id);
    const asksAgain = () => {
      const newest = this.moment.messages.findLast(({ number }) => number > lastSent);
      const isStanding = role === 'candidate' && this.node(id).currentTerm === currentTerm;
      if (!isStanding || newest?.body.type !== 'RequestVote') return false;
      const turns = this.run.records.flatMap((record) => record.turns);
      return [...preVotesIn(turns)].every(({ sent }) =>
        sent.every(({ body }) => body !== newest.body),
      );
    };
    const isSilent = () =>
      (this.lastSent === lastSent || asksAgain()) && this.node(id).role === role;
    for (let tick = 0; tick < ticksMax && isSilent(); tick += 1) {
      yield* this.take({ type: role === 'leader' ? 'heartbeat' : 'timeout', node: id });
    }
  }

  /** Checks that, once faults stop, the nodes elect a leader and serve the kinds of request that are under test. */
  calm(options: Omit<CalmStep, 'type' | 'goal'> = {}): LabTask<void> {
    return this.take({ type: 'calm', goal: goalOfPowers(this.powers), ...options });
  }

  /** Checks that the nodes catch up with the leader without a new request, although the messages in flight are lost. */
  idle(): LabTask<void> {
    return this.take({ type: 'calm', goal: 'leader', catchesUp: true, dropsMessages: true });
  }

  /** Sends a SET to `node`. By default its value is unique, so that a GET reveals which write it saw. */
  write(node: string, key: string, chosen = this.nextValue?.()): LabTask<void> {
    const count = this.writeCounts.shift() ?? 1;
    const value = chosen ?? `${this.moment.calls.length + 1}`;
    return this.take({ type: 'set', node, key, value, ...(count > 1 && { count }) });
  }

  *retry(node: string, command: LabCommand | undefined): LabTask<void> {
    if (this.powers.retries && command) yield* this.take(retryStepOf(node, command));
  }

  *takeSnapshots(ids: readonly string[] = this.running.map(({ id }) => id)): LabTask<void> {
    for (const node of this.powers.snapshots ? ids : [])
      yield* this.take({ type: 'snapshot', node });
  }

  /** Returns the newest message with a snapshot that was sent after number `since`. */
  snapshotAfter(since: number, from: string, to: string): WaitingMessage | undefined {
    return this.moment.messages.findLast(
      ({ number, src, dest, body }) =>
        number > since && src === from && dest === to && bringsSnapshot(body),
    );
  }

  /** Exchanges the snapshots and their parts that are sent after number `since`. Returns whether there were any. */
  *installAfter(since: number, id: string, follower: string): LabTask<boolean> {
    let last = since;
    for (let count = 0; count < snapshotPartsMax && this.powers.snapshots; count += 1) {
      const part = this.snapshotAfter(last, id, follower);
      if (!part) break;
      last = part.number;
      yield* this.exchange(part);
    }
    return last > since;
  }

  newest(from: string, to: string, type: PeerBody['type']): WaitingMessage | undefined {
    return this.moment.messages.findLast(
      ({ src, dest, body }) => src === from && dest === to && body.type === type,
    );
  }

  /** Returns the options that cut a message down to `entriesMax` entries. There are none if it may not be cut. */
  cutTo(entriesMax: number, { dest, body }: WaitingMessage): Delivery {
    const isLonger = body.type === 'AppendEntries' && body.entries.length > entriesMax;
    return isLonger && !this.node(dest).wholeMessages ? { entriesMax } : {};
  }

  *deliver(message: WaitingMessage, options: Delivery = {}): LabTask<void> {
    if (!this.moment.messages.includes(message)) return;
    const name = nameOfMessage(this.moment.messages, message);
    const copy = this.keepsCopies && { keepsCopy: true };
    yield* this.take({ type: 'deliver', ...name, ...options, ...copy });
  }

  /** Delivers the messages after number `since`, and leaves their replies in flight. */
  *deliverSince(since: number): LabTask<void> {
    for (const message of this.moment.messages)
      if (message.number > since) yield* this.deliver(message);
  }

  /** Delivers a request and then its reply, which it returns. */
  *exchange(request: WaitingMessage, options: Delivery = {}): LabTask<PeerBody | null> {
    const { lastSent } = this;
    yield* this.deliver(request, options);
    const replies = this.moment.messages.filter(
      ({ number, src, dest }) => number > lastSent && src === request.dest && dest === request.src,
    );
    const reply = replies.find(({ body }) => body.type.startsWith(request.body.type)) ?? replies[0];
    if (reply) yield* this.deliver(reply);
    return reply?.body ?? null;
  }

  /** Delivers, in order and whatever their type, the messages within `group` that are sent after number `since`. */
  *settle(group: readonly string[], since: number): LabTask<void> {
    let last = since;
    for (let count = 0; count < settleStepsMax; count += 1) {
      const next = this.moment.messages.find(
        ({ number, src, dest }) => number > last && group.includes(src) && group.includes(dest),
      );
      if (!next) return;
      last = next.number;
      yield* this.deliver(next);
    }
  }

  /** Exchanges the node's requests with the voters in order, until it wins, steps down or reaches `untilTerm`. */
  *canvass(id: string, voters: readonly string[], untilTerm = Infinity): LabTask<void> {
    const startTerm = this.node(id).currentTerm;
    const asked = new Map<string, number>();
    const requestTo = (voter: string) =>
      this.moment.messages.findLast(
        ({ src, dest, body, number }) =>
          src === id &&
          dest === voter &&
          number > (asked.get(voter) ?? 0) &&
          !/^AppendEntries$|Reply$/.test(body.type),
      );
    for (let count = 0; count < phasesMax * voters.length; count += 1) {
      const { role, currentTerm } = this.node(id);
      const hasLost = role === 'follower' && currentTerm > startTerm;
      if (role === 'leader' || hasLost || currentTerm >= untilTerm) return;
      const request = voters.map(requestTo).find(Boolean);
      if (!request) return;
      asked.set(request.dest, request.number);
      yield* this.exchange(request);
    }
  }

  /** Makes the node a candidate in its next term. It may ask `voters` first whether it could win, but gets no vote. */
  *campaign(id: string, voters = this.peersOf(id)): LabTask<void> {
    const term = this.node(id).currentTerm + 1;
    yield* this.fireTimer(id);
    yield* this.canvass(id, voters, term);
  }

  /** Tries to make the node the leader of a new term, delivering its requests only to `voters`. */
  *elect(id: string, voters: readonly string[]): LabTask<void> {
    const leads = () => this.node(id).role === 'leader';
    if (leads()) yield* this.#depose(id);
    let hasWaited = false;
    for (let round = 0; round < electionRoundsMax && !leads(); round += 1) {
      const { currentTerm } = this.node(id);
      const lagging = () => voters.filter((voter) => this.node(voter).currentTerm <= currentTerm);
      const isAhead = lagging().length === voters.length;
      yield* this.fireTimer(id);
      yield* this.canvass(id, voters);
      const hasCaughtUp = !isAhead && this.node(id).currentTerm > currentTerm;
      if (leads() || hasCaughtUp) continue;
      if (hasWaited || lagging().length === 0) return;
      hasWaited = true;
      yield* this.#expireLeases(id, lagging());
    }
  }

  /** Lets voters time out, since they may ignore a candidate while they believe in a leader (Raft paper, section 6). */
  *#expireLeases(id: string, voters: readonly string[]): LabTask<void> {
    const followers = voters.filter((voter) => this.node(voter).role !== 'leader');
    for (const voter of followers) yield* this.fireTimer(voter);
    const mayVote = (voter: string) => mayVoteFor(this.node(voter), this.node(id));
    const leader = voters.find((voter) => !followers.includes(voter) && mayVote(voter));
    if (!leader || followers.filter(mayVote).length + 1 >= this.majority) return;
    for (let tick = 0; tick < ticksMax && this.node(leader).role === 'leader'; tick += 1) {
      yield* this.take({ type: 'heartbeat', node: leader });
    }
  }

  /** Makes a leader step down by having it contact a node with a later term, if there is one. */
  *#depose(id: string): LabTask<void> {
    const [latest] = this.running.sort((a, b) => b.currentTerm - a.currentTerm);
    if (!latest || latest.currentTerm <= this.node(id).currentTerm) return;
    const request = yield* this.appendEntries(id, latest.id);
    if (request) yield* this.exchange(request);
  }

  /** Returns an up-to-date AppendEntries from leader `id` to `follower`, forcing a heartbeat if none is pending. */
  *appendEntries(id: string, follower: string): LabTask<WaitingMessage | undefined> {
    const { currentTerm, log, commitIndex } = this.node(id);
    const body = this.newest(id, follower, 'AppendEntries')?.body;
    const isCurrent =
      body?.type === 'AppendEntries' &&
      body.term === currentTerm &&
      body.prevLogIndex + body.entries.length === log.length &&
      (body.entries.length > 0 || body.leaderCommit === commitIndex);
    return yield* this.appendEntriesAfter(isCurrent ? 0 : this.lastSent, id, follower);
  }

  /** Returns the newest AppendEntries to a follower. If none was sent after number `since`, tries a heartbeat first. */
  *appendEntriesAfter(
    since: number,
    id: string,
    follower: string,
  ): LabTask<WaitingMessage | undefined> {
    const newest = () => this.newest(id, follower, 'AppendEntries');
    const isSent = () => (newest()?.number ?? 0) > since;
    if (isSent() || this.node(id).role !== 'leader') return newest();
    yield* this.#beat(id, follower, isSent);
    if (isSent() || !this.powers.snapshots) return newest();
    // The follower may need a snapshot first.
    yield* this.installAfter(since, id, follower);
    if (!isSent() && this.node(id).role === 'leader') yield* this.#beat(id, follower, isSent);
    return newest();
  }

  /** Fires a leader's timer. Its heartbeat may be a custom message, whose reply makes it send entries. */
  *#beat(id: string, follower: string, isSent: () => boolean): LabTask<void> {
    const { lastSent } = this;
    yield* this.fireTimer(id);
    const heartbeat = this.moment.messages.find(
      ({ number, src, dest }) => number > lastSent && src === id && dest === follower,
    );
    const isSnapshot = this.powers.snapshots && heartbeat && bringsSnapshot(heartbeat.body);
    if (heartbeat && !isSnapshot && !isSent()) yield* this.exchange(heartbeat);
  }

  /** Replicates the leader's log to one follower, up to `lastIndex`. */
  *replicate(id: string, follower: string, lastIndex = this.node(id).log.length): LabTask<void> {
    let request = yield* this.appendEntries(id, follower);
    for (let round = 0; round < replicationRoundsMax + 2 * lastIndex; round += 1) {
      if (request?.body.type !== 'AppendEntries') return;
      const { prevLogIndex, entries } = request.body;
      const entriesMax = Math.max(1, lastIndex - prevLogIndex);
      // Where no cut is allowed, an older request may end at the right entry.
      const older =
        this.node(follower).wholeMessages && prefixOf(request, entriesMax, this.moment.messages);
      const reply = yield* this.exchange(older || request, this.cutTo(entriesMax, request));
      if (reply?.type !== 'AppendEntriesReply' || this.node(id).role !== 'leader') return;
      if (reply.success && (reply.matchIndex ?? prevLogIndex + entries.length) >= lastIndex) return;
      request = yield* this.appendEntriesAfter(request.number, id, follower);
    }
  }
}
