/** An address for one instance of an application, with faults of its own. The relay carries them out. */

// biome-ignore-all lint/complexity/noArguments: a rest parameter for what is refused would show in the public types.

import { badOption } from '../../core/base/index.ts';
import { checkArgumentCount } from '../../core/control/index.ts';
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
  hang(): Promise<void> {
    return this.#change('hang', arguments);
  }

  /**
   * Closes the connections, and refuses new ones until `heal()`.
   * @throws {LetoError} LETO_CLUSTER_GONE
   * @example await endpoint.cut();
   */
  cut(): Promise<void> {
    return this.#change('cut', arguments);
  }

  /**
   * Adds `ms` to each round trip, until `heal()`. Commands take effect at once, and replies and messages come late.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_CLUSTER_GONE
   * @example await endpoint.delay(400);
   */
  async delay(ms: number): Promise<void> {
    checkArgumentCount('delay', arguments, 1);
    if (typeof ms !== 'number' || !(ms >= 0 && ms <= timeoutMsMax))
      throw badOption('delay() takes a number of milliseconds, as in delay(400)');
    await keepAliveDuring(() => this.#callRelay('delay', this.#port, ms));
  }

  /**
   * Ends a hang, a cut and a delay, as `cluster.reset()` does.
   * @throws {LetoError} LETO_CLUSTER_GONE, LETO_PORT_TAKEN if another program took the port during a cut
   * @example await endpoint.heal();
   */
  heal(): Promise<void> {
    return this.#change('heal', arguments);
  }

  /**
   * Like `cluster.loseNextReply()`, but only for the clients of this endpoint.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_FAULT_MISSED
   * @example const lost = endpoint.loseNextReply({ command: 'set', key: 'lock' });
   */
  loseNextReply(options: LoseReplyOptions = {}): Promise<string[]> {
    checkArgumentCount('loseNextReply', arguments, 1);
    return this.#lostReplies.arm(options, placeOfCaller(this.loseNextReply), this.#port);
  }

  async #change(method: 'hang' | 'cut' | 'heal', given: IArguments): Promise<void> {
    checkArgumentCount(method, given, 0);
    await keepAliveDuring(() => this.#callRelay(method, this.#port));
  }
}
