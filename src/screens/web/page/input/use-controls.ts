/** The page's UI state, such as the selected node, and the handlers for its keys and buttons. */

import { useEffect, useRef, useState } from 'react';
import {
  type ClusterView,
  type DirectAction,
  type Intent,
  keyOutcomeOf,
  leaderOf,
  type NodeView,
} from '../../../../core/control/index.js';
import { writeSteadily } from '../../../picture/index.js';
import type { ShownCluster } from '../sources/shown-cluster.js';
import { decideKey, type KeyDecision } from './decide-key.js';
import { type Actions, useActions } from './use-actions.js';
import { useKeys } from './use-keys.js';
import { type Side, useSide } from './use-side.js';

export interface PageControls extends Pick<Actions, 'act' | 'actOn' | 'refuse'> {
  readonly side: Side;
  readonly chosen: Pick<Actions, 'note'> & {
    readonly node: NodeView | null;
    readonly isHelpOpen: boolean;
    readonly isWriting: boolean;
  };
  readonly set: {
    readonly node: (id: string) => void;
    readonly isHelpOpen: (isOpen: boolean) => void;
    readonly isWriting: (isOn: boolean) => void;
  };
  /** Runs an action such as a kill, and keeps the selection on the current node instead of following the leader. */
  readonly actOnNode: Actions['act'];
  /** Runs an action as if its shortcut key had been pressed. */
  readonly press: (action: DirectAction) => void;
}

export function useControls(
  cluster: ShownCluster,
  view: ClusterView,
  mayAct: boolean,
): PageControls {
  const [chosen, setChosen] = useState<string | null>(null);
  const side = useSide(cluster.state().lessons);
  const select = (id: string) => {
    setChosen(id);
    side.unfold();
  };
  const [isHelpOpen, setHelpOpen] = useState(false);
  const [isWriting, setWriting] = useState(false);
  useWrites(cluster, isWriting && mayAct);
  const node = view.nodes.find(({ id }) => id === chosen) ?? latestLeader(view);

  const { act, actOn, refuse, note } = useActions(cluster);
  // The selection follows the leader by default. Pin it here, so that the user keeps seeing the affected node.
  const actOnNode = (intent: Intent) => {
    setChosen(node?.id ?? null);
    act(intent);
  };
  const speedBefore = useRef(1);
  if (view.speed > 0) speedBefore.current = view.speed;
  const context = { view, node, speedBefore: speedBefore.current };
  const closeTopmost = isHelpOpen ? () => setHelpOpen(false) : side.close;
  const perform = (decision: KeyDecision | null): boolean => {
    if (decision?.type === 'act') {
      setChosen(decision.selects ?? chosen);
      act(decision.intent);
    } else if (decision?.type === 'refuse') refuse(decision.why);
    else if (decision?.type === 'select') setChosen(decision.node);
    else if (decision?.type === 'help') setHelpOpen(!isHelpOpen);
    else if (decision?.type === 'backgroundWrites') setWriting(!isWriting);
    else if (decision?.type === 'back') closeTopmost();
    return decision !== null;
  };
  const press = (action: DirectAction) => void perform(keyOutcomeOf(action, context));
  useKeys((key) => perform(decideKey(key, context, mayAct)));

  return {
    chosen: { node, isHelpOpen, isWriting, note },
    set: { node: select, isHelpOpen: setHelpOpen, isWriting: setWriting },
    side,
    refuse,
    act,
    actOn,
    actOnNode,
    press,
  };
}

/** Returns the node to select by default: the leader, or the previous leader while there is none. */
function latestLeader(view: ClusterView): NodeView | null {
  const led = view.events.findLast(({ event }) => event === 'becameLeader')?.node;
  return leaderOf(view) ?? view.nodes.find(({ id }) => id === led) ?? view.nodes[0] ?? null;
}

/** While `isOn`, runs a client that writes to the cluster steadily, so that there is traffic to watch. */
function useWrites(cluster: ShownCluster, isOn: boolean): void {
  useEffect(() => {
    if (!isOn) return;
    let count = 0;
    return writeSteadily(
      () => cluster.state().view,
      ({ id }) => cluster.send(id, `SET trickle ${++count}`),
    );
  }, [cluster, isOn]);
}
