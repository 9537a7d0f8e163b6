/** Paces a demo client that writes to the leader five times a second, so that users see commits and outages. */

import { type ClusterView, leaderOf, type NodeView } from '../../core/control/index.ts';

export const writeEveryMs = 200;
/** The maximum number of unanswered writes per node. They would pile up while it is paused, or time is stopped. */
const waitingMax = 5;

/** Calls `write` with the leader at a steady pace, and ignores its failures. Returns a function that stops. */
export function writeSteadily(
  viewOf: () => ClusterView | null,
  write: (leader: NodeView) => Promise<unknown>,
): () => void {
  const waiting: string[] = [];
  const timer = setInterval(async () => {
    const view = viewOf();
    const leader = view && leaderOf(view);
    if (!leader || waiting.filter((id) => id === leader.id).length === waitingMax) return;
    waiting.push(leader.id);
    await write(leader).catch(() => {});
    waiting.splice(waiting.indexOf(leader.id), 1);
  }, writeEveryMs);
  return () => clearInterval(timer);
}
