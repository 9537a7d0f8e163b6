/**
 * The root component of the terminal UI. It subscribes to the cluster view and the UI state, passes input to Controls,
 * and draws the screen that layout/compose.ts puts together.
 */

import {
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useState,
  useSyncExternalStore,
} from 'react';
import { actionOf, type ClusterView } from '../../core/control/index.ts';
import { TimelineSampler, wrap } from '../picture/index.ts';
import { statusLines } from './bars/status-line.ts';
import type { ExternalStore } from './external-store.ts';
import type { Controls } from './input/controls.ts';
import { compose, drawn } from './layout/compose.ts';
import { columnsMin, isTooSmall, rowsMin, type Size } from './layout/layout.ts';
import { type GuideText, mentionsProgress, noGuide } from './panels/guide.ts';
import { logLayoutOf } from './panels/log-panel.ts';
import { timelineColumns } from './panels/timeline-panel.ts';
import type { Scene, ShownName } from './scene.ts';
import { ScreenView } from './screen-view.tsx';
import type { Line, Paint } from './terminal/paint.ts';
import type { TerminalReader } from './terminal/terminal-reader.ts';
import { frameColumns } from './text/frame.ts';
import { Lines, PaintContext } from './text/lines.tsx';
import type { TuiOptions } from './tui-options.ts';
import { useStepLoop } from './use-step-loop.ts';

interface AppProps
  extends Pick<TuiOptions, 'version' | 'playback' | 'isWatcher' | 'guide' | 'currentStep'> {
  readonly view: ExternalStore<ClusterView>;
  readonly size: ExternalStore<Size>;
  readonly controls: Controls;
  readonly input: Pick<TerminalReader, 'subscribe'>;
  readonly paint: Paint;
  readonly now: () => Pick<Scene, 'nowMs'>;
}

export function App(props: AppProps): ReactNode {
  const { controls, input } = props;
  const guideText = useExternalStore(props.guide ?? noGuide);
  const size = useExternalStore(props.size);
  const given = useScene(props, guideText, size);
  const looped = useStepLoop(given, guideText);
  const screen = isTooSmall(size) ? null : compose(...looped, size);
  // Keys act on the cluster as it is, even while the picture repeats what it was.
  const scene = { ...(screen?.scene ?? given), view: given.view };
  const { ui, shown } = scene;
  const isInspecting = shown.includes('inspector');
  useEffect(() => controls.inspect(isInspecting), [controls, isInspecting]);
  useEffect(() => {
    const isSlide = screen?.isSlide === true;
    const isMarked = isSlide
      ? ui.selected !== null
      : shown.some((name) => selectionPanels.includes(name));
    controls.showMark(ui.isHelpOpen || isMarked);
    const logColumns = isSlide ? unfoldedLogColumns : size.columns - frameColumns;
    const grid = isSlide || shown.includes('log') ? logLayoutOf(scene, logColumns).grid : null;
    controls.readLog(scene.view, grid);
    controls.expireNote();
  });
  useEffect(() =>
    input.subscribe((event) => {
      if (event.type === 'paste') controls.paste(event.text);
      if ('row' in event && screen) {
        controls.point({ ...event, row: event.row - screen.title.length }, scene, screen.bands);
      }
      if (event.type === 'burst' && screen) controls.pressTogether(event.keys);
      if (event.type !== 'keys') return;
      controls.press(event.keys.filter((key) => screen || ui.prompt || worksWhenSmall(key)));
    }),
  );
  return (
    <PaintContext value={props.paint}>
      {screen ? <ScreenView {...drawn(screen)} {...size} /> : <TooSmall scene={scene} {...size} />}
    </PaintContext>
  );
}

/** A log panel of this width would hold every entry of a slide. */
const unfoldedLogColumns = 300;

/** The panels that show which node is selected. */
const selectionPanels: readonly ShownName[] = ['nodes', 'log', 'keys', 'links', 'inspector'];

function useScene(props: AppProps, guideText: GuideText | null, { columns }: Size): Scene {
  const { controls, playback, now } = props;
  const step = props.currentStep?.();
  useEffect(() => step && controls.beginStep(), [controls, step]);
  useEffect(() => {
    if (guideText?.stopsWrites) controls.stopWrites();
  });
  const view = useExternalStore(props.view);
  const ui = useExternalStore(controls);
  const [sampler] = useState(() => new TimelineSampler());
  // The view is throttled. Sampled at every key press, an old view would meet the new clock after a seek in a replay.
  const timeline = useMemo(
    () => sampler.leaderTimeline(view, now().nowMs, timelineColumns(columns), ui.writes),
    [sampler, view, now, columns, ui.writes],
  );
  return {
    view,
    ui,
    version: props.version,
    ...now(),
    timeline,
    shown: [],
    isReadOnly: props.isWatcher === true || playback !== undefined,
    playback: playback?.statusText(),
    isGuided: props.guide !== undefined,
    look: step?.look ?? null,
    isProgressAsked: guideText !== null && mentionsProgress(guideText),
    hiddenOrder: guideText?.hiddenOrder,
  };
}

function worksWhenSmall(key: string): boolean {
  const action = actionOf(key, 'cluster', 'terminal');
  return action === 'quit' || action === 'suspend';
}

/** Replaces the UI in a terminal that is too small. Shows the minimum size, and any open prompt. */
function TooSmall({ scene, columns, rows }: Size & { readonly scene: Scene }): ReactNode {
  const needed = `leto-cluster needs a terminal of at least ${columnsMin}x${rowsMin}`;
  const text = `${needed}; this one is ${columns}x${rows}`;
  const prompt = scene.ui.prompt ? statusLines(scene, columns) : [];
  const lines = wrap(text, columns, Math.max(1, rows - prompt.length));
  const all = [...lines.map((line): Line => [{ text: line }]), ...prompt];
  return <Lines lines={all} columns={columns} rows={all.length} />;
}

/** Returns the value of a store. The component is rendered again when it changes. */
function useExternalStore<T>(store: ExternalStore<T>): T {
  const subscribe = useCallback((listener: () => void) => store.subscribe(listener), [store]);
  return useSyncExternalStore(subscribe, () => store.current());
}
