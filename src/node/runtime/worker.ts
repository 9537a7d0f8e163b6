/**
 * The entry point of a node in a worker thread, controlled by a supervisor. The standalone `leto` command runs its node
 * in the main thread instead (programs/cli/leto).
 */

import { debuglog } from 'node:util';
import { type MessagePort, threadId } from 'node:worker_threads';
import { toErrorData } from '../../core/base/index.ts';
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
} from '../../core/control/index.ts';
import { loadHttp } from '../server/index.ts';
import { startNode } from './node.ts';
import { realNowMs } from './real-time.ts';
import { LogForwarder } from './telemetry/log-forwarder.ts';

/** The data that the supervisor passes to the thread to start a node. */
export interface NodeTask {
  readonly settings: NodeSettings;
  readonly control: MessagePort;
  readonly disk: MessagePort;
  /** Shared memory on which a paused node blocks. The main thread wakes it by storing that pause's sequence number. */
  readonly pauseCell: Int32Array;
  readonly countersMemory: CountersMemory;
  /** Shared memory in which every node publishes its Raft state (`ClusterRows`). */
  readonly rowsMemory: RowsMemory;
  readonly clockMemory: ClockMemory;
  /** Shared memory for the history of this node's recent log entries. It is kept across restarts of the node. */
  readonly ledgerMemory: LedgerMemory;
}

/** A no-op, called to make a pool thread preload this module. */
export function loadNode(): void {}

/**
 * Runs a node in a pool thread until the node stops or crashes, or the thread is killed. A crash is reported before the
 * thread exits, because the pool would lose the error's code.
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
    // Only the code and the message reach the supervisor. `NODE_DEBUG=leto` prints the stack.
    debuglog('leto')('%s crashed: %O', settings.id, error);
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
 * Pauses the node by blocking its thread, like a long garbage collection. The main thread ends the pause by storing its
 * sequence `number` in `pauseCell`. Returns immediately if it has already done so.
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

/** Handles control messages until `stop` arrives. Handling any after that could leak a new peer connection. */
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
