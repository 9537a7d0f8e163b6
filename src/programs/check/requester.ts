/**
 * Sends one read or write at a time to a node, without retrying, and records its outcome for the linearizability check.
 * client.ts chooses the operation and the node.
 */

import type { Address } from '../../core/control/index.ts';
import type { Operation } from '../../core/linearizability/index.ts';
import { ClientConnection, readWithoutRedirect } from '../../node/client/index.ts';
import type { HistoryRecorder } from './history-recorder.ts';
import { commandOf, outcomeOf, type PlannedOperation } from './requests.ts';

/** A logical client (a `process` in the history), with at most one operation in flight. */
export class Requester {
  readonly #recorder: HistoryRecorder;
  readonly #replyTimeoutMs: number;
  readonly #connections = new Map<number, ClientConnection>();
  #process: number;

  constructor(recorder: HistoryRecorder, replyTimeoutMs: number) {
    this.#recorder = recorder;
    this.#replyTimeoutMs = replyTimeoutMs;
    this.#process = recorder.newProcess();
  }

  /** Sends an operation and records its outcome. If it cannot connect, records nothing and resolves with null. */
  async perform(plan: PlannedOperation, address: Address): Promise<Operation | null> {
    const connection = await this.#connect(address);
    if (connection === null) return null;
    const process = this.#process;
    const startNs = this.#recorder.nowNs();
    const ask = (words: readonly string[]) => connection.ask(words);
    const command = commandOf(plan);
    const outcome = await (plan.op === 'get' ? readWithoutRedirect(command, ask) : ask(command))
      .then(outcomeOf)
      .catch((error: Error) => ({ ok: null, result: error.message }));
    const operation = { process, ...plan, ...outcome, startNs, endNs: this.#recorder.nowNs() };
    this.#recorder.add(operation);
    // An operation with an unknown outcome may still be pending. The linearizability checker allows only one pending
    // operation per client id, so continue under a new id.
    if (operation.ok === null) this.#process = this.#recorder.newProcess();
    return operation;
  }

  close(): void {
    for (const connection of this.#connections.values()) connection.close();
  }

  async #connect(address: Address): Promise<ClientConnection | null> {
    const known = this.#connections.get(address.port);
    if (known?.isOpen) return known;
    const connection = await ClientConnection.open(address, this.#replyTimeoutMs).catch(() => null);
    if (connection) this.#connections.set(address.port, connection);
    return connection;
  }
}
