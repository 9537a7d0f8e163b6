/**
 * Tracks the library's open clusters. A cluster keeps the process alive only while a call is pending or a listener is
 * attached, so a test that fails before `close()` does not hang. Clusters left open are closed before exit.
 */

import { isEndOfCluster, nodesMax } from '../../core/control/index.ts';
import type { TestCluster } from '../../engines/cluster/index.ts';
import { unshareCluster } from './shared-clusters.ts';

/** Each node has a thread and at most one for its disk, and the relay has one. */
const threadsMax = 2 * nodesMax + 1;

/** The clusters, each with the place in the user's code where it was started. */
const open = new Map<TestCluster, string>();
/** Each starts a timer that postpones the exit. */
const lastWaits = new Set<() => void>();
const lastChecks = new Set<() => Error | null>();

/** Registers an open cluster. `place` is the source location that started it, from `placeOfCaller`. */
export function addOpenCluster(cluster: TestCluster, place: string): void {
  open.set(cluster, place);
  changeOutputListenersMax(threadsMax);
  watchExit();
}

export async function closeCluster(
  cluster: TestCluster,
  options: { readonly force?: boolean },
): Promise<void> {
  if (open.delete(cluster)) changeOutputListenersMax(-threadsMax);
  watchExit();
  await keepAliveDuring(() => cluster.close(options).finally(() => unshareCluster(cluster)));
}

/**
 * Node pipes the output of each thread into that of the process. With several clusters, the next pipe, such as that of
 * a test runner's worker, would get a false warning about a leak of listeners.
 */
function changeOutputListenersMax(by: number): void {
  for (const stream of [process.stdout, process.stderr]) {
    const max = stream.getMaxListeners();
    // 0 means that there is no limit.
    if (max > 0 && max + by > 0) stream.setMaxListeners(max + by);
  }
}

/** Does not keep the process alive for `work`, but gives it `ms` more once nothing else does. */
export function awaitBeforeExit<T>(work: Promise<T>, ms: number): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const wait = () => {
    timer = setTimeout(() => {}, ms);
  };
  lastWaits.add(wait);
  watchExit();
  return work.finally(() => {
    clearTimeout(timer);
    lastWaits.delete(wait);
    watchExit();
  });
}

/** Until the returned function is called, the process fails when it exits, if `findError` then returns an error. */
export function failAtExit(findError: () => Error | null): () => void {
  if (lastChecks.size === 0) process.on('exit', checkAtExit);
  lastChecks.add(findError);
  return () => {
    if (lastChecks.delete(findError) && lastChecks.size === 0) process.off('exit', checkAtExit);
  };
}

function checkAtExit(): void {
  for (const error of [...lastChecks].flatMap((findError) => findError() ?? [])) {
    process.stderr.write(`leto-cluster: ${error.message}\n`);
    process.exitCode ||= 1;
  }
}

function watchExit(): void {
  process.off('beforeExit', beforeExit);
  if (open.size + lastWaits.size > 0) process.on('beforeExit', beforeExit);
}

function beforeExit(): void {
  if (lastWaits.size === 0) closeForgotten();
  for (const wait of lastWaits) wait();
  lastWaits.clear();
}

function closeForgotten(): void {
  for (const [cluster, place] of open) {
    process.stderr.write(
      `leto-cluster: the cluster started at ${place} was never closed; ` +
        'declare it with "await using", or call close()\n',
    );
    void closeCluster(cluster, { force: true });
  }
}

/** Keeps the process alive until `work` is done. The cluster's own threads and sockets do not. */
export async function keepAliveDuring<T>(work: () => Promise<T>): Promise<T> {
  const release = keepAlive();
  try {
    return await work();
  } finally {
    release();
  }
}

/** Keeps the process alive until the returned function is called. */
export function keepAlive(): () => void {
  const timer = setInterval(() => {}, 60_000);
  return () => clearInterval(timer);
}

/**
 * Adds a user's listener with `add`, and returns a function that removes it. The process stays alive until then, or
 * until the cluster is closed. An error from the listener is rethrown on the next tick as an uncaught exception, so
 * that it cannot interrupt the cluster in the middle of an update.
 */
export function subscribe<A extends unknown[]>(
  cluster: TestCluster,
  add: (listener: (...args: A) => void) => () => void,
  listener: (...args: A) => void,
): () => void {
  const remove = add((...args) => {
    try {
      listener(...args);
    } catch (error) {
      process.nextTick(() => {
        throw error;
      });
    }
  });
  if (cluster.isClosed) return remove;
  const release = keepAlive();
  const removeOwn = cluster.onEvent((event) => isEndOfCluster(event) && release());
  return () => {
    remove();
    removeOwn();
    release();
  };
}

/** Returns the file, line and column that called `callee`, as in `/home/me/a.test.js:12:30`. */
export function placeOfCaller(callee: (...args: never[]) => unknown): string {
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, callee);
  const [, line = ''] = trace.stack?.split('\n') ?? [];
  return /\(([^()]+)\)$/.exec(line)?.[1] ?? (line.replace(/^\s*at (?:async )?/, '') || 'unknown');
}
