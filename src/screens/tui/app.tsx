/**
 * The root component of the terminal UI. It subscribes to the cluster view and the UI state, passes input to Controls,
 * and draws the panels where arrange.ts places them.
 */

import { Box } from 'ink';
import { type ReactNode, useCallback, useEffect, useSyncExternalStore } from 'react';
import type { ClusterView } from '../../core/control/index.js';
import { actionOf } from '../../core/control/index.js';
import { wrap } from '../picture/index.js';
import type { ExternalStore } from './external-store.js';
import type { Controls } from './input/controls.js';
import { arrange, type Band, gapColumns, isPanelShown, showsSelection } from './layout/arrange.js';
import {
  columnsMin,
  isTooSmall,
  rowsFor,
  rowsForGuide,
  rowsMin,
  type Size,
} from './layout/layout.js';
import { type Guide, guideLines, noGuide } from './panels/guide.js';
import { logLayoutOf } from './panels/log-panel.js';
import type { PanelProps } from './panels/panel.js';
import { statusLines } from './panels/status-line.js';
import type { Scene } from './scene.js';
import { isMouse, type TerminalInput } from './terminal/input-parser.js';
import type { Line, Paint } from './terminal/paint.js';
import { Lines, PaintContext } from './text/lines.js';
import type { Playback, TuiOptions } from './tui-options.js';

interface InputSource {
  /** Returns a function that unsubscribes the listener. */
  subscribe(listener: (input: TerminalInput) => void): () => void;
}

interface AppProps {
  readonly view: ExternalStore<ClusterView>;
  readonly size: ExternalStore<Size>;
  readonly controls: Controls;
  readonly input: InputSource;
  readonly paint: Paint;
  readonly version: string;
  readonly now: () => Pick<Scene, 'nowMs'>;
  readonly playback?: Playback | undefined;
  readonly guide?: Guide | undefined;
  readonly currentStep?: TuiOptions['currentStep'] | undefined;
}

export function App(props: AppProps): ReactNode {
  const { view, size, controls, input, paint, version, now } = props;
  const ui = useExternalStore(controls);
  const playback = props.playback?.statusText();
  const guideText = useExternalStore(props.guide ?? noGuide);
  const step = props.currentStep?.();
  useEffect(() => step && controls.beginStep(), [controls, step]);
  const scene: Scene = {
    view: useExternalStore(view),
    ui,
    version,
    ...now(),
    playback,
    isGuided: props.guide !== undefined,
    look: step?.look ?? null,
    hiddenOrder: guideText?.hiddenOrder,
  };
  const { columns, rows } = useExternalStore(size);
  const isScreenTooSmall = isTooSmall({ columns, rows });
  const guide = isScreenTooSmall || ui.isHelpOpen ? [] : guideLines(guideText, { columns, rows });
  const guideRows = props.guide && !ui.isHelpOpen ? rowsForGuide(guide.length, rows) : 0;
  const bands = isScreenTooSmall ? [] : arrange(scene, { columns, rows: rows - guideRows });
  const isInspecting = isPanelShown(bands, 'inspector');
  useEffect(() => controls.inspect(isInspecting), [controls, isInspecting]);
  const isMarkShown = ui.isHelpOpen || showsSelection(bands);
  useEffect(() => controls.showMark(isMarkShown), [controls, isMarkShown]);
  useEffect(() =>
    controls.readLog(isPanelShown(bands, 'log') ? logLayoutOf(scene, columns).grid : null),
  );
  useEffect(() =>
    input.subscribe((given) => {
      if (given.type === 'paste') controls.paste(given.text);
      if (isMouse(given)) controls.point(given, scene, bands);
      if (given.type === 'burst' && !isScreenTooSmall) controls.pressTogether(given.keys);
      if (given.type !== 'keys') return;
      const isAccepted = (key: string) => !isScreenTooSmall || ui.prompt || worksWhenSmall(key);
      controls.press(given.keys.filter(isAccepted));
    }),
  );
  return (
    <PaintContext value={paint}>
      <Box flexDirection="column" width={columns} height={rowsFor({ columns, rows })}>
        {isScreenTooSmall ? (
          <TooSmall scene={scene} columns={columns} rows={rows} />
        ) : (
          bands.map((band, at) => <Stacks key={String(at)} band={band} scene={scene} />)
        )}
        {guide.length > 0 && <Lines lines={guide} columns={columns} rows={guide.length} />}
      </Box>
    </PaintContext>
  );
}

function worksWhenSmall(key: string): boolean {
  const action = actionOf(key, 'cluster', 'terminal');
  return action === 'quit' || action === 'suspend';
}

function Stacks({ band, scene }: { readonly band: Band; readonly scene: Scene }): ReactNode {
  return (
    <Box columnGap={gapColumns}>
      {band.map(({ columns, panels }) => (
        <Box key={panels[0]?.panel.name ?? ''} flexDirection="column" width={columns}>
          {panels.map(({ panel: { name, Show }, rows }) => (
            <Show key={name} scene={scene} columns={columns} rows={rows} />
          ))}
        </Box>
      ))}
    </Box>
  );
}

/** Replaces the UI in a terminal that is too small. Shows the minimum size, and any open prompt. */
function TooSmall({ scene, columns, rows }: PanelProps): ReactNode {
  const needed = `leto-cluster needs a terminal of at least ${columnsMin}x${rowsMin}`;
  const text = `${needed}; this one is ${columns}x${rows}`;
  const prompt = scene.ui.prompt ? statusLines(scene, columns, 1) : [];
  const lines = wrap(text, columns, Math.max(1, rows - 1 - prompt.length));
  const all = [...lines.map((line): Line => [{ text: line }]), ...prompt];
  return <Lines lines={all} columns={columns} rows={all.length} />;
}

/** Returns the value of a store. The component is rendered again when it changes. */
function useExternalStore<T>(store: ExternalStore<T>): T {
  const subscribe = useCallback((listener: () => void) => store.subscribe(listener), [store]);
  return useSyncExternalStore(subscribe, () => store.current());
}
