/** Gives a lesson access to its cluster: the view, the verbs, and client commands. */

import { setTimeout as pause } from 'node:timers/promises';
import { toUtf8 } from '../../../base/index.js';
import { ClientConnection } from '../../../check/index.js';
import type { LocalCluster } from '../../../cluster/index.js';
import { keysAskedMax, type NodeId } from '../../../control/index.js';
import type { LessonCluster, NodeContents } from '../../../lesson/index.js';
import { replyLines } from '../../../picture/index.js';
import type { LessonStage } from './lesson-stage.js';

/** How long to wait for a reply: longer than a write may wait for a majority. */
const replyTimeoutMs = 30_000;
/** How long a student may take for the step that leads to a deferred reply. */
const deferredReplyTimeoutMs = 24 * 3_600_000;
/** How often to look at the nodes while something happens, and while a student reads. */
const lookIntervalMs = { busy: 50, quiet: 200 };

/** Adapts the stage; `signal` aborts the commands that wait for a reply. */
export function toLessonCluster(stage: LessonStage, signal: AbortSignal): LessonCluster {
  return {
    view: () => stage.cluster.view(),
    dispatch: (intent) => stage.dispatch(intent),
    readContents: (node) => readContents(stage.cluster, node),
    sendCommands: (node, commands, isDeferred) =>
      sendCommands(
        addressOf(stage.cluster, node),
        commands,
        isDeferred ? deferredReplyTimeoutMs : replyTimeoutMs,
        signal,
      ),
    untilChange: (isExpected) => pause(isExpected ? lookIntervalMs.busy : lookIntervalMs.quiet),
    renew: (settings) => stage.renew(settings),
    takeDeeds: () => stage.takeDeeds(),
  };
}

/** Returns null when the node has been killed or paused in the meantime. */
async function readContents(cluster: LocalCluster, node: NodeId): Promise<NodeContents | null> {
  try {
    const [{ entries }, { pairs }] = await Promise.all([
      cluster.ask({ type: 'log', node, from: null, to: null }),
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

async function sendCommands(
  address: ReturnType<typeof addressOf>,
  commands: readonly (readonly string[])[],
  waitMs: number,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const connection = await ClientConnection.open(address, waitMs, signal);
  try {
    const replies = await connection.askAll(commands.map((words) => words.map(toUtf8)));
    return replies.map((reply) => replyLines(reply).join('\n'));
  } finally {
    connection.close();
  }
}
