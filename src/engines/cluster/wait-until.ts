/** Waits until a predicate holds for a cluster's view. The predicate is user code, so it may throw. */

import { LetoError } from '../../core/base/index.ts';
import { type ClusterView, isSupported, leaderOf, whyNotReady } from '../../core/control/index.ts';
import type { ClusterEngine } from './engine.ts';
import type { Board } from './watch/board.ts';

/** How often to read the nodes' state from shared memory. The status reports that they post lag by up to 100 ms. */
const refreshIntervalMs = 5;
/** Most waits need only a few messages between threads, so the first readings come this often. */
const firstRefreshIntervalMs = 1;
const firstRefreshesMax = 20;
/** Node fires a longer timer, such as one of `Infinity`, at once. */
export const timeoutMsMax = 2 ** 31 - 1;

/**
 * Resolves once every member follows the leader and has all that was acknowledged before this call. The goal is the
 * leader's position when it is first seen, so that later writes cannot prolong the wait.
 */
export function waitUntilCaughtUp(engine: ClusterEngine, timeoutMs: number): Promise<void> {
  const { board } = engine;
  const unread = new Set(engine.refresh ? board.view.nodes.map(({ id }) => id) : []);
  // The empty change wakes the wait, in case the new reading equals the old one.
  for (const id of unread)
    void engine.refresh?.(id).then(() => unread.delete(id) && board.change(id, {}));
  let goal = { leadership: '', position: 0 };
  const announceCommit = commitAnnouncer(engine);
  const reasons = (view: ClusterView) => {
    const { id, startedAtMs, report } = leaderOf(view) ?? {};
    // Redis loses offsets in a failover or a restart, so a goal holds for only one leadership.
    const leadership = `${id} ${startedAtMs} ${report?.term}`;
    if (report && unread.size === 0 && leadership !== goal.leadership) {
      const position = isSupported(view, 'raft') ? report.commitIndex : report.lastLogIndex;
      goal = { leadership, position };
    }
    announceCommit(view, goal.position);
    const known = whyNotReady(view, goal.position);
    return known.length > 0 ? known : [...unread].map((node) => `${node} does not answer`);
  };
  const what = () => `the cluster to be ready: ${reasons(board.view).join(', ')}`;
  return waitUntil(board, (view) => reasons(view).length === 0, timeoutMs, what);
}

/**
 * Returns a function that has the leader announce its commit index once followers lack nothing else to reach
 * `position`. Slowed or stopped time is left alone, because somebody is watching the messages.
 */
function commitAnnouncer(engine: ClusterEngine): (view: ClusterView, position: number) => void {
  let announced = '';
  return (view, position) => {
    const { id, report: leader } = leaderOf(view) ?? {};
    if (!id || !leader?.termStartIndex || view.speed < 1) return;
    const wanted = Math.max(position, leader.termStartIndex);
    const holders = view.nodes.filter(
      ({ report }) => report?.lastLogTerm === leader.term && report.lastLogIndex >= wanted,
    );
    const isAnyUnaware = holders.some(({ report }) => report && report.commitIndex < wanted);
    const occasion = `${leader.term} ${wanted} ${holders.length}`;
    if (leader.commitIndex < wanted || !isAnyUnaware || occasion === announced) return;
    announced = occasion;
    engine.announceCommit?.(id);
  };
}

/**
 * Resolves once `predicate` is true of the view. The predicate runs in a microtask after each change, so an exception
 * in it only rejects this promise.
 * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE, and whatever `predicate` throws
 */
export function waitUntil(
  board: Board,
  predicate: (view: ClusterView) => boolean,
  timeoutMs: number,
  what: () => string,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let isDue = false;
    const settle = (finish: () => void) => {
      isDue = true;
      clearTimeout(timer);
      clearTimeout(refreshing);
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
      () => settle(() => reject(timeoutError(what(), timeoutMs, board.view))),
      Math.min(timeoutMs, timeoutMsMax),
    );
    let refreshing: NodeJS.Timeout;
    const refreshLater = (count: number) => {
      const refresh = () => {
        refreshLater(count + 1);
        board.refreshRows();
      };
      const isEarly = count < firstRefreshesMax;
      refreshing = setTimeout(refresh, isEarly ? firstRefreshIntervalMs : refreshIntervalMs);
    };
    refreshLater(0);
    // A node writes its row before it replies, so the first check sees all that has been acknowledged.
    board.refreshRows();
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
