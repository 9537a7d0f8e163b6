/** The messages between the main thread (relay.ts) and the thread that relays its connections. */

import type { ErrorData } from '../../../core/base/index.ts';
import type { NodeView } from '../../../core/control/index.ts';
import type { FaultAddress } from './fault-socket.ts';
import type { RelaySettings } from './relay-server.ts';

export type RelayOrder =
  /** `port` is the primary port, if the cluster has one. */
  | { readonly type: 'open'; readonly port: number | null; readonly settings: RelaySettings }
  /** Answered once the port accepts or refuses connections, as the states of these nodes demand. */
  | { readonly type: 'nodes'; readonly nodes: readonly NodeView[] }
  | { readonly type: 'endFaults' }
  /** See `RelayServer.drain`. */
  | { readonly type: 'drain' };

export interface ToRelay {
  readonly number: number;
  readonly order: RelayOrder;
}

export interface OpenedRelay {
  readonly port: number | null;
  readonly followingPort: number;
  readonly faultAddress: FaultAddress;
}

export interface FromRelay {
  readonly number: number;
  readonly opened?: OpenedRelay;
  readonly error?: ErrorData;
}
