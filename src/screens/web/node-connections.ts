/** The server's end of one page's command line: its connections to the nodes. They end with the page's WebSocket. */

import { toErrorData } from '../../core/base/index.ts';
import {
  type ClusterHandle,
  type Connect,
  type LineConnection,
  readClientLine,
  resolveNode,
} from '../../core/control/index.ts';
import { type ConnectionNews, type ConnectionOrder, writeArrivals } from './protocol.ts';

/** One for each node, and one for each line that still waits on a connection that was replaced. */
const connectionsMax = 128;

interface NodeConnectionsOptions {
  readonly cluster: Pick<ClusterHandle, 'view'>;
  readonly connect: Connect;
  readonly tell: (news: ConnectionNews) => void;
  /** True while the page is far behind in reading, as it may be after MONITOR. */
  readonly isSlow: () => boolean;
}

export class NodeConnections {
  readonly #options: NodeConnectionsOptions;
  readonly #open = new Map<number, { readonly node: string; readonly link: LineConnection }>();

  constructor(options: NodeConnectionsOptions) {
    this.#options = options;
  }

  /** A line for a connection that has ended is dropped, because on a new one it would miss its transaction. */
  take(order: ConnectionOrder): void {
    const { connection } = order;
    const open = this.#open.get(connection);
    try {
      if (order.type === 'typed') {
        open?.link.send(readClientLine(order.line, open.node, this.#options.cluster.view()));
        return;
      }
      this.#close(connection);
      if (order.type === 'connect') this.#connect(connection, order.node);
    } catch (error) {
      this.#lose(connection, toErrorData(error).message, open !== undefined);
    }
  }

  close(): void {
    for (const connection of this.#open.keys()) this.#close(connection);
  }

  #connect(connection: number, name: string): void {
    const { cluster, connect, tell, isSlow } = this.#options;
    if (this.#open.size >= connectionsMax) {
      this.#lose(connection, `a page has at most ${connectionsMax} connections`, false);
      return;
    }
    const node = resolveNode(cluster.view(), name);
    const link = connect(node, {
      onLost: (why, wasOpen) => this.#lose(connection, why, wasOpen),
      onArrivals: (arrivals) => {
        if (isSlow()) this.#lose(connection, 'the page reads too slowly', true);
        else tell({ type: 'arrivals', connection, arrivals: writeArrivals(arrivals) });
      },
    });
    this.#open.set(connection, { node, link });
  }

  #lose(connection: number, why: string, wasOpen: boolean): void {
    this.#close(connection);
    this.#options.tell({ type: 'lost', connection, why, wasOpen });
  }

  #close(connection: number): void {
    this.#open.get(connection)?.link.close();
    this.#open.delete(connection);
  }
}
