/**
 * Exposes a cluster's events as an async iterator. They are buffered, so consumer code never runs inside the cluster.
 */

import { type ClusterEvent, isEndOfCluster } from '../../core/control/index.ts';
import type { TestCluster } from '../../engines/cluster/index.ts';

/** The buffer size. A consumer that falls further behind loses the oldest events. */
export const unreadEventsMax = 10_000;

/** Returns an iterator over all events from now on. It ends when the cluster closes. */
export function eventStream(
  cluster: Pick<TestCluster, 'onEvent' | 'isClosed'>,
): AsyncIterableIterator<ClusterEvent> {
  const unread: ClusterEvent[] = [];
  let isOver = cluster.isClosed;
  let wake = () => {};
  const stop = cluster.onEvent((event) => {
    unread.push(event);
    if (unread.length > unreadEventsMax) unread.shift();
    isOver ||= isEndOfCluster(event);
    wake();
  });
  async function* read() {
    try {
      for (;;) {
        const event = unread.shift();
        if (event) yield event;
        else if (isOver) return;
        else {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
        }
      }
    } finally {
      stop();
    }
  }
  return read();
}
