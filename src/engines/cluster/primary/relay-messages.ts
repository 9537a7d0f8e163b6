/** The messages between the primary port (primary-port.ts) and the thread that relays its connections. */

import type { ErrorData, SharedMemory } from '../../../core/base/index.ts';
import type { ClusterView, NodeView, RowsMemory } from '../../../core/control/index.ts';
import type { FaultAddress } from './fault-socket.ts';

export type RelayOrder =
  | {
      readonly type: 'open';
      /** The primary port, if the cluster has one. */
      readonly port: number | null;
      readonly view: ClusterView;
      /** With the nodes' shared memory, the relay finds a new leader while the main thread is blocked. */
      readonly rows: RowsMemory;
      readonly masterName: string;
      readonly keepConnections: boolean;
      /** The memory of `ConnectionMarks`, if the nodes have one. */
      readonly marks: SharedMemory | undefined;
    }
  /** Answered once the port accepts or refuses connections, as the states of these nodes demand. */
  | { readonly type: 'nodes'; readonly nodes: readonly NodeView[] }
  /** Ends the faults of all endpoints. */
  | { readonly type: 'heal' }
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
