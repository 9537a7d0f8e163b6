/** Gives a lesson access to its cluster: reading its state, acting on nodes, and sending Redis commands. */

import { setTimeout as pause } from 'node:timers/promises';
import { toUtf8 } from '../../../../core/base/index.ts';
import { isSupported, keysAskedMax, type NodeId } from '../../../../core/control/index.ts';
import type { LocalCluster } from '../../../../engines/cluster/index.ts';
import { ClientConnection } from '../../../../node/client/index.ts';
import type {
  LessonCluster,
  NodeContents,
  SentCommands,
} from '../../../../screens/lesson/index.ts';
import { replyLines } from '../../../../screens/picture/index.ts';
import type { LessonHost } from './lesson-host.ts';

/** The reply timeout for a lesson's Redis commands. It exceeds the time that a node waits for a majority. */
const replyTimeoutMs = 30_000;
/** The timeout for a reply that arrives only in a later step, which the student may take hours to reach. */
const deferredReplyTimeoutMs = 24 * 3_600_000;
/** How often the nodes are polled: `busy` while a change is expected, `quiet` while the student reads. */
const pollIntervalMs = { busy: 50, quiet: 200 };

/** The event loop iterations that a node needs to accept a connection and append its commands to the Raft log. */
const readingTurns = 3;
const readingTurnMs = 10;

/** Adapts a LessonHost to the interface that lessons use. `signal` aborts commands that wait for a reply. */
export function toLessonCluster(host: LessonHost, signal: AbortSignal): LessonCluster {
  return {
    view: () => host.cluster.view(),
    dispatch: (intent) => host.dispatchForLesson(intent),
    readContents: (node) => readContents(host.cluster, node),
    sendCommands: (node, commands, isDeferred) =>
      sendCommands(
        host.cluster,
        node,
        commands,
        isDeferred ? deferredReplyTimeoutMs : replyTimeoutMs,
        signal,
      ),
    passTime: (ms) => host.cluster.passTime(ms),
    untilChange: (isExpected) => pause(isExpected ? pollIntervalMs.busy : pollIntervalMs.quiet),
    renew: (settings) => host.renew(settings),
    takeStudentActions: () => host.takeStudentActions(),
  };
}

/** Fetches a node's log entries and key-value pairs. Returns null if the node is dead or paused. */
async function readContents(cluster: LocalCluster, node: NodeId): Promise<NodeContents | null> {
  try {
    const [{ entries }, { pairs }] = await Promise.all([
      isSupported(cluster.view(), 'log')
        ? cluster.ask({ type: 'log', node, from: null, to: null })
        : { entries: [] },
      cluster.ask({ type: 'keys', node, prefix: '', max: keysAskedMax }),
    ]);
    return { entries, values: Object.fromEntries(pairs.map(({ key, value }) => [key, value])) };
  } catch {
    return null;
  }
}

function addressOf(cluster: LocalCluster, node: NodeId) {
  const address = cluster.addresses().find(({ id }) => id === node);
  if (address) return address;
  throw new Error(`${node} serves no clients`);
}

function sendCommands(
  cluster: LocalCluster,
  node: NodeId,
  commands: readonly (readonly string[])[],
  waitMs: number,
  signal: AbortSignal,
): SentCommands {
  const open = async () => ClientConnection.open(addressOf(cluster, node), waitMs, signal);
  const opened = open();
  const replies = opened.then(async (connection) => {
    try {
      const all = await connection.askAll(commands.map((words) => words.map(toUtf8)));
      return all.map((reply) => replyLines(reply).join('\n'));
    } finally {
      connection.close();
    }
  });
  const arrived = Promise.race([replies, opened.then(() => untilRead(cluster, node))]);
  return { replies, arrived: arrived.then(ignore, ignore) };
}

/**
 * Gives a node time to read the Redis commands just sent to it. Nothing signals that they have arrived, so this waits
 * for a few dummy queries, each of which takes one iteration of the node's event loop.
 */
async function untilRead(cluster: LocalCluster, node: NodeId): Promise<void> {
  for (let turn = 0; turn < readingTurns; turn += 1) {
    await pause(readingTurnMs);
    await cluster.ask({ type: 'keys', node, prefix: '', max: 1 });
  }
}

function ignore(): void {}
