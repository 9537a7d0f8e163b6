/**
 * A cluster whose nodes share one clock, on a network that the test controls message by message. It
 * is for scripted tests; the randomized simulator is in test/core/sim.
 */

import assert from 'node:assert/strict';
import {
  type Message,
  type NodeId,
  nodeId,
  type RaftOptions,
  type RaftState,
  type Role,
} from '../../../src/core/raft/index.ts';
import { Node, type NodeSetup } from './node.ts';

/** What a Cluster needs from each node. The node may be a plain Raft or a wrapper around one. */
export interface Member {
  readonly id: NodeId;
  readonly state: Readonly<RaftState>;
  readonly options: RaftOptions;
  setClock(nowMs: number): void;
  tick(): void;
  step(message: Message): void;
  /** Lets the node do all its pending work, and returns the messages that it wants to send. */
  run(): readonly Message[];
}

type MessageFilter = (message: Message) => boolean;

/** The network is reliable unless the test drops messages, cuts links or edits `network`. */
export class Cluster<M extends Member = Node> {
  readonly members: M[];
  /** The messages in flight, oldest first. */
  network: Message[] = [];
  nowMs = 0;
  readonly #cuts = new Set<string>();
  readonly #paused = new Set<NodeId>();

  constructor(members: readonly M[]) {
    this.members = [...members];
  }

  /** Connects a new node to the network. It is not a member of the Raft configuration yet. */
  join(member: M): void {
    member.setClock(this.nowMs);
    this.members.push(member);
  }

  member(id: NodeId): M {
    const member = this.members.find((candidate) => candidate.id === id);
    assert.ok(member, `${id} is no member`);
    return member;
  }

  /** The leader of the highest term. */
  get leader(): M {
    const [leader] = this.inRole('leader').sort(
      (a, b) => b.state.currentTerm - a.state.currentTerm,
    );
    assert.ok(leader, 'there is no leader');
    return leader;
  }

  inRole(role: Role): M[] {
    return this.members.filter((member) => member.state.role === role);
  }

  /** Runs all members, and puts what they send into the network. */
  collect(): void {
    for (const member of this.members) {
      if (!this.#paused.has(member.id)) this.network.push(...member.run());
    }
  }

  /** Delivers the messages in flight that `which` selects, and returns how many there were. */
  deliver(which: MessageFilter = () => true): number {
    const due = this.network.filter((message) => which(message) && !this.#paused.has(message.to));
    this.drop((message) => due.includes(message));
    for (const message of due) {
      const isCut = this.#cuts.has(`${message.from}>${message.to}`);
      const receiver = this.members.find(({ id }) => id === message.to);
      if (!isCut) receiver?.step(message);
    }
    this.collect();
    return due.length;
  }

  /** Drops the messages in flight that `which` selects. */
  drop(which: MessageFilter = () => true): void {
    this.network = this.network.filter((message) => !which(message));
  }

  /** Delivers all messages, including the replies that they cause, until none is left. */
  settle(): void {
    this.collect();
    for (let rounds = 0; this.deliver() > 0; rounds += 1) {
      assert.ok(rounds < 1000, 'the members never stop sending messages');
    }
  }

  /** Lets time pass for all members in small steps, and delivers all messages. */
  advance(ms: number, stepMs = 10): void {
    for (let passed = 0; passed < ms; passed += stepMs) {
      this.nowMs += stepMs;
      for (const member of this.members) {
        if (this.#paused.has(member.id)) continue;
        member.setClock(this.nowMs);
        member.tick();
      }
      this.settle();
    }
  }

  /**
   * Advances the clock by the maximum election timeout, so that no node still believes in a live leader, and then fires
   * only the election timer of `id`.
   */
  campaign(id: NodeId): void {
    const { options } = this.member(id);
    this.nowMs += options.electionTimeoutMsMax;
    for (const member of this.members) member.setClock(this.nowMs);
    this.member(id).tick();
    this.collect();
  }

  elect(id: NodeId): void {
    this.campaign(id);
    this.settle();
    assert.equal(this.member(id).state.role, 'leader', `${id} was not elected`);
  }

  /** Cuts the link in one direction. */
  cut(from: NodeId, to: NodeId): void {
    this.#cuts.add(`${from}>${to}`);
  }

  cutBothWays(a: NodeId, b: NodeId): void {
    this.cut(a, b);
    this.cut(b, a);
  }

  isolate(...ids: readonly NodeId[]): void {
    for (const id of ids) {
      for (const other of this.members) if (other.id !== id) this.cutBothWays(id, other.id);
    }
  }

  heal(): void {
    this.#cuts.clear();
  }

  /** Pauses a node, so that it fires no timers and handles no input. Messages to it stay queued. */
  pause(id: NodeId): void {
    this.#paused.add(id);
  }

  resume(id: NodeId): void {
    this.#paused.delete(id);
    this.member(id).setClock(this.nowMs);
  }
}

/** Returns a new node, which has an empty disk and knows no members. */
export function emptyNode(id: NodeId, options: Partial<RaftOptions> = {}): Node {
  return new Node({ id, voters: [], options });
}

/** Returns a cluster of the nodes n1 to n<size>, all with an empty disk. */
export function clusterOf(size: number, options: Partial<RaftOptions> = {}): Cluster {
  return clusterWith(Array.from({ length: size }, () => ({ options })));
}

/** Returns a cluster of the nodes n1, n2, ..., each with the disk and the options of its setup. */
export function clusterWith(setups: readonly Omit<NodeSetup, 'id' | 'voters'>[]): Cluster {
  const voters = setups.map((_, at) => nodeId(`n${at + 1}`));
  return new Cluster(voters.map((id, at) => new Node({ ...setups[at], id, voters })));
}
