/** The page's UI state, such as the selected node, and the handlers for its keys and buttons. */

import { useEffect, useRef, useState } from 'react';
import { toErrorData } from '../../../../core/base/index.js';
import {
  type ClusterView,
  type DirectAction,
  type Intent,
  isSupported,
  keyOutcomeOf,
  leaderOf,
  type NodeView,
  parseVerbLine,
  shownCommand,
  unsupportedText,
  verbLineOf,
} from '../../../../core/control/index.js';
import { writeSteadily } from '../../../picture/index.js';
import type { ShownCluster } from '../sources/shown-cluster.js';
import { decideKey, type KeyDecision } from './decide-key.js';
import { useKeys } from './use-keys.js';
import { useSide } from './use-side.js';

export type PageControls = Readonly<ReturnType<typeof useControls>>;

export function useControls(cluster: ShownCluster, view: ClusterView, mayAct: boolean) {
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
  /** Runs an action as if its shortcut key had been pressed. */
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

interface ActionNote {
  /** The equivalent CLI command, or the error message. */
  readonly text: string;
  readonly isFailure: boolean;
}

/** Runs user actions on the cluster, and keeps the result of the latest for display. */
function useActions(cluster: ShownCluster) {
  const [latest, setLatest] = useState<{ note: ActionNote; course: string } | null>(null);
  const setNote = (note: ActionNote) => setLatest({ note, course: cluster.state().course });
  /** The result of the latest action. Null before the first. */
  const note = latest?.course === cluster.state().course ? latest.note : null;
  /** Shows why an action was refused. */
  const refuse = (why: string) => setNote({ text: why, isFailure: true });
  const fail = (error: unknown) => refuse(toErrorData(error).message);
  const act = (intent: Intent) => {
    const { view } = cluster.state();
    if (!view) return;
    const text = shownCommand(view, verbLineOf(intent));
    if (!isSupported(view, intent.type)) refuse(unsupportedText(intent.type, view));
    else cluster.dispatch(intent).then(() => setNote({ text, isFailure: false }), fail);
  };
  /** Parses and runs a command such as `kill leader`. */
  const actOn = (line: string) => {
    try {
      act(parseVerbLine(line));
    } catch (error) {
      fail(error);
    }
  };
  return { act, actOn, refuse, note };
}
