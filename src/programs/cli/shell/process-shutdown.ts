/** Handles termination signals, by exiting immediately or by closing a cluster or node gracefully. */

import { once } from 'node:events';
import { constants } from 'node:os';
import { endingSignals, exitNow } from '../../../node/platform/index.ts';

/**
 * For commands that can be interrupted at any time: on a signal, exits with the usual code 128 + n. The exit
 * handlers delete partly written files first.
 */
export function exitAtSignals(beforeExit?: () => void): void {
  for (const signal of endingSignals)
    process.once(signal, () => {
      beforeExit?.();
      exitNow(128 + constants.signals[signal], signal);
    });
}

/** A cluster or node that closes gracefully, or immediately with `force`, even during a graceful close. */
export interface Closable {
  close(options: { readonly force: boolean }): Promise<void>;
}

/**
 * Shuts down a cluster or node on a signal, the quit key or `leto-cluster down`. A second signal forces the close; a
 * third exits without waiting for the disks.
 */
export class ProcessShutdown {
  readonly #signals: readonly NodeJS.Signals[];
  readonly #controller = new AbortController();
  #target: Closable | null = null;
  #requestCount = 0;
  readonly #onSignal = () => {
    this.request();
    if (this.#requestCount === 2) void this.#target?.close({ force: true });
    if (this.#requestCount > 2) exitNow(1);
  };

  constructor(signals = endingSignals) {
    this.#signals = signals;
    for (const signal of signals) process.on(signal, this.#onSignal);
  }

  /** Aborts when shutdown has been requested. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  async untilRequested(): Promise<void> {
    if (!this.signal.aborted) await once(this.signal, 'abort');
  }

  setTarget(running: Closable): void {
    this.#target = running;
  }

  request(): void {
    this.#requestCount += 1;
    this.#controller.abort();
  }

  /** Closes the cluster or node: gracefully, or by force if shutdown was requested more than once. */
  async stop(): Promise<void> {
    if (this.#requestCount === 0) this.request();
    await this.#target?.close({ force: this.#requestCount > 1 });
  }

  dispose(): void {
    for (const signal of this.#signals) process.off(signal, this.#onSignal);
  }
}
