/** The page's UI state, such as the selected node, and the handlers for its keys and buttons. */

import { useRef, useState } from 'react';
import { toErrorData } from '../../../../core/base/index.ts';
import {
  type ClusterView,
  type DirectAction,
  type Intent,
  inEngineWords,
  isAboutSituation,
  isSupported,
  keyOutcomeOf,
  leaderOf,
  type NodeView,
  parseVerbLine,
  sampleWrite,
  shownCommand,
  situationOf,
  unsupportedText,
  verbLineOf,
} from '../../../../core/control/index.ts';
import { dropsOf, type Suggestion } from '../../../picture/index.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';
import { aimedAtShown, decideKey, decideSuggestion, type KeyDecision } from './decide-key.ts';
import type { useBackgroundWrites } from './use-background-writes.ts';
import { useKeys } from './use-keys.ts';
import type { useSide } from './use-side.ts';

export type PageControls = Readonly<ReturnType<typeof useControls>>;

interface Controlled {
  readonly cluster: ShownCluster;
  /** The cluster as the user sees it, which is what keys and buttons refer to. */
  readonly view: ClusterView;
  readonly mayAct: boolean;
  /** True for a key that the open lesson takes. */
  readonly isLessonKey: (key: string) => boolean;
  readonly side: ReturnType<typeof useSide>;
  readonly writer: ReturnType<typeof useBackgroundWrites>;
  /** Ends the lag of the page. */
  readonly catchUp: () => void;
}

export function useControls(controlled: Controlled) {
  const { cluster, view, mayAct, side, writer, catchUp } = controlled;
  const { isOn: isWriting, setOn: setWriting } = writer;
  const [chosen, setChosen] = useState<string | null>(null);
  const select = (id: string) => {
    setChosen(id);
    side.openNode();
  };
  const [isHelpOpen, setHelpOpen] = useState(false);
  const [hasTyped, setTyped] = useState(false);
  const node = view.nodes.find(({ id }) => id === chosen) ?? latestLeader(view);

  const { act, actOn, refuse, writeOnce, note } = useActions(controlled);
  // The selection follows the leader by default. Pin it here, so that the user keeps seeing the affected node.
  const actOnNode = (intent: Intent) => {
    setChosen(node?.id ?? null);
    act(intent);
  };
  const speedBefore = useRef(1);
  if (view.speed > 0) speedBefore.current = view.speed;
  const context = { view, node, speedBefore: speedBefore.current };
  const closeTopmost = isHelpOpen ? () => setHelpOpen(false) : side.close;
  const perform = (wanted: KeyDecision | null): boolean => {
    const decision = aimedAtShown(wanted, view, cluster.state().view ?? view);
    if (decision?.type === 'act') {
      setChosen(decision.selects ?? chosen);
      act(decision.intent, decision.writesTo);
    } else if (decision?.type === 'refuse') refuse(decision.why);
    else if (decision?.type === 'select') select(decision.node);
    else if (decision?.type === 'help') setHelpOpen(!isHelpOpen);
    else if (decision?.type === 'backgroundWrites') setWriting(!isWriting);
    else if (decision?.type === 'back') closeTopmost();
    return decision !== null;
  };
  useKeys((key) => !controlled.isLessonKey(key) && perform(decideKey(key, context, mayAct)));
  const follow = (suggestion: Suggestion) => {
    if (suggestion.action === 'explain') side.openEntry(dropsOf(view).at(-1)?.from ?? 1);
    else if (suggestion.action === 'command') focusCommandLine(side.openNode);
    else perform(decideSuggestion(suggestion, context));
  };

  const hasWritten = isWriting || writer.tally.acknowledged > 0;
  return {
    chosen: { node, isHelpOpen, isWriting, hasWritten, hasTyped, note },
    set: {
      node: select,
      isHelpOpen: setHelpOpen,
      isWriting: setWriting,
      hasTyped: () => setTyped(true),
    },
    ...{ side, refuse, act, actOn, actOnNode, writeOnce, follow, catchUp },
    /** Runs an action as if its shortcut key had been pressed. */
    press: (action: DirectAction) => void perform(keyOutcomeOf(action, context)),
  };
}

function focusCommandLine(openNode: () => void): void {
  openNode();
  document.querySelector<HTMLElement>('.command-line input')?.focus();
}

/** Returns the node to select by default: the leader, or the previous leader while there is none. */
function latestLeader(view: ClusterView): NodeView | null {
  const led = view.events.findLast(({ event }) => event === 'becameLeader')?.node;
  return leaderOf(view) ?? view.nodes.find(({ id }) => id === led) ?? view.nodes[0] ?? null;
}

interface ActionNote {
  /** What was done, such as the equivalent CLI command, or the error message. */
  readonly text: string;
  readonly isFailure: boolean;
}

interface KeptNote {
  readonly note: ActionNote;
  /** The cluster's course, and the step of a lesson. */
  readonly place: string;
  /** The situation in which a refusal holds: that of the picture, or of the cluster, which may be ahead of it. */
  readonly holdsIn?: { readonly of: 'picture' | 'cluster'; readonly situation: string };
}

/** Runs user actions on the cluster, and keeps the result of the latest for as long as it holds. */
function useActions({ cluster, view, catchUp }: Controlled) {
  const [latest, setLatest] = useState<KeptNote | null>(null);
  const placeNow = () => {
    const { course, lessons } = cluster.state();
    return `${course} ${lessons?.step}`;
  };
  const situationIn = (of: 'picture' | 'cluster') =>
    situationOf((of === 'cluster' && cluster.state().view) || view);
  const setNote = (note: ActionNote, of?: 'picture' | 'cluster') => {
    const holdsIn = of && { holdsIn: { of, situation: situationIn(of) } };
    setLatest({ note, place: placeNow(), ...holdsIn });
  };
  // Forget it, or it would return with the next outage.
  if (latest?.holdsIn && latest.holdsIn.situation !== situationIn(latest.holdsIn.of))
    setLatest(null);
  /** The result of the latest action. Null before the first, and once it no longer holds. */
  const note = latest?.place === placeNow() ? latest.note : null;
  /** Shows why an action was refused. */
  const refuse = (why: string) => setNote({ text: why, isFailure: true }, 'picture');
  const fail = (error: unknown) => {
    const data = toErrorData(error);
    setNote(
      { text: data.message, isFailure: true },
      isAboutSituation(data) ? 'cluster' : undefined,
    );
  };
  const act = (intent: Intent, writesTo?: string) => {
    if (!isSupported(view, intent.type)) return refuse(unsupportedText(intent.type, view));
    // Whoever slows time wants a better look at what is moving.
    if (intent.type !== 'speed') catchUp();
    // A real cluster may take seconds to complete the action, so the note does not wait for that.
    const command = shownCommand(view, verbLineOf(intent));
    setNote({
      text: isSupported(view, 'shell') ? `In a shell: ${command}` : command,
      isFailure: false,
    });
    cluster.dispatch(intent).then(() => writesTo && writeTo(writesTo), fail);
  };
  /** Parses and runs a command such as `kill leader`. */
  const actOn = (line: string) => {
    try {
      act(parseVerbLine(line));
    } catch (error) {
      fail(error);
    }
  };
  const writeCount = useRef(0);
  const writeTo = (node: string) => {
    const line = sampleWrite(++writeCount.current);
    setNote({ text: `Sent ${line} to ${node}.`, isFailure: false });
    cluster.send(node, line).catch(fail);
  };
  const writeOnce = () => {
    const leader = leaderOf(view);
    if (!leader)
      return refuse(inEngineWords(view, 'nothing was written, because there was no leader'));
    catchUp();
    writeTo(leader.id);
  };
  return { act, actOn, refuse, writeOnce, note };
}
