/**
 * The entry point of a node in a worker thread: runs one life under the control of a supervisor.
 * `leto` runs a node in its main thread instead (cli/leto).
 */

import { type MessagePort, threadId } from 'node:worker_threads';
import { toErrorData } from '../../core/base/index.js';
import {
  type ClockMemory,
  ClusterClock,
  ClusterCounters,
  ClusterRows,
  type CountersMemory,
  type FromNode,
  Ledger,
  type LedgerMemory,
  type NodeSettings,
  type RowsMemory,
  type ToNode,
} from '../../core/control/index.js';
import { loadHttp } from '../server/index.js';
import { startNode } from './node.js';
import { realNowMs } from './real-time.js';
import { LogForwarder } from './telemetry/log-forwarder.js';

/** The data that the supervisor passes to the thread when a life begins. */
export interface NodeTask {
  readonly settings: NodeSettings;
  readonly control: MessagePort;
  readonly disk: MessagePort;
  /** Shared memory of one number: that of the latest pause that is over. */
  readonly pauseCell: Int32Array;
  /** The memory of the cluster's counters. */
  readonly countersMemory: CountersMemory;
  /** The memory of all nodes' rows. */
  readonly rowsMemory: RowsMemory;
  /** The memory of the cluster's clock. */
  readonly clockMemory: ClockMemory;
  /** The memory of this node's ledger, which outlives the life. */
  readonly ledgerMemory: LedgerMemory;
}

/** Does nothing: a thread that has called it has loaded the code of a node. */
export function loadNode(): void {}

/**
 * Runs one life of a node in a pool thread, until the node is stopped or crashes, or the thread is
 * killed. A crash is reported before the thread exits, since the pool would lose the error's code.
 */
export async function runNode(task: NodeTask): Promise<void> {
  const { settings, control, disk, pauseCell, clockMemory, ledgerMemory } = task;
  const counters = new ClusterCounters(task.countersMemory);
  const send = (message: FromNode) => control.postMessage(message);
  const logForwarder = new LogForwarder(settings.id, send);
  const post = (message: FromNode) => {
    send(message);
    logForwarder.forwardEvents(message);
  };
  const crash = (error: unknown) => {
    logForwarder.flush();
    post({ type: 'ended', error: toErrorData(error) });
    process.exit(1);
  };
  process.on('uncaughtException', crash);
  const http = await loadHttp(settings);
  post({ type: 'thread', threadId });
  try {
    const options = {
      post,
      onDiskFailed: crash,
      observer: logForwarder,
      counters,
      rows: new ClusterRows(task.rowsMemory),
      clock: new ClusterClock(clockMemory, realNowMs),
      http,
      ledger: new Ledger(ledgerMemory),
    };
    const node = await startNode(settings, disk, options);
    const { handsOver, keepsData } = await untilStopped(control, (message) => {
      if (message.type === 'pause') freeze(message.number, pauseCell, counters, post);
      else node.handle(message);
    });
    await Promise.all([handsOver && node.handOver(), keepsData && node.shortenLog()]);
    await node.stop();
  } catch (error) {
    crash(error);
  }
  logForwarder.flush();
  post({ type: 'ended', error: null });
  control.close();
  // The thread may run another node later.
  process.off('uncaughtException', crash);
}

/**
 * Blocks this thread until the cell holds the number of the pause, as a long garbage collection would. If
 * the pause is over already, the node resumes at once.
 */
function freeze(
  number: number,
  pauseCell: Int32Array,
  counters: ClusterCounters,
  post: (message: FromNode) => void,
): void {
  post({ type: 'paused', number, order: counters.takeEvents(1) });
  for (let over = Atomics.load(pauseCell, 0); over < number; over = Atomics.load(pauseCell, 0)) {
    Atomics.wait(pauseCell, 0, over);
  }
  post({ type: 'resumed', number, order: counters.takeEvents(1) });
}

/** Ignores messages after `stop`, since a link that is made then would never be closed. */
function untilStopped(
  control: MessagePort,
  handle: (message: Exclude<ToNode<MessagePort>, { type: 'stop' }>) => void,
): Promise<Extract<ToNode<MessagePort>, { type: 'stop' }>> {
  return new Promise((resolve) => {
    const onMessage = (message: ToNode<MessagePort>) => {
      if (message.type !== 'stop') {
        handle(message);
        return;
      }
      control.off('message', onMessage);
      resolve(message);
    };
    control.on('message', onMessage);
  });
}
