/** Orders: what the planner asks an engine to do. Unlike an intent, an order is checked and has its nodes resolved. */

import type { NodeId } from '../../raft/index.js';
import type { DiskFault } from '../events/disk-fault.js';
import type { MemberIntent, NodeIntent, RecordIntent, TimeIntent } from '../intents/intents.js';
import type { LinkSetting } from './link-changes.js';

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
  /** Lists only the properties to set, so that concurrent orders do not overwrite each other. */
  | { readonly type: 'links'; readonly settings: readonly LinkSetting[] }
  /** Cancels an `align` that is waiting for the leader to fail. */
  | { readonly type: 'disarm' }
  /** Passed on unresolved: it may be queued behind an election or another change, which can alter its target. */
  | MemberIntent
  | TimeIntent
  | RecordIntent;
