/** An order is an operation for a cluster backend: a user's action, validated and with its target nodes resolved. */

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
  /** Cancels a forced split vote (`align`) that is waiting for the leader to fail. */
  | { readonly type: 'disarm' }
  /** A target such as `leader` stays unresolved here: an election or a change queued earlier may still alter it. */
  | MemberIntent
  | TimeIntent
  | RecordIntent;
