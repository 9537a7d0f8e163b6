/** An order is an operation for a cluster backend: a user's action, validated and with its target nodes resolved. */

import type { NodeId } from '../../raft/index.ts';
import type { DiskFault } from '../events/disk-fault.ts';
import type { MemberIntent, NodeIntent, RecordIntent, TimeIntent } from '../intents/intents.ts';
import type { LinkSetting } from './link-changes.ts';

export interface NodeOrder {
  readonly type: NodeIntent['type'];
  readonly nodes: readonly NodeId[];
}

export interface DiskOrder {
  readonly type: 'disk';
  readonly node: NodeId;
  readonly fault: DiskFault;
}

export type Order =
  | NodeOrder
  | DiskOrder
  /** Sets network faults. Lists only the properties that change, so that concurrent changes to others survive. */
  | { readonly type: 'links'; readonly settings: readonly LinkSetting[] }
  /** Cancels a forced split vote (`align`) that is waiting for the leader to fail. */
  | { readonly type: 'disarm' }
  /** An admin command. A target such as `leader` is resolved when it runs, as the leader may change first. */
  | MemberIntent
  | TimeIntent
  | RecordIntent;
