/**
 * A reference model of the committed log and the state at each index, kept outside the nodes. Every
 * commit of a node is checked against it. Uncommitted entries are checked in logs.ts.
 */

import type { Reply } from '../../../../src/core/base/index.ts';
import type { StateMachine } from '../../../../src/core/kv/index.ts';
import {
  type Configuration,
  decodeConfiguration,
  type Entry,
  type LogIndex,
  type Persist,
  type RaftState,
} from '../../../../src/core/raft/index.ts';
import type { IndexedConfiguration } from '../../../../src/core/raft/memory/memory-disk.ts';
import { majority } from '../../../../src/core/raft/quorum.ts';
import { noMembers } from '../../../../src/engines/world/virtual-node.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';
import { isSame } from './logs.ts';
import { copyOf } from './machine-copy.ts';
import { SessionModel } from './session-model.ts';

interface CommittedEntry {
  readonly entry: Entry;
  /** The term of the leader that committed it. */
  readonly commitTerm: number;
  readonly reply: Reply | null;
  /** The configuration that applies from this entry on. */
  readonly members: IndexedConfiguration;
}

/**
 * Records each entry as soon as any node knows that it is committed, after which it must never
 * change. Also records the state machine after each entry.
 */
export class Committed {
  readonly #nodes: readonly SimNode[];
  readonly #entries: CommittedEntry[] = [];
  readonly #machines: StateMachine[];
  readonly #commitIndexes: number[];
  readonly #first: IndexedConfiguration;
  readonly #sessions: SessionModel;
  #configurations = 0;

  /** `first` is the cluster's initial membership, and `machine` is the state machine before any entry has been applied. */
  constructor(nodes: readonly SimNode[], first: Configuration, machine: StateMachine) {
    this.#machines = [machine];
    this.#sessions = new SessionModel(machine.sessions.countMax);
    this.#nodes = nodes;
    this.#first = { index: 0, configuration: first };
    this.#commitIndexes = nodes.map(() => 0);
  }

  get lastIndex(): number {
    return this.#entries.length;
  }

  /** The term of the leader that committed last. 0 before the first commit. */
  get commitTerm(): number {
    return this.#entries.at(-1)?.commitTerm ?? 0;
  }

  /** The number of configurations that were committed. */
  get configurations(): number {
    return this.#configurations;
  }

  /** Returns the entry at an index. Undefined past the end. */
  at(index: number): CommittedEntry | undefined {
    return this.#entries[index - 1];
  }

  entriesTo(index: number): Entry[] {
    return this.#entries.slice(0, index).map(({ entry }) => entry);
  }

  machineAt(index: number): StateMachine | undefined {
    return this.#machines[index];
  }

  /** Returns the term at an index, 0 before the log. Undefined past the end. */
  termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.at(index)?.entry.term;
  }

  /** Returns the configuration that applies at an index, together with the index of its entry. */
  membersAt(index: number): IndexedConfiguration {
    return this.at(index)?.members ?? this.#first;
  }

  /** The latest committed configuration. */
  get configuration(): Configuration {
    return this.membersAt(this.lastIndex).configuration;
  }

  /**
   * Returns whether the node is in neither the committed configuration nor one that may still
   * commit.
   */
  isOutside({ id }: SimNode): boolean {
    if (isMember(this.configuration, id)) return false;
    const { index } = this.membersAt(this.lastIndex);
    return this.#nodes.every((node) => {
      const latest = latestMembers(node);
      return latest.index <= index || !isMember(latest.configuration, id);
    });
  }

  /**
   * Returns whether the node has left the cluster, and no remaining log mentions it as a member.
   * Only then may it return with an empty disk. Otherwise an old configuration could let it vote or
   * be elected without the entries and the vote that it has lost.
   */
  isForgotten(node: SimNode): boolean {
    if (!this.isOutside(node)) return false;
    const removedAt = this.#entries.findLastIndex(({ members: { configuration } }) =>
      isMember(configuration, node.id),
    );
    const isNamedAtFirst = isMember(this.#first.configuration, node.id);
    const goneBy = removedAt < 0 && !isNamedAtFirst ? 0 : removedAt + 2;
    return this.#nodes.every((other) => other === node || beginsAtOrAfter(other, goneBy));
  }

  /**
   * Returns how many entries a dead node can safely lose from the end of its log. A majority of the
   * voters must still hold them without this node. They must be committed, or a leader could still
   * count the lost copies. They must also come after the latest configuration entry, which defines
   * that majority.
   */
  countSpareEntries({ id, disk }: SimNode): number {
    const { lastIndex, lastTerm } = disk;
    if (this.termAt(lastIndex) !== lastTerm) return 0;
    const { index, configuration } = this.membersAt(this.lastIndex);
    const { voters } = configuration;
    // A node votes by the log in its memory, which lacks a received snapshot until the node learns that it is written.
    const holds = (node: SimNode) =>
      node.disk.holds(lastIndex, lastTerm) && holdsNow(node, lastIndex, lastTerm);
    const holders = this.#nodes.filter(
      (node) => node.id !== id && voters.includes(node.id) && holds(node),
    );
    if (holders.length < majority(voters.length)) return 0;
    return Math.max(0, lastIndex - Math.max(index, disk.snapshot.index));
  }

  afterStart(node: SimNode, { commitIndex }: Readonly<RaftState>): void {
    this.#commitIndexes[node.index] = commitIndex;
  }

  afterInput(node: SimNode, raft: Readonly<RaftState>): void {
    const before = this.#commitIndexes[node.index] as number;
    const { commitIndex, log } = raft;
    if (commitIndex === before) return;
    if (commitIndex < before) {
      violate('monotonic', `commitIndex of ${node.id} falls from ${before} to ${commitIndex}`);
    }
    this.#commitIndexes[node.index] = commitIndex;
    if (raft.leadership !== null && log.termAt(commitIndex) !== raft.currentTerm) {
      violate('commit-rule', `${node.id} commits ${commitIndex}, which is of an older term`);
    }
    const lastBefore = this.lastIndex;
    for (let index = before + 1; index <= commitIndex; index += 1) {
      const known = this.at(index);
      // The node has compacted this entry into its snapshot, so there is nothing to compare.
      if (known && index <= log.base.index) continue;
      const entry = log.entryAt(index as LogIndex);
      if (!entry) violate('committed-prefix', `${node.id} commits ${index}, which it lacks`);
      if (!known) this.#commit(node, raft, entry);
      else if (!isSame(known.entry, entry)) {
        violate('committed-prefix', `${node.id} commits another entry at ${index}`);
      }
    }
    if (this.lastIndex > lastBefore) this.#checkElectable();
  }

  /** Checks that a new leader holds all entries committed in earlier terms (3.6.3). */
  afterElection(node: SimNode, { currentTerm, log }: Readonly<RaftState>): void {
    let index = this.lastIndex;
    while (index > 0 && (this.at(index)?.commitTerm ?? 0) >= currentTerm) index -= 1;
    if (!logHolds(log, index, this.termAt(index))) {
      violate('leader-completeness', `${node.id} leads term ${currentTerm} without ${index}`);
    }
  }

  /** Checks that no node without all committed entries could win the next election. */
  afterCrash(): void {
    this.#checkElectable();
  }

  /**
   * Called before a disk write completes. The write may remove this node's copy of a committed entry, if no leader
   * counted that copy, but every majority must still include a node that holds the entry.
   */
  beforeWritten(node: SimNode, persist: Persist): void {
    const { disk } = node;
    const last = Math.min(disk.lastIndex, this.lastIndex);
    for (let index = firstRemoved(persist); index <= last; index += 1) {
      const { term } = (this.at(index) as CommittedEntry).entry;
      const first = persist.entries[0]?.index ?? index;
      const isKept = persist.entries[index - first]?.term === term;
      if (isKept || !disk.holds(index, term)) continue;
      this.#checkQuorums(node, index, term);
    }
  }

  /** Checks that every majority of the current voters includes a node other than this one that holds the entry on disk. */
  #checkQuorums({ id }: SimNode, index: number, term: number): void {
    const { voters } = this.configuration;
    const holders = this.#nodes.filter(
      (node) => node.id !== id && voters.includes(node.id) && node.disk.holds(index, term),
    );
    if (voters.length - holders.length < majority(voters.length)) return;
    violate(
      'quorum-durable',
      `${id} removes ${index}, and only ${holders.length} other disks hold it`,
    );
  }

  #commit(node: SimNode, raft: Readonly<RaftState>, entry: Entry): void {
    const { currentTerm, configuration } = raft;
    this.#checkDurable(node, configuration, entry);
    const isConfiguration = entry.kind === 'configuration';
    if (isConfiguration) this.#configurations += 1;
    const members = isConfiguration
      ? { index: entry.index, configuration: decodeConfiguration(entry.data) }
      : this.membersAt(this.lastIndex);
    const before = this.#machines[this.lastIndex] as StateMachine;
    let reply: Reply | null = null;
    if (entry.kind === 'command') {
      const machine = copyOf(before);
      reply = machine.apply(entry.data);
      this.#sessions.check(entry.data, before, machine, reply);
      this.#machines.push(machine);
    } else if (entry.kind === 'noop' && before.parts.unfinished.length > 0) {
      const machine = copyOf(before);
      machine.termBegins();
      this.#machines.push(machine);
    } else {
      this.#machines.push(before);
    }
    if (entry.kind === 'noop') this.#sessions.termBegins();
    this.#entries.push({ entry, commitTerm: currentTerm, reply, members });
  }

  /**
   * Checks that a majority of the voters has synced a newly committed entry to disk. The leader need not be among them
   * (10.2.1).
   */
  #checkDurable({ id }: SimNode, { voters }: Configuration, { index, term }: Entry): void {
    let copies = 0;
    for (const { id: holder, disk } of this.#nodes) {
      if (voters.includes(holder) && disk.holds(index, term)) copies += 1;
    }
    if (copies >= majority(voters.length)) return;
    violate('quorum-durable', `${id} commits ${index}, which only ${copies} disks of voters hold`);
  }

  #checkElectable(): void {
    const last = this.#entries.at(-1);
    if (!last) return;
    const { index, term } = last.entry;
    for (const candidate of this.#nodes) {
      if (holdsNow(candidate, index, term)) continue;
      const { voters } = latestMembers(candidate).configuration;
      let votes = 0;
      for (const voter of this.#nodes) {
        if (voters.includes(voter.id) && isUpToDate(candidate, voter)) votes += 1;
      }
      if (voters.length > 0 && votes >= majority(voters.length)) {
        violate('leader-completeness', `${candidate.id} could win a term without ${index}`);
      }
    }
  }
}

function isMember({ voters, learners }: Configuration, id: SimNode['id']): boolean {
  return voters.includes(id) || learners.includes(id);
}

/**
 * Returns whether a node has compacted its log at least up to `index`. Also true for a new node, which has no entries
 * and knows no members.
 */
function beginsAtOrAfter({ replica, disk }: SimNode, index: number): boolean {
  const log = replica?.raftState.log ?? disk;
  if (disk.lastIndex === 0 && log.lastIndex === 0) return disk.members.configuration === noMembers;
  return disk.base.index >= index && log.base.index >= index;
}

/** Returns the latest configuration in the node's log, or on its disk while it is dead. */
function latestMembers({ replica, disk }: SimNode): IndexedConfiguration {
  if (!replica) return disk.members;
  const { configurationIndex: index, configuration } = replica.raftState.log;
  return { index, configuration };
}

function firstRemoved({ entries, snapshot }: Persist): number {
  const first = entries[0]?.index ?? Number.POSITIVE_INFINITY;
  const install = snapshot?.install;
  return install && !install.keepsLog ? Math.min(first, install.snapshot.index + 1) : first;
}

/** Returns whether a log holds an entry. A compacted entry is committed, so it counts as held. */
function logHolds(log: RaftState['log'], index: number, term: number | undefined): boolean {
  return index < log.base.index || log.termAt(index as LogIndex) === term;
}

/**
 * Returns whether a node would hold an entry if an election happened now. For a dead node, its disk
 * counts.
 */
function holdsNow({ replica, disk }: SimNode, index: number, term: number): boolean {
  return replica ? logHolds(replica.raftState.log, index, term) : disk.holds(index, term);
}

function isUpToDate(candidate: SimNode, voter: SimNode): boolean {
  const terms = lastTerm(candidate) - lastTerm(voter);
  return terms !== 0 ? terms > 0 : lastIndex(candidate) >= lastIndex(voter);
}

function lastIndex({ replica, disk }: SimNode): number {
  return replica ? replica.raftState.log.lastIndex : disk.lastIndex;
}

function lastTerm({ replica, disk }: SimNode): number {
  return replica ? replica.raftState.log.lastTerm : disk.lastTerm;
}
