/**
 * The relay behind the primary port and the library's endpoints. Each leads to whichever node leads, as the primary
 * endpoint of a managed Redis does. The relay has a thread of its own (relay-worker.ts), so it works while a test blocks
 * this one, as `spawnSync` does.
 */

import { Worker } from 'node:worker_threads';
import { assertPresent, badOption, fromErrorData, LetoError } from '../../../core/base/index.ts';
import {
  type ClusterPlan,
  type ConnectionMarks,
  isSupported,
  type NodeView,
  usualMasterName,
} from '../../../core/control/index.ts';
import { threadOptions } from '../threads/node-options.ts';
import { PendingRequests } from '../threads/pending-requests.ts';
import type { Threads } from '../threads/threads.ts';
import type { Board } from '../watch/board.ts';
import { hasShortcut } from './leader-connection.ts';
import type { FromRelay, OpenedRelay, RelayOrder, ToRelay } from './relay-messages.ts';

export class Relay {
  readonly #worker: Worker;
  readonly #requests = new PendingRequests<FromRelay>();
  /** Why the thread has ended. Null while it runs. */
  #ending: string | null = null;
  #opened: Promise<OpenedRelay> | undefined;
  #sentRoutes = '';
  #lastUpdate: Promise<unknown> = Promise.resolve();

  /** Starts the thread, which loads its code while the nodes start. */
  constructor({ relay, letProcessEnd }: Threads) {
    this.#worker = new Worker(relay, threadOptions());
    this.#worker.on('message', (answer: FromRelay) => this.#requests.settle(answer.number, answer));
    this.#worker.once('error', ({ message }) => {
      this.#ending = message;
    });
    this.#worker.once('exit', () => {
      this.#ending ??= 'it was closed';
      this.#requests.end();
    });
    if (letProcessEnd) this.#worker.unref();
  }

  /**
   * Listens, unless it does already, and shows the primary port in the view.
   * @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION
   */
  open(board: Board, plan: ClusterPlan, marks?: ConnectionMarks): Promise<OpenedRelay> {
    this.#opened ??= this.#open(board, plan, marks);
    return this.#opened;
  }

  async #open(board: Board, plan: ClusterPlan, marks?: ConnectionMarks): Promise<OpenedRelay> {
    const { primaryPort: port, masterName, keepConnections, tls } = plan;
    const { view, rowsMemory: rows } = board;
    if (
      keepConnections &&
      !isSupported(view, 'raft') &&
      !view.nodes.every((node) => hasShortcut(view, node))
    )
      throw badOption(
        'the path of the temporary folder is too long for --keep-connections on real Redis; set TMPDIR to a shorter one',
      );
    const settings = {
      view,
      rows,
      masterName: masterName ?? usualMasterName,
      keepConnections,
      marks: marks?.memory,
      tls,
    };
    const answer = await this.#order({ type: 'open', port, settings });
    const opened = assertPresent(answer.opened, 'the relay says where it listens');
    if (opened.port !== null) board.showPrimaryPort(opened.port);
    board.onChange(() => this.#update(board));
    await this.settle(board);
    return opened;
  }

  /**
   * Waits until the port accepts or refuses connections as the view demands.
   * @throws {LetoError} LETO_PORT_TAKEN if another program took the port during an outage
   */
  async settle(board: Board): Promise<void> {
    this.#update(board);
    await this.#lastUpdate;
  }

  /** Passes on what waiting clients have sent, and closes the connections that were left on a former leader. */
  async drain(board: Board): Promise<void> {
    await this.settle(board);
    await this.#order({ type: 'drain' });
  }

  /** Ends the faults of all endpoints, and disarms those of `loseNextReply`. */
  async endFaults(): Promise<void> {
    await this.#order({ type: 'endFaults' });
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }

  #update({ view: { nodes } }: Board): void {
    const routes = nodes.map(routeOf).join();
    if (routes === this.#sentRoutes) return;
    this.#sentRoutes = routes;
    this.#lastUpdate = this.#order({ type: 'nodes', nodes });
    // The next change of the view tries again.
    this.#lastUpdate.catch(() => {
      this.#sentRoutes = '';
    });
  }

  async #order(order: RelayOrder): Promise<FromRelay> {
    const post = (number: number) => this.#worker.postMessage({ number, order } satisfies ToRelay);
    const answer = this.#ending ? null : await this.#requests.send(post);
    if (!answer)
      throw new LetoError('LETO_CLUSTER_GONE', `the primary port has ended: ${this.#ending}`);
    if (answer.error) throw fromErrorData(answer.error);
    return answer;
  }
}

/** Returns what decides where connections go. The relay reads a leader's commit index from shared memory. */
function routeOf({ id, state, respPort, report }: NodeView): string {
  return [id, state, respPort, report?.role, report?.term, report?.voter, report?.voters].join();
}
