/** An address for one instance of an application, with faults of its own. The relay carries them out. */

import { badOption } from '../../core/base/index.ts';
import { type CallRelay, timeoutMsMax } from '../../engines/cluster/index.ts';
import type { LoseReplyOptions, LostReplies } from './lost-replies.ts';
import { keepAliveDuring, placeOfCaller } from './open-clusters.ts';

/**
 * Another address like the primary port, from `cluster.endpoint()`. Its faults hit only the clients of its `url`.
 * @example const [holder, rival] = [await cluster.endpoint(), await cluster.endpoint()];
 * await holder.hang();
 */
export class Endpoint {
  /** The Redis URL for one instance of the application. */
  readonly url: string;
  readonly #port: number;
  readonly #callRelay: CallRelay;
  readonly #lostReplies: LostReplies;

  /** @internal */
  constructor(url: string, port: number, callRelay: CallRelay, lostReplies: LostReplies) {
    this.url = url;
    this.#port = port;
    this.#callRelay = callRelay;
    this.#lostReplies = lostReplies;
  }

  /**
   * Lets nothing pass until `heal()`. Connections stay open, and new ones are accepted. What was held back then arrives,
   * even if its client has given up.
   * @throws {LetoError} LETO_CLUSTER_GONE
   * @example await endpoint.hang();
   */
  hang(): Promise<void>;
  hang(...extra: unknown[]): Promise<void> {
    return this.#change('hang', extra);
  }

  /**
   * Closes the connections, and refuses new ones until `heal()`.
   * @throws {LetoError} LETO_CLUSTER_GONE
   * @example await endpoint.cut();
   */
  cut(): Promise<void>;
  cut(...extra: unknown[]): Promise<void> {
    return this.#change('cut', extra);
  }

  /**
   * Adds `ms` to each round trip, until `heal()`. Commands take effect at once, and replies and messages come late.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_CLUSTER_GONE
   * @example await endpoint.delay(400);
   */
  delay(ms: number): Promise<void>;
  async delay(ms: number, ...extra: unknown[]): Promise<void> {
    if (typeof ms !== 'number' || !(ms >= 0 && ms <= timeoutMsMax) || extra.length > 0)
      throw badOption('delay() takes one number of milliseconds, as in delay(400)');
    await keepAliveDuring(() => this.#callRelay('delay', this.#port, ms));
  }

  /**
   * Ends a hang, a cut and a delay, as `cluster.reset()` does.
   * @throws {LetoError} LETO_CLUSTER_GONE, LETO_PORT_TAKEN if another program took the port during a cut
   * @example await endpoint.heal();
   */
  heal(): Promise<void>;
  heal(...extra: unknown[]): Promise<void> {
    return this.#change('heal', extra);
  }

  /**
   * Like `cluster.loseNextReply()`, but only for the clients of this endpoint.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_FAULT_MISSED
   * @example const lost = endpoint.loseNextReply({ command: 'set', key: 'lock' });
   */
  loseNextReply(options: LoseReplyOptions = {}): Promise<string[]> {
    return this.#lostReplies.arm(options, placeOfCaller(this.loseNextReply), this.#port);
  }

  /** A test that passes a duration, as in `hang(500)`, would otherwise get another fault than it meant. */
  async #change(method: 'hang' | 'cut' | 'heal', extra: readonly unknown[]): Promise<void> {
    if (extra.length > 0)
      throw badOption(`${method}() takes no arguments; an endpoint's faults last until heal()`);
    await keepAliveDuring(() => this.#callRelay(method, this.#port));
  }
}
