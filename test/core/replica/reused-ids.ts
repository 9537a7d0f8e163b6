/**
 * A seeded model of a cluster whose members lose their disks and rejoin under the same ids, while the old disks come back.
 * A message reaches any running node with the receiver's id. The simulator has one disk for each id, so it cannot show this.
 */

import assert from 'node:assert/strict';
import { Prng } from '../../../src/core/base/index.ts';
import {
  defaultRaftOptions,
  type Entry,
  isMember,
  type MemoryDisk,
  type Message,
  type NodeId,
  newMemoryDisk,
  nodeId,
  Raft,
  type StoreClaim,
  storeClaim,
  storeConflict,
  storeIdOf,
} from '../../../src/core/raft/index.ts';
import { MemberStores } from '../../../src/core/replica/member-stores.ts';

const stepMs = 50;
const faultSteps = 1200;
const repairStepsMax = 1000;

interface Run {
  readonly raft: Raft;
  readonly stores: MemberStores;
  /** The open connection from each id, with the claim that its hello made. */
  readonly inbound: Map<NodeId, { readonly from: Run; readonly claim: StoreClaim }>;
}

interface Store {
  readonly id: NodeId;
  readonly storeId: string;
  readonly disk: MemoryDisk;
  run: Run | null;
}

export class ReusedIds {
  readonly #prng: Prng;
  readonly #check: typeof storeConflict;
  readonly #ids: NodeId[];
  readonly #stores: Store[] = [];
  readonly #committed = new Map<number, Entry>();
  #messages: [from: Store, message: Message][] = [];
  #nowMs = 0;
  /** The number of messages that were refused for their store. */
  refusals = 0;

  constructor(seed: number, check = storeConflict) {
    this.#prng = new Prng(seed);
    this.#check = check;
    this.#ids = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, seed % 2 ? 3 : 5).map(nodeId);
    for (const id of this.#ids) this.#addStore(id, this.#ids);
  }

  /** Throws if a committed entry is lost, or if the cluster does not recover once only its members run. */
  run(): void {
    for (let step = 0; step < faultSteps; step += 1) {
      this.#disturb();
      this.#step();
    }
    this.#repair();
  }

  #addStore(id: NodeId, voters: NodeId[]): void {
    const disk = newMemoryDisk({ voters, learners: [] });
    const store = { id, storeId: `s${this.#stores.length}`, disk, run: null };
    this.#stores.push(store);
    this.#start(store);
  }

  #start(store: Store): void {
    const { id, storeId } = store;
    const options = { ...defaultRaftOptions, id, storeId, prngSeed: this.#prng.below(2 ** 30) };
    const raft = new Raft(options, store.disk.load(), this.#nowMs);
    store.run = { raft, stores: new MemberStores(raft), inbound: new Map() };
  }

  #pick<T>(items: readonly T[]): T | undefined {
    return items[this.#prng.below(items.length || 1)];
  }

  #disturb(): void {
    const store = this.#pick(this.#stores) as Store;
    if (store.run && this.#prng.chance(0.04)) store.run = null;
    else if (!store.run && this.#prng.chance(0.1)) this.#start(store);
    const leader = this.#pick(this.#stores.filter(({ run }) => run?.raft.state.leadership));
    if (leader?.run) this.#operate(leader.run, store.id);
  }

  /** Writes, and now and then replaces the member `target`. */
  #operate({ raft, stores }: Run, target: NodeId): void {
    if (this.#prng.chance(0.3)) raft.propose(`write at ${this.#nowMs}`);
    stores.proceed();
    const { configuration, commitIndex, log } = raft.state;
    if (commitIndex < log.configurationIndex) return;
    const absent = this.#ids.find((id) => !isMember(configuration, id));
    const [learner] = configuration.learners;
    if (absent) {
      if ('refusal' in raft.proposeChange({ type: 'addLearner', id: absent })) return;
      for (const old of this.#stores) if (old.id === absent) old.run = null;
      this.#addStore(absent, []);
    } else if (learner) raft.proposeChange({ type: 'promote', id: learner });
    else if (this.#prng.chance(0.03) && this.#areFoundersRecorded)
      raft.proposeChange({ type: 'remove', id: target });
  }

  /** A disk from before the first records cannot tell a node that is still joining from the voter that it remembers. */
  get #areFoundersRecorded(): boolean {
    return this.#stores.slice(0, this.#ids.length).every(({ disk }) => {
      const { configuration } = disk.members;
      return configuration.voters.every((id) => storeIdOf(configuration, id) !== null);
    });
  }

  #step(): void {
    this.#nowMs += stepMs;
    for (const { run } of this.#stores) run?.raft.setClock(this.#nowMs);
    const messages = this.#messages;
    this.#messages = [];
    for (const [from, message] of messages) this.#deliver(from, message);
    for (const store of this.#stores) if (store.run) this.#takeTurn(store, store.run);
  }

  #deliver(sender: Store, message: Message): void {
    const receiver = this.#pick(this.#stores.filter(({ id, run }) => run && id === message.to));
    if (!receiver?.run || !sender.run) return;
    const { raft, stores, inbound } = receiver.run;
    const open = inbound.get(sender.id);
    const isOpen = open?.from === sender.run;
    const claim = isOpen
      ? open.claim
      : (storeClaim(sender.run.raft.state, receiver.id) as StoreClaim);
    const grantsVote = message.type === 'RequestVoteReply' && message.voteGranted;
    if (this.#check(raft.state, sender.id, claim, grantsVote)) {
      this.refusals += 1;
      if (isOpen) inbound.delete(sender.id);
      return;
    }
    inbound.set(sender.id, { from: sender.run, claim });
    stores.announce(sender.id, sender.storeId);
    raft.step(message);
  }

  #takeTurn(store: Store, { raft, stores }: Run): void {
    raft.tick();
    stores.proceed();
    for (let isWriting = true; isWriting;) {
      const { persist, messages, committed } = raft.drainReady();
      for (const message of messages) this.#messages.push([store, message]);
      for (const entry of committed) {
        const first = this.#committed.get(entry.index) ?? entry;
        assert.ok(first.term === entry.term, `the committed entry ${entry.index} is lost`);
        this.#committed.set(entry.index, first);
      }
      isWriting = persist !== null;
      if (persist) store.disk.write(persist);
      if (persist) raft.persisted();
    }
  }

  /** Runs only the stores that the longest log takes for members, and waits until all have applied a new entry. */
  #repair(): void {
    const [{ disk }] = this.#stores.toSorted(
      ({ disk: a }, { disk: b }) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex,
    ) as [Store];
    const { configuration } = disk.members;
    const current = this.#ids.map((id) => {
      const own = this.#stores.filter((store) => store.id === id);
      const recorded = own.find(({ storeId }) => storeId === storeIdOf(configuration, id));
      return (recorded ?? own.at(-1)) as Store;
    });
    for (const store of this.#stores) store.run = null;
    for (const store of current) this.#start(store);
    const { size } = this.#committed;
    const voters = current.filter(({ id }) => configuration.voters.includes(id));
    for (let step = 0; step < repairStepsMax; step += 1) {
      this.#step();
      const leader = current.find(({ run }) => run?.raft.state.leadership)?.run?.raft.state;
      const members = voters.filter(({ id }) => leader && isMember(leader.configuration, id));
      if (leader && members.every(({ run }) => (run?.raft.state.lastApplied ?? 0) > size)) return;
    }
    assert.fail('the cluster does not recover');
  }
}
