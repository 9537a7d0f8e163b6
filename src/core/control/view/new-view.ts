/** Builds the state that the UIs display for a cluster or a node that is just starting. */

import type { NodeId } from '../../raft/index.ts';
import { noArmedFaults } from './armed-faults.ts';
import type { ClusterView, NodeView } from './view.ts';

export function newClusterView(
  cluster: string,
  speed: number,
  nodes: readonly NodeView[],
): ClusterView {
  return {
    cluster,
    speed,
    nodes,
    links: [],
    faults: noArmedFaults,
    lastAct: null,
    events: [],
    notes: [],
    rates: [],
    held: [],
    dropped: [],
  };
}

/** Returns the displayed state of a node that is starting. `dataDir` is the node's own folder, not the cluster's. */
export function newNodeView(id: NodeId, host: string, dataDir: string): NodeView {
  return {
    id,
    state: 'starting',
    error: null,
    host,
    respPort: null,
    raftPort: null,
    httpPort: null,
    dataDir,
    startedAtMs: null,
    report: null,
  };
}
