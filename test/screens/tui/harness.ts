/** Renders the UI with a fake cluster, through ink onto a fake terminal, as runTui does. */

import '../../helpers/load-tsx.ts';
import { createElement } from 'react';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { Controls } from '../../../src/screens/tui/input/controls.ts';
import type { Size } from '../../../src/screens/tui/layout/layout.ts';
import { selectedNode } from '../../../src/screens/tui/scene.ts';
import { type Paint, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import {
  acquireScreen,
  FrameStream,
  renderOn,
  restoreScreen,
} from '../../../src/screens/tui/terminal/screen.ts';
import { TerminalReader } from '../../../src/screens/tui/terminal/terminal-reader.ts';
import { TerminalSize } from '../../../src/screens/tui/terminal/terminal-size.ts';
import type { TuiOptions } from '../../../src/screens/tui/tui-options.ts';
import { FakeTerminal } from './fake-terminal.ts';
import { FakeCluster } from './fixtures.ts';
import { nowMs } from './panel-fixtures.ts';
import { until } from './until.ts';

const { App } = await import('../../../src/screens/tui/app.tsx');

process.env.TZ = 'UTC';

export interface RenderedUi {
  readonly cluster: FakeCluster;
  /** Returns what the user sees. */
  readonly screen: () => string;
  /** Returns how often something was written to the terminal. */
  readonly frames: () => number;
  readonly press: (keys: string) => void;
  readonly resize: (columns: number, rows: number) => void;
  /** Waits until the screen contains the text. */
  readonly sees: (text: string) => Promise<void>;
  /** Waits until the inspector panel, if it is shown, has loaded the selected node's data. */
  readonly settled: () => Promise<void>;
  readonly asked: { redraws: number; suspensions: number; quits: number };
  readonly close: () => void;
}

interface ShowOptions extends Pick<TuiOptions, 'guide' | 'currentStep' | 'isWatcher' | 'greeting'> {
  /** Keys to press before the first frame, which avoids drawing an extra frame. */
  readonly keys?: readonly string[];
}

/** Renders the whole UI as on a terminal of the given size. */
export async function show(
  view: ClusterView,
  { columns, rows }: Size,
  paint: Paint = paintPlain,
  { keys = [], ...options }: ShowOptions = {},
): Promise<RenderedUi> {
  const cluster = new FakeCluster(view);
  let framesWritten = 0;
  const terminal = new FakeTerminal(() => {
    framesWritten += 1;
    terminal.take();
  });
  const { stdin, stdout } = terminal;
  terminal.resize(columns, rows);
  acquireScreen({ stdin, stdout, hasMouse: false });
  const frames = new FrameStream(stdout);
  const asked = { redraws: 0, suspensions: 0, quits: 0 };
  const controls = new Controls(
    {
      cluster,
      connect: cluster.connect,
      sendCommand: cluster.sendCommand,
      quitMode: 'stop',
      ...options,
    },
    {
      redraw: () => {
        asked.redraws += 1;
      },
      suspend: () => {
        asked.suspensions += 1;
      },
      quit: () => {
        asked.quits += 1;
      },
    },
  );
  controls.press(keys);
  const reader = new TerminalReader(stdin);
  const ink = renderOn(
    frames,
    createElement(App, {
      view: cluster,
      size: new TerminalSize(stdout),
      controls,
      input: reader,
      paint,
      version: '1.2.3',
      ...options,
      now: () => ({ nowMs }),
    }),
  );
  const screen = () => terminal.screen();
  await until(() => cluster.listeners > 0, screen);
  return {
    cluster,
    screen,
    frames: () => framesWritten,
    press: (keys) => terminal.press(keys),
    resize: (nextColumns, nextRows) => terminal.resize(nextColumns, nextRows),
    sees: (text) => until(() => screen().includes(text), screen),
    settled: async () => {
      const isSettled = () => {
        const ui = controls.current();
        const isShown = screen().includes('Inspector: ');
        return !isShown || ui.inspection?.node === selectedNode(cluster.view(), ui)?.id;
      };
      await until(isSettled, screen);
      await new Promise((resolve) => setImmediate(resolve));
    },
    asked,
    close: () => {
      controls.stop();
      reader.close();
      ink.unmount();
      restoreScreen(stdout);
      frames.destroy();
    },
  };
}
