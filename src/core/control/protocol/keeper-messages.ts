/**
 * The messages between the engine `sentinel` and its keeper (engines/keeper/keeper.ts), the child process that runs
 * the Redis servers and their Sentinels.
 */

import type { ErrorData } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import type { RawEvent } from '../events/events.ts';
import type { FaultyLink } from '../events/link-fault.ts';
import type { KeysAnswer } from '../view/questions.ts';
import type { NodeView } from '../view/view.ts';

/** The Unix socket in a node's folder on which its Redis server listens. */
export const redisSocketName = 'server.sock';

export interface KeeperPlan {
  /** `redis-server` or `valkey-server`. */
  readonly program: string;
  readonly masterName: string;
  readonly notifyKeyspaceEvents: string;
  readonly flush: boolean;
  /** If true, a failover leaves open the connections that go straight to a server's socket. */
  readonly keepConnections: boolean;
  /** The first node starts as the master. Port 0 means any free port. */
  readonly nodes: readonly {
    readonly id: NodeId;
    readonly port: number;
    readonly sentinelPort: number;
    readonly downAfterMs: number;
    /** Sentinel's `ask-period`: how often it asks the other Sentinels whether the master is down. */
    readonly askPeriodMs: number;
  }[];
}

export type KeeperOrder =
  | { readonly type: 'start'; readonly plan: KeeperPlan }
  | { readonly type: 'kill' | 'restart' | 'pause' | 'resume' | 'transfer'; readonly id: NodeId }
  | {
      readonly type: 'refresh' | 'restoreDefaultUser' | 'drainClients' | 'clear';
      readonly id: NodeId;
    }
  | { readonly type: 'links'; readonly links: readonly FaultyLink[] }
  | { readonly type: 'keys'; readonly id: NodeId; readonly prefix: string; readonly max: number }
  | { readonly type: 'close' };

export interface ToKeeper {
  readonly number: number;
  readonly order: KeeperOrder;
}

export type KeeperNews =
  | { readonly type: 'node'; readonly id: NodeId; readonly change: Partial<Omit<NodeView, 'id'>> }
  | { readonly type: 'event'; readonly id: NodeId; readonly event: RawEvent }
  | { readonly type: 'lines'; readonly id: NodeId; readonly lines: readonly string[] };

export interface KeeperReply {
  readonly type: 'done';
  readonly number: number;
  readonly error?: ErrorData;
  readonly keys?: KeysAnswer;
}

export type FromKeeper = KeeperNews | KeeperReply;
