/** Waits until a predicate holds for a cluster's view. The predicate is user code, so it may throw. */

import { LetoError } from '../../core/base/index.js';
import type { ClusterView } from '../../core/control/index.js';

/** How often to read the nodes' state from shared memory. The status reports that they post lag by up to 100 ms. */
const refreshIntervalMs = 5;

interface Watched {
  view(): ClusterView;
  /** Rereads the state that the nodes publish in shared memory, so that `view()` is up to date. */
  refresh(): void;
  /** Calls `listener` whenever the cluster's state changes. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
  isClosing(): boolean;
}

/**
 * Resolves once `predicate` is true of the view. The predicate runs in a microtask after each change, so an exception
 * in it only rejects this promise.
 * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE, and whatever `predicate` throws
 */
export function waitUntil(
  cluster: Watched,
  predicate: (view: ClusterView) => boolean,
  timeoutMs: number,
  what: string,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let isDue = false;
    const settle = (finish: () => void) => {
      isDue = true;
      clearTimeout(timer);
      clearInterval(refreshing);
      stop();
      finish();
    };
    const check = () => {
      isDue = false;
      try {
        if (predicate(cluster.view())) settle(resolve);
        else if (cluster.isClosing()) settle(() => reject(closedError()));
      } catch (error) {
        settle(() => reject(error));
      }
    };
    const checkSoon = () => {
      if (!isDue) queueMicrotask(check);
      isDue = true;
    };
    const stop = cluster.onChange(checkSoon);
    const timer = setTimeout(
      () => settle(() => reject(timeoutError(what, timeoutMs, cluster.view()))),
      timeoutMs,
    );
    const refreshing = setInterval(() => cluster.refresh(), refreshIntervalMs);
    checkSoon();
  });
}

function closedError(): LetoError {
  return new LetoError('LETO_CLUSTER_GONE', 'the cluster was closed while waiting');
}

function timeoutError(what: string, timeoutMs: number, view: ClusterView): LetoError {
  const failed = view.nodes.filter((node) => node.error !== null);
  const why = failed.map((node) => `; ${node.error}`).join('');
  const message = `timed out after ${timeoutMs / 1000} s waiting for ${what}${why}`;
  return new LetoError('LETO_TIMED_OUT', message);
}
