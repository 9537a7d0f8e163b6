/** The page's end of its connections to the nodes, which the server holds for it. */

import { thrownMessage } from '../../../../core/base/index.ts';
import type { Connect, ConnectionListener } from '../../../../core/control/index.ts';
import { type ConnectionNews, type ConnectionOrder, readArrivals } from '../../protocol.ts';

export class RelayedConnections {
  readonly #send: (order: ConnectionOrder) => void;
  readonly #listeners = new Map<number, ConnectionListener>();
  #count = 0;

  /** `send` throws if it cannot send the order. */
  constructor(send: (order: ConnectionOrder) => void) {
    this.#send = send;
  }

  readonly connect: Connect = (node, listener) => {
    const connection = ++this.#count;
    let isBroken = false;
    const order = (given: ConnectionOrder) => {
      try {
        if (!isBroken || given.type === 'disconnect') this.#send(given);
      } catch (error) {
        isBroken = true;
        const [why, wasOpen] = [thrownMessage(error), given.type !== 'connect'];
        queueMicrotask(() => this.take({ type: 'lost', connection, why, wasOpen }));
      }
    };
    this.#listeners.set(connection, listener);
    order({ type: 'connect', connection, node });
    return {
      send: ({ text }) => order({ type: 'typed', connection, line: text }),
      close: () => {
        this.#listeners.delete(connection);
        order({ type: 'disconnect', connection });
      },
    };
  };

  take(news: ConnectionNews): void {
    const listener = this.#listeners.get(news.connection);
    if (news.type === 'arrivals') listener?.onArrivals(readArrivals(news.arrivals));
    else if (this.#listeners.delete(news.connection)) listener?.onLost(news.why, news.wasOpen);
  }

  loseAll(why: string): void {
    for (const connection of [...this.#listeners.keys()])
      this.take({ type: 'lost', connection, why, wasOpen: true });
  }
}
