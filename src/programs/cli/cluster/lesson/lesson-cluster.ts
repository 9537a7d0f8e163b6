/** Gives a lesson access to its cluster: the view, the verbs, and client commands. */

import { setTimeout as pause } from 'node:timers/promises';
import { toUtf8 } from '../../../../core/base/index.js';
import { isSupported, keysAskedMax, type NodeId } from '../../../../core/control/index.js';
import type { LocalCluster } from '../../../../engines/cluster/index.js';
import { ClientConnection } from '../../../../node/client/index.js';
import type {
  LessonCluster,
  NodeContents,
  SentCommands,
} from '../../../../screens/lesson/index.js';
import { replyLines } from '../../../../screens/picture/index.js';
import type { LessonHost } from './lesson-host.js';

/** How long to wait for a reply: longer than a write may wait for a majority. */
const replyTimeoutMs = 30_000;
/** How long a student may take for the step that leads to a deferred reply. */
const deferredReplyTimeoutMs = 24 * 3_600_000;
/** How often to look at the nodes while something happens, and while a student reads. */
const lookIntervalMs = { busy: 50, quiet: 200 };

/** A node accepts the connection, reads the commands, and appends them. */
const readingTurns = 3;
const readingTurnMs = 10;

/** Adapts the stage; `signal` aborts the commands that wait for a reply. */
export function toLessonCluster(stage: LessonHost, signal: AbortSignal): LessonCluster {
  return {
    view: () => stage.cluster.view(),
    dispatch: (intent) => stage.dispatchForLesson(intent),
    readContents: (node) => readContents(stage.cluster, node),
    sendCommands: (node, commands, isDeferred) =>
      sendCommands(
        stage.cluster,
        node,
        commands,
        isDeferred ? deferredReplyTimeoutMs : replyTimeoutMs,
        signal,
      ),
    passTime: (ms) => stage.cluster.passTime(ms),
    untilChange: (isExpected) => pause(isExpected ? lookIntervalMs.busy : lookIntervalMs.quiet),
    renew: (settings) => stage.renew(settings),
    takeStudentActions: () => stage.takeStudentActions(),
  };
}

/** Returns null when the node has been killed or paused in the meantime. */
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

/** A node confirms no command that it cannot answer yet. But each question takes a turn of its event loop. */
async function untilRead(cluster: LocalCluster, node: NodeId): Promise<void> {
  for (let turn = 0; turn < readingTurns; turn += 1) {
    await pause(readingTurnMs);
    await cluster.ask({ type: 'keys', node, prefix: '', max: 1 });
  }
}

function ignore(): void {}
