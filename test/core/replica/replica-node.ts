/**
 * A Replica with an in-memory disk, for tests of clusters without real time, disks or sockets. It
 * is a member of the virtual network in test/core/raft/cluster.ts.
 */

import assert from 'node:assert/strict';
import {
  allRuleSets,
  findCommand,
  type SessionSerial,
  type StateMachine,
  StateMachineRestorer,
} from '../../../src/core/kv/index.ts';
import {
  type AdminCommand,
  type AdminOutcome,
  beforeLog,
  defaultRaftOptions,
  type Message,
  type NodeId,
  nodeId,
  type RaftEvent,
  type RaftState,
  type ReadMode,
  type SnapshotDrop,
} from '../../../src/core/raft/index.ts';
import {
  type AdminAnswer,
  type AdminRequest,
  type Answer,
  type ClockMark,
  defaultReplicaOptions,
  type Effects,
  type Outcome,
  Replica,
  type ReplicaOptions,
  type Request,
  type RequestClient,
  type UncertainWrites,
} from '../../../src/core/replica/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import type { MemoryStore } from '../../node/storage/memory-store.ts';
import { Cluster, type Member } from '../raft/cluster.ts';
import { chunkIn, type NodeSetup, n1, n2, n3, storeOf } from '../raft/node.ts';

interface ReplicaSetup extends NodeSetup {
  readonly options?: Partial<ReplicaOptions>;
  readonly ruleSets?: StateMachine['ruleSets'];
  /** The rule set under which the log begins, by default the latest. */
  readonly ruleSet?: number | undefined;
}

/** Options of a small cluster that takes no snapshots unless a test asks for them. */
export const replicaDefaults = {
  requestTimeoutMs: 5000,
  adminTimeoutMs: 10_000,
  maxMemoryBytes: 1_000_000,
  snapshotLogBytesMin: 1_000_000_000,
  snapshotLogEntriesMin: 1_000_000_000,
  estimatedUsMax: defaultReplicaOptions.estimatedUsMax,
  slownessMax: defaultReplicaOptions.slownessMax,
};

/** Returns a new client connection. */
export function connection(readMode: ReadMode = 'linearizable'): RequestClient {
  return { lastWriteIndex: beforeLog, readMode };
}

/** A Replica with a disk whose writes complete immediately, and a record of its answers. */
export class ReplicaNode implements Member {
  readonly id: NodeId;
  readonly options: ReplicaOptions;
  readonly store: MemoryStore;
  readonly ruleSet: number | undefined;
  readonly answers: Answer[] = [];
  readonly adminAnswers: AdminAnswer[] = [];
  readonly events: RaftEvent[] = [];
  readonly uncertain: UncertainWrites[] = [];
  replica: Replica;
  clockMark: ClockMark | null = null;
  /**
   * The versions of the command rules that the node supports after its next restart. A test changes them to simulate an
   * upgrade.
   */
  ruleSets: StateMachine['ruleSets'];
  /**
   * How far the wall clock is ahead of the node's monotonic clock. Null if it has no wall clock.
   */
  dateAheadMs: number | null = null;
  /**
   * When set, the disk discards the snapshots that the node takes itself, and reports this as the reason. Snapshots
   * from a leader are still written.
   */
  snapshotDrop: SnapshotDrop | null = null;

  constructor(setup: ReplicaSetup = {}) {
    this.id = setup.id ?? n1;
    this.options = {
      ...defaultRaftOptions,
      id: this.id,
      prngSeed: Number(this.id.slice(1)),
      ...replicaDefaults,
      ...setup.options,
    };
    this.store = storeOf(setup);
    this.ruleSet = setup.ruleSet;
    this.ruleSets = setup.ruleSets ?? allRuleSets;
    this.replica = new Replica(this.options, this.store.state, 0, restore(this));
  }

  get state(): Readonly<RaftState> {
    return this.replica.raftState;
  }

  setClock(nowMs: number): void {
    const { dateAheadMs } = this;
    const date = dateAheadMs === null ? {} : { dateMs: Math.floor(nowMs + dateAheadMs) };
    this.replica.handle({ type: 'clock', nowMs, ...date });
  }

  tick(): void {
    this.replica.handle({ type: 'tick' });
  }

  step(message: Message): void {
    this.replica.handle({ type: 'message', message });
  }

  /** Sends a command from `client`. Its words are separated by spaces. */
  send(client: RequestClient, line: string, session: SessionSerial | null = null): Request {
    const [name = '', ...args] = line.split(' ');
    const spec = findCommand(name);
    assert.ok(spec, `unknown command: ${name}`);
    const request = { command: { spec, args }, client, session };
    this.replica.handle({ type: 'request', request });
    return request;
  }

  run(): readonly Message[] {
    const sent: Message[] = [];
    for (;;) {
      const { messages, persist, hasMore, chunkRequests } = this.turn();
      sent.push(...messages);
      if (!persist && !hasMore && chunkRequests.length === 0) return sent;
    }
  }

  /**
   * Runs one pass of the node's event loop: takes the work that the replica asks for, such as disk writes and replies,
   * and carries it out.
   */
  turn(isOverdue?: () => boolean): Effects {
    const effects = this.replica.takeEffects(isOverdue);
    for (const answer of effects.answers) this.answers.push(answer);
    this.adminAnswers.push(...effects.adminAnswers);
    this.events.push(...effects.events);
    this.uncertain.push(...effects.uncertain);
    for (const request of effects.chunkRequests) {
      const chunk = chunkIn(this.store, request);
      this.replica.handle({ type: 'chunk', request, chunk });
    }
    if (effects.persist) {
      this.clockMark = this.replica.takeClockMark() ?? this.clockMark;
      const snapshotDrop = effects.persist.snapshot?.isOptional ? this.snapshotDrop : null;
      this.store.write(snapshotDrop ? { ...effects.persist, snapshot: null } : effects.persist);
      this.replica.handle({ type: 'persisted', snapshotDrop });
    }
    return effects;
  }

  /** Returns the answer to a request. Undefined while there is none. */
  outcome(request: Request): Outcome | undefined {
    const answers = this.answers.filter((answer) => answer.request === request);
    assert.ok(answers.length <= 1, 'a request was answered twice');
    return answers[0]?.outcome;
  }

  /** Sends an admin command. */
  sendAdmin(command: AdminCommand): AdminRequest {
    const request = { command };
    this.replica.handle({ type: 'admin', request });
    return request;
  }

  adminOutcome(request: AdminRequest): AdminOutcome | undefined {
    const answers = this.adminAnswers.filter((answer) => answer.request === request);
    assert.ok(answers.length <= 1, 'an admin command was answered twice');
    return answers[0]?.outcome;
  }

  value(key: string): string | undefined {
    return this.replica.machine.store.get(key);
  }

  /** Restarts the node as after a crash: its memory is lost, and it gets a new random seed. The test's clock skips `downMs`. */
  restart(downMs = 0): void {
    const options = { ...this.options, prngSeed: this.options.prngSeed + 1000 };
    const { nowMs } = this.state;
    this.replica = new Replica(options, this.store.state, nowMs, restore(this));
    if (this.clockMark)
      this.replica.resumeClock(this.clockMark, downMs + nowMs - this.clockMark.nowMs);
  }
}

/** Restores the state machine from the node's current snapshot. */
function restore({ store: { chunks }, ruleSets, ruleSet }: ReplicaNode): StateMachine {
  if (chunks.length === 0) return newMachine({ ruleSets, ruleSet });
  const restorer = new StateMachineRestorer(undefined, ruleSets);
  for (const { data } of chunks) restorer.take(data);
  return restorer.finish();
}

/** Returns a cluster of three whose leader is n1 and whose first no-op is committed everywhere. */
export function threeReplicas(
  options: Partial<ReplicaOptions> = {},
  ruleSet?: number,
): Cluster<ReplicaNode> {
  const voters = [n1, n2, n3];
  const cluster = new Cluster(
    voters.map((id) => new ReplicaNode({ id, voters, options, ruleSet })),
  );
  cluster.elect(n1);
  cluster.advance(100);
  return cluster;
}

/** Adds a node to the network that is not a member and knows of no cluster. */
export function join(cluster: Cluster<ReplicaNode>, id: NodeId): ReplicaNode {
  const node = new ReplicaNode({ id, voters: [] });
  cluster.join(node);
  return node;
}

/** Returns the only node of a cluster, which is its leader. */
export function oneReplica(options: Partial<ReplicaOptions> = {}): ReplicaNode {
  const id = nodeId('n1');
  const cluster = new Cluster([new ReplicaNode({ id, voters: [id], options })]);
  cluster.elect(id);
  return cluster.member(id);
}

export const ok: Outcome = { type: 'simple', text: 'OK' };

export function bulk(bytes: string): Outcome {
  return { type: 'bulk', bytes };
}

export const missing: Outcome = { type: 'null' };

export function notLeader(leader: NodeId | null): Outcome {
  return { type: 'notLeader', leader };
}
