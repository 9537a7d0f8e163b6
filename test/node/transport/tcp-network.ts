/** A network of nodes connected by TCP on loopback, for the shared transport tests in contract.ts and for other tests. */

import type { TestContext } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import type { NodeId } from '../../../src/core/raft/index.ts';
import { type Protection, TcpTransport } from '../../../src/node/transport/index.ts';
import type { Network } from './contract.ts';
import type { Endpoint } from './endpoint.ts';

export const clusterId = 'the cluster of this test';
export const host = '127.0.0.1';
/** Connection settings with neither a shared secret nor TLS. */
export const open: Protection = { secret: null, tls: null };
/** Options for a node that supports and uses only version 1 of the rules by which log entries are applied. */
export const ruleSets = { ruleSetMax: allRuleSets.length, ruleSetMin: () => 1 };

/** The handshake fields by which a node says that it already has Raft state (a term or a log). */
export const hasHistory = { isBlank: false, isAwaitingClaim: false };

/** Links nodes by TCP. A node that restarts gets another port, unless it is given one. */
export class TcpNetwork implements Network {
  readonly #protection: Protection;
  readonly #transports = new Map<NodeId, TcpTransport>();

  constructor(t: TestContext, protection = open) {
    this.#protection = protection;
    t.after(async () => {
      for (const transport of this.#transports.values()) await transport.close();
    });
  }

  /** Starts a node. To restart a node at its old address, pass its previous `port`. */
  async start(endpoint: Endpoint, port = 0): Promise<TcpTransport> {
    const options = {
      id: endpoint.id,
      clusterId,
      host,
      port,
      flag: '--raft-port',
      advertisedAddresses: null,
      protection: this.#protection,
      historyClaim: () => hasHistory,
      ...ruleSets,
    };
    const transport = await TcpTransport.listen(options, endpoint);
    this.#transports.set(endpoint.id, transport);
    return transport;
  }

  link(a: NodeId, b: NodeId): void {
    this.#linkOneWay(a, b);
    this.#linkOneWay(b, a);
  }

  #linkOneWay(from: NodeId, to: NodeId): void {
    const port = this.#transports.get(to)?.port ?? 0;
    this.#transports.get(from)?.link(to, { host, port });
  }
}
