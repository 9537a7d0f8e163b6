/** The state of the column at the side. It is closed until the user opens something, which then stays open. */

import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { actionOf, lessonActionOf } from '../../../../core/control/index.ts';
import type { ControllerState } from '../../../lesson/index.ts';
import { useKeys } from './use-keys.ts';

/** A panel that covers the rest of the column. `entry` tells what happened to the log entries at `index`. */
type Cover = { readonly type: 'legend' } | { readonly type: 'entry'; readonly index: number };

interface SideState {
  /** Whether the panel of the selected node is open. */
  readonly hasNode: boolean;
  /** Whether the rarer controls and all events are open. The picture then has more details too. */
  readonly isDetailed: boolean;
  readonly cover: Cover | null;
}

const closed: SideState = { hasNode: false, isDetailed: false, cover: null };
const detailed: SideState = { hasNode: true, isDetailed: true, cover: null };

export function useSide(lessons: ControllerState | null) {
  const lesson = lessons?.current ?? null;
  const step = lesson === null ? null : lessons?.step;
  const ref = useRef<HTMLElement>(null);
  const [state, setState] = useState(closed);
  const change = (part: Partial<SideState>) => setState((now) => ({ ...now, ...part }));
  const { hasNode, isDetailed, cover } = state;
  const isOpen = hasNode || isDetailed || cover !== null;
  const [history, setHistory] = useState({ wasOpen: false, hadEntry: false });
  if (isOpen && !history.wasOpen) setHistory({ ...history, wasOpen: true });
  useEffect(() => {
    if (lesson !== null) setState(closed);
  }, [lesson]);
  const isDirected = lessons?.isDirected === true;
  // When the lesson advances, close what hides its text or its slide. Only the dashboard is opened to stay.
  useEffect(() => {
    if (step === null) return;
    setState((now) => (isDirected && !now.isDetailed ? closed : { ...now, cover: null }));
  }, [step, isDirected]);
  useKeys((key) => {
    const action = lesson === null ? null : lessonActionOf(key, 'page', false);
    const toggles = action === 'dashboard' || (action !== null && cover?.type === 'entry');
    if (toggles) setState(isOpen ? closed : detailed);
    return toggles;
  }, 'first');
  /** Also scrolls the column into view: on a phone it is further down the page. */
  const open = (part: Partial<SideState>) => {
    flushSync(() => change({ cover: null, ...part }));
    ref.current?.scrollIntoView({ block: 'nearest' });
  };
  const openNode = () => open({ hasNode: true });
  // Open the panel first when a shortcut focuses its command line, because a hidden input cannot take the focus.
  useKeys((key) => {
    const action = actionOf(key, 'cluster', 'page');
    if (action === 'command' || action === 'nodeCommand') openNode();
    return false;
  }, 'first');
  return {
    ...{ ...state, ...history, ref, isOpen, openNode },
    shown: cover?.type ?? (isOpen ? 'details' : 'none'),
    openLegend: () => open({ cover: { type: 'legend' } }),
    openEntry: (index: number) => {
      setHistory({ wasOpen: true, hadEntry: true });
      open({ cover: { type: 'entry', index } });
    },
    toggleDetails: () => (isDetailed ? setState(closed) : open(detailed)),
    closeAll: () => setState(closed),
    closeNode: () => change({ hasNode: false }),
    /** Closes what is on top. Outside lessons the details remain, because Escape also closes much else. */
    close: () => {
      if (cover) change({ cover: null });
      else if (lesson !== null || !isDetailed) setState(closed);
    },
  };
}
