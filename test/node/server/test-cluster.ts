import type { TestContext } from 'node:test';
import type { Message, NodeId } from '../../../src/core/raft/index.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { TestNode, type TestNodeOptions } from './test-node.ts';

/** Three nodes without a leader yet; each knows the client addresses of the others. */
export class TestCluster {
  readonly nodes: readonly [TestNode, TestNode, TestNode];
  /** Returns true for a message that should be dropped. */
  shouldDrop: (message: Message) => boolean = () => false;

  constructor(nodes: TestCluster['nodes']) {
    this.nodes = nodes;
    for (const node of nodes) {
      for (const { id, port, service } of nodes) {
        node.service.addresses.set(id, { host: '127.0.0.1', port });
        if (id !== node.id)
          node.service.access.peers.peerConnected(id, service.access.peers.tokenHash);
      }
    }
  }

  node(id: NodeId): TestNode | undefined {
    return this.nodes.find((node) => node.id === id);
  }

  /** Drops all messages to and from `id`. */
  isolate(id: NodeId): void {
    this.shouldDrop = ({ from, to }) => from === id || to === id;
  }

  deliver(messages: readonly Message[]): void {
    for (const message of messages) {
      if (this.shouldDrop(message)) continue;
      setImmediate(() => {
        this.node(message.to)?.service.health.heard(message);
        this.node(message.to)?.driver.message(message);
      });
    }
  }
}

export async function startCluster(
  t: TestContext,
  options: TestNodeOptions = {},
): Promise<TestCluster> {
  const start = (id: NodeId) =>
    TestNode.start(t, {
      ...options,
      settings: { ...options.settings, id, prngSeed: Number(id.slice(1)) },
      voters: [n1, n2, n3],
      send: (messages) => cluster.deliver(messages),
    });
  const cluster: TestCluster = new TestCluster([await start(n1), await start(n2), await start(n3)]);
  return cluster;
}

/** Starts three nodes and resolves when n1 leads and the others know it. */
export async function startElected(
  t: TestContext,
  options: TestNodeOptions = {},
): Promise<TestCluster> {
  const cluster = await startCluster(t, options);
  const [leader, ...followers] = cluster.nodes;
  await leader.lead();
  for (const follower of followers)
    await follower.until(() => follower.replica.raftState.leaderId === n1);
  return cluster;
}
