/** The state of the sidebar. During a lesson or the welcome screen, it is collapsed until the user opens it. */

import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { actionOf } from '../../../../core/control/index.js';
import type { DeskState } from '../../../lesson/index.js';
import { useKeys } from './use-keys.js';

type SideContent =
  /** The panel of the selected node, and the event list. */
  | { readonly type: 'details' }
  | { readonly type: 'legend' }
  /** The panel that tells what happened to the log entries at `index`. */
  | { readonly type: 'entry'; readonly index: number };

export function useSide(lessons: DeskState | null) {
  const lesson = lessons?.current ?? null;
  const step = lesson === null ? null : lessons?.step;
  const ref = useRef<HTMLElement>(null);
  /** The panel that the user opened, or null. Outside lessons, the sidebar defaults to the selected node's details. */
  const [content, setContent] = useState<SideContent | null>(null);
  /** True once the user has opened any sidebar panel but the legend. That dismisses the welcome screen. */
  const [wasWanted, setWanted] = useState(false);
  if (!wasWanted && content !== null && content.type !== 'legend') setWanted(true);
  useEffect(() => {
    if (lesson !== null) setContent(null);
  }, [lesson]);
  // Close the entry history when the lesson advances, because it covers the lesson.
  useEffect(() => {
    if (step !== null) setContent((shown) => (shown?.type === 'entry' ? null : shown));
  }, [step]);
  useKeys((key) => {
    const action = lesson === null ? null : actionOf(key, 'lesson', 'page');
    const toggles = action === 'dashboard' || (action !== null && content?.type === 'entry');
    if (toggles) setContent(content ? null : { type: 'details' });
    return toggles;
  }, 'first');
  /** Shows the selected node's panel and the event list in the sidebar, without scrolling the page. */
  const unfold = () => setContent({ type: 'details' });
  // Open the sidebar first when a shortcut focuses its command line, because a hidden input cannot take the focus.
  useKeys((key) => {
    const action = actionOf(key, 'cluster', 'page');
    if (action === 'command' || action === 'nodeCommand') flushSync(unfold);
    return false;
  }, 'first');
  /** Shows `content` in the sidebar, and scrolls the sidebar into view: on a phone it is further down the page. */
  const open = (wanted: SideContent) => {
    flushSync(() => setContent(wanted));
    ref.current?.scrollIntoView({ block: 'nearest' });
  };
  return { ref, content, wasWanted, open, unfold, close: () => setContent(null) };
}
