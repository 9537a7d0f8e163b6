import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import type { NodeSettings } from '../../../src/core/control/index.ts';
import {
  type AddressesById,
  defaultRaftOptions,
  type Message,
  type NodeId,
  type Persist,
  type RaftEvent,
  type RaftOptions,
} from '../../../src/core/raft/index.ts';
import { Replica } from '../../../src/core/replica/index.ts';
import { Driver, type EffectHandlers } from '../../../src/node/runtime/driver.ts';
import { HeldMessages } from '../../../src/node/runtime/held-messages.ts';
import { ClientService } from '../../../src/node/server/client-service.ts';
import type { NodeAdminRequest } from '../../../src/node/server/node-context.ts';
import { answerRequests } from '../../../src/node/server/node-request.ts';
import { RespServer } from '../../../src/node/server/resp-server.ts';
import type { Publication } from '../../../src/node/transport/index.ts';
import { chunkIn, n1, storeOf } from '../../core/raft/node.ts';
import { replicaDefaults } from '../../core/replica/replica-node.ts';
import { newMachine } from '../../helpers/machines.ts';
import { ManualClock } from '../runtime/manual-clock.ts';
import type { MemoryStore } from '../storage/memory-store.ts';
import { Changes } from '../transport/changes.ts';
import { TestClient } from './test-client.ts';

export const settings: NodeSettings = {
  id: n1,
  cluster: 'test',
  clusterId: '9c8b4f3e-0d5a-4c57-9a33-3f6f0c1d2e4b',
  host: '127.0.0.1',
  respPort: 0,
  transport: 'message-port',
  raftHost: '127.0.0.1',
  raftPort: 0,
  httpHost: '127.0.0.1',
  httpPort: null,
  portFlags: { resp: '--port', raft: '--raft-port', http: '--http-port' },
  advertised: null,
  follower: 'error',
  masterName: null,
  notifyKeyspaceEvents: '',
  reads: 'linearizable',
  electionTimeoutMsMin: defaultRaftOptions.electionTimeoutMsMin,
  electionTimeoutMsMax: defaultRaftOptions.electionTimeoutMsMax,
  heartbeatIntervalMs: defaultRaftOptions.heartbeatIntervalMs,
  preVote: true,
  checkQuorum: true,
  fastFailover: false,
  campaignsFirst: false,
  maxMemoryBytes: 512 * 1024 * 1024,
  password: null,
  hideValues: false,
  secret: null,
  tls: null,
  prngSeed: 1,
  dataDir: '/data/n1',
};

export interface TestNodeOptions {
  readonly settings?: Partial<NodeSettings>;
  readonly raft?: Partial<RaftOptions>;
  /** A stopped node whose disk this one starts from. It must not have taken a snapshot. */
  readonly restarts?: TestNode;
  /** The rule set under which the log begins, by default the latest. */
  readonly ruleSet?: number;
  readonly voters?: readonly NodeId[];
  readonly addresses?: AddressesById;
  /** Receives the node's messages; without it they are lost. */
  readonly send?: (messages: readonly Message[]) => void;
  /** Receives the pub/sub messages that this node sends to other nodes. */
  readonly publish?: (publications: readonly Publication[]) => void;
}

/** A node in this thread, with a real driver and sockets, a manual clock and a memory disk. */
export class TestNode {
  readonly id: NodeId;
  readonly clock = new ManualClock();
  readonly driver: Driver;
  readonly service: ClientService;
  readonly server: RespServer;
  readonly replica: Replica;
  readonly events: RaftEvent[] = [];
  readonly warnings: string[] = [];
  readonly changes = new Changes();
  /** Set this to false to stall disk writes. */
  isDiskWorking = true;
  port = 0;
  readonly #store: MemoryStore;
  readonly #writes: (() => void)[] = [];
  #stopped: Promise<void> | null = null;

  private constructor(options: TestNodeOptions) {
    const all = { ...settings, ...options.settings };
    this.id = all.id;
    const { voters = [all.id], addresses } = options;
    this.#store = options.restarts
      ? options.restarts.#store
      : storeOf({ voters, ...(addresses ? { addresses } : {}) });
    const { id, prngSeed, maxMemoryBytes } = all;
    const own = { ...replicaDefaults, id, prngSeed, maxMemoryBytes };
    const replicaOptions = { ...defaultRaftOptions, ...options.raft, ...own };
    this.replica = new Replica(
      replicaOptions,
      this.#store.state,
      0,
      newMachine({ ruleSet: options.ruleSet }),
    );
    this.service = new ClientService({
      settings: all,
      replica: this.replica,
      clock: this.clock,
      submit: (command) => this.driver.request(command),
      runLong: (estimatedUs, run) => this.driver.runLong(estimatedUs, run),
      promptly: (submitAll) => this.driver.promptly(submitAll),
      admin: (request) => this.driver.push({ type: 'admin', request }),
      warn: (reason) => this.warnings.push(reason),
      observer: { wantsCommands: false, observe: () => {} },
      raftCounters: { syncedWrites: 7, messagesSent: 8, messagesReceived: 9 },
      readSnapshotChunk: async (snapshotIndex, number) =>
        chunkIn(this.#store, { snapshotIndex, number }),
      sendToPeers: (publications) => options.publish?.(publications),
    });
    this.server = new RespServer(this.service);
    const handlers: EffectHandlers = {
      persist: (persist, onPersisted) => this.#persist(persist, onPersisted),
      send: (messages) => options.send?.(messages),
      answer: (answers) => answerRequests(answers),
      answerAdmin: (answers) => {
        for (const { request, outcome } of answers) (request as NodeAdminRequest).settle(outcome);
      },
      readChunk: (question, onRead) => setImmediate(onRead, chunkIn(this.#store, question)),
      turnTaken: ({ events }) => events.length > 0 && this.#observe(events),
      turnEnded: () => this.service.turnEnded(),
    };
    this.driver = new Driver(this.replica, this.clock, new HeldMessages(() => 0), handlers);
    this.clock.onAdvance = () => this.driver.clockChanged();
  }

  static async start(t: TestContext, options: TestNodeOptions = {}): Promise<TestNode> {
    const node = new TestNode(options);
    node.port = await node.server.listen();
    node.driver.start();
    t.after(() => node.stop());
    return node;
  }

  stop(): Promise<void> {
    this.driver.stop();
    this.#stopped ??= this.server.close();
    return this.#stopped;
  }

  connect(t: TestContext, options = {}): Promise<TestClient> {
    return TestClient.connect(t, this.port, options);
  }

  /** Lets the election timer expire; resolves when the node has committed its no-op as leader. */
  async lead(): Promise<void> {
    this.clock.advance(settings.electionTimeoutMsMax);
    await this.until(() => {
      const { leadership, lastApplied } = this.replica.raftState;
      return leadership !== null && lastApplied >= leadership.noopIndex;
    });
  }

  /** Resolves when `holds` returns true; checks after each change and each millisecond. */
  async until(holds: () => boolean): Promise<void> {
    const timer = setInterval(this.changes.happened, 1);
    try {
      await this.changes.until(holds);
    } finally {
      clearInterval(timer);
    }
  }

  /** Lets the disk work again and finishes the waiting writes. */
  resumeDisk(): void {
    this.isDiskWorking = true;
    for (const write of this.#writes.splice(0)) write();
  }

  #persist(persist: Persist, onPersisted: () => void): void {
    assert.equal(this.#writes.length, 0, 'a write began before the last one was done');
    const write = () => {
      this.#store.write(persist);
      onPersisted();
    };
    if (this.isDiskWorking) setImmediate(write);
    else this.#writes.push(write);
  }

  #observe(events: readonly RaftEvent[]): void {
    this.events.push(...events);
    if (events.some(({ type }) => type === 'steppedDown')) this.service.leadershipLost();
    this.changes.happened();
  }
}

/** Starts a cluster of one node that leads. */
export async function startLeader(
  t: TestContext,
  options: TestNodeOptions = {},
): Promise<TestNode> {
  const node = await TestNode.start(t, options);
  await node.lead();
  return node;
}

/**
 * Starts a leader, and freezes it in a state whose figures all differ, so that a report cannot mix them up unnoticed: term
 * 11, a snapshot at index 2, entries of term 1 up to index 6, commitIndex 5 and lastApplied 4. It holds three keys.
 */
export async function startFrozen(t: TestContext): Promise<[TestNode, TestClient]> {
  const node = await startLeader(t, { raft: { trailingBytesMax: 0 } });
  const client = await node.connect(t);
  for (const line of ['set a 1', 'snapshot', 'set a 2', 'set a 3', 'set b 1', 'set c 1'])
    await client.check([line, '+OK']);
  node.driver.stop();
  Object.assign(node.replica.raftState, { currentTerm: 11, commitIndex: 5, lastApplied: 4 });
  return [node, client];
}
