/**
 * Runs `check`: puts a cluster under load (client.ts) and faults (fault-runner.ts), reads every key at the end, and
 * returns the history. src/core/linearizability checks that history.
 */

import { setMaxListeners } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { Prng } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import type { Operation } from '../../core/linearizability/index.ts';
import { Client } from './client.ts';
import { type ClusterUnderTest, RespAddresses } from './cluster-under-test.ts';
import { type FaultChange, type SpeedChange, withExpiries } from './expiry-times.ts';
import { FaultRunner } from './fault-runner.ts';
import { type FaultName, faultsFor } from './faults.ts';
import { HistoryRecorder, type Tally } from './history-recorder.ts';
import { noNodeError } from './inserter.ts';
import { Requester } from './requester.ts';
import { sleep } from './sleep.ts';
import { Workload } from './workload.ts';
import { type LongestGap, WriteGaps } from './write-gaps.ts';

export interface CheckOptions {
  readonly seconds: number;
  readonly clients: number;
  readonly keys: number;
  readonly faults: readonly FaultName[];
  /**
   * Seeds the workload and the faults, but not the cluster's timing, so runs are not repeatable.
   */
  readonly seed: number;
  /** If true, each acknowledged write is immediately read back through another node. */
  readonly probesWrites: boolean;
  /** The prefix of all keys, to keep runs on the same cluster apart. */
  readonly keyPrefix: string;
}

export interface CheckProgress {
  readonly tally: Readonly<Tally>;
  readonly faults: Readonly<Partial<Record<FaultName, number>>>;
}

/** What `check` recorded under load and faults, before the history is checked for linearizability. */
export interface CheckRun extends CheckProgress {
  readonly gap: LongestGap;
  readonly history: readonly Operation[];
  /** One line for each crash of a node, with its reason. */
  readonly crashes: readonly string[];
  /** The number of keys that could not be read at the end, after all faults were undone. */
  readonly unreadKeys: number;
}

/** `check` ends with a fault-free period, which lasts this fraction of the run but at most `faultFreeMsMax`. */
const faultFreeShare = 0.25;
const faultFreeMsMax = 3000;
const finalReadsMsMax = 30_000;
const finalReplyTimeoutMs = 3000;
const finalRetryMs = 50;
const pollIntervalMs = 500;

/**
 * Puts a cluster under load and faults, then reads every key, using the nodes round-robin. Aborting the signal ends the
 * load early.
 * @throws {LetoError} LETO_NODE_STATE when no node serves clients, or any error from injecting a fault
 */
export async function runCheck(
  cluster: ClusterUnderTest,
  options: CheckOptions,
  signal: AbortSignal,
  observe: (progress: CheckProgress) => void,
): Promise<CheckRun> {
  const { clients, faults, seed, keys, keyPrefix, probesWrites } = options;
  const recorder = new HistoryRecorder();
  const workload = new Workload(keys, keyPrefix);
  const changes: FaultChange[] = [];
  const gaps = new WriteGaps();
  const status = async () => gaps.observe(await cluster.status(), recorder.nowNs());
  const dispatch: ClusterUnderTest['dispatch'] = async (intent) => {
    const fromNs = recorder.nowNs();
    try {
      return await cluster.dispatch(intent);
    } finally {
      changes.push({ fromNs, toNs: recorder.nowNs() });
      await status();
    }
  };
  const observed = { ...cluster, status, dispatch };
  const runner = new FaultRunner(observed, faultsFor(cluster, faults), new Prng(seed));
  const nodes = new RespAddresses();
  const crashes: string[] = [];
  const speeds: SpeedChange[] = [{ fromNs: 0, speed: (await status()).speed }];
  cluster.onEvent(({ event, text, speed }) => {
    if (event === 'crashed') crashes.push(text);
    if (speed !== undefined) speeds.push({ fromNs: recorder.nowNs(), speed });
  });
  const progress = { tally: recorder.tally, faults: runner.counts };
  const refresh = async () => {
    await nodes.refresh(observed);
    observe(progress);
  };
  await refresh();
  if (nodes.all.length === 0) throw noNodeError();
  const load = Array.from({ length: clients }, (_, at) => {
    const prng = new Prng(seed + 1 + at);
    const client = new Client({ nodes, workload, recorder, prng, probesWrites });
    return (stopSignal: AbortSignal) => client.run(stopSignal);
  });
  await runLoadAndFaults([...load, polling(refresh)], runner, options.seconds, signal);
  const loadEndNs = recorder.nowNs();
  await refresh();
  const unreadKeys = await readAll(workload.keys, nodes.all, recorder);
  const history = withExpiries(recorder.history, speeds, changes);
  return { ...progress, history, gap: gaps.longest(history, loadEndNs), crashes, unreadKeys };
}

/** Runs until the signal aborts, and resolves when it has cleaned up. */
type Task = (stopSignal: AbortSignal) => Promise<void>;

function polling(poll: () => Promise<void>): Task {
  return async (stopSignal) => {
    while (!stopSignal.aborted) {
      await poll();
      await sleep(pollIntervalMs, stopSignal);
    }
  };
}

/** Runs the clients for `seconds`, and injects faults until shortly before the end. If one task fails, all stop. */
async function runLoadAndFaults(
  load: readonly Task[],
  faults: FaultRunner,
  seconds: number,
  signal: AbortSignal,
): Promise<void> {
  const loadStopping = new AbortController();
  const faultsStopping = new AbortController();
  const stopAll = () => {
    faultsStopping.abort();
    loadStopping.abort();
  };
  const loadMs = 1000 * seconds;
  const faultFreeMs = Math.min(faultFreeMsMax, faultFreeShare * loadMs);
  const timers = [
    setTimeout(() => faultsStopping.abort(), loadMs - faultFreeMs),
    setTimeout(stopAll, loadMs),
  ];
  signal.addEventListener('abort', stopAll);
  if (signal.aborted) stopAll();
  // Every client listens to this signal, so raise the limit to avoid Node's leak warning.
  setMaxListeners(load.length, loadStopping.signal);
  const injecting = faults.run(faultsStopping.signal);
  const tasks = [injecting, ...load.map((task) => task(loadStopping.signal))];
  const stopOnFailure = (error: unknown) => {
    stopAll();
    throw error;
  };
  const results = await Promise.allSettled(tasks.map((task) => task.catch(stopOnFailure)));
  timers.forEach(clearTimeout);
  signal.removeEventListener('abort', stopAll);
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}

/** Reads every key, and resolves with the number of keys that could not be read. */
async function readAll(
  keys: readonly string[],
  nodes: readonly Address[],
  recorder: HistoryRecorder,
): Promise<number> {
  const requester = new Requester(recorder, finalReplyTimeoutMs);
  const deadlineNs = recorder.nowNs() + finalReadsMsMax * 1e6;
  let attempts = 0;
  let unread = 0;
  for (const key of keys) {
    const plan = { op: 'get', key, value: null, expected: null } as const;
    let isRead = false;
    while (!isRead && recorder.nowNs() < deadlineNs) {
      const operation = await requester.perform(plan, nodes[attempts % nodes.length] as Address);
      isRead = operation?.ok === true;
      attempts += 1;
      if (!isRead) await wait(finalRetryMs);
    }
    if (!isRead) unread += 1;
  }
  requester.close();
  return unread;
}
