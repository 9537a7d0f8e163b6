/** Waits until a predicate holds for a cluster's view. The predicate is user code, so it may throw. */

import { LetoError } from '../../core/base/index.js';
import type { ClusterView } from '../../core/control/index.js';
import type { Board } from './watch/board.js';

/** How often to read the nodes' state from shared memory. The status reports that they post lag by up to 100 ms. */
const refreshIntervalMs = 5;

/**
 * Resolves once `predicate` is true of the view. The predicate runs in a microtask after each change, so an exception
 * in it only rejects this promise.
 * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE, and whatever `predicate` throws
 */
export function waitUntil(
  board: Board,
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
        if (predicate(board.view)) settle(resolve);
        else if (board.isClosing) settle(() => reject(closedError()));
      } catch (error) {
        settle(() => reject(error));
      }
    };
    const checkSoon = () => {
      if (!isDue) queueMicrotask(check);
      isDue = true;
    };
    const stop = board.onChange(checkSoon);
    const timer = setTimeout(
      () => settle(() => reject(timeoutError(what, timeoutMs, board.view))),
      timeoutMs,
    );
    const refreshing = setInterval(() => board.refreshRows(), refreshIntervalMs);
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
