/** Runs the terminal UI: connects the cluster, the terminal, Controls and the App component. */

import { assert } from '../../core/base/index.ts';
import { endingSignals, onSuspension, suspendProgram } from '../../node/platform/index.ts';
import { App } from './app.tsx';
import { Controls } from './input/controls.ts';
import { hasUnicode, inAscii } from './terminal/ascii.ts';
import { attributesQuery, backgroundQuery } from './terminal/input-parser.ts';
import { paintFor, paintPlain } from './terminal/paint.ts';
import { acquireScreen, FrameStream, renderOn, restoreScreen } from './terminal/screen.ts';
import { TerminalReader } from './terminal/terminal-reader.ts';
import { TerminalSize } from './terminal/terminal-size.ts';
import { type Background, type Theme, themeFor } from './terminal/theme.ts';
import { frameMs, ThrottledView } from './throttled-view.ts';
import type { TuiOptions } from './tui-options.ts';

/** The signals that quit the UI, as `q` does. The caller then shuts down everything else. */
const quittingSignals = [...endingSignals, 'SIGQUIT'] as const;

/**
 * Shows the cluster until the user quits, a signal arrives or the terminal closes.
 *
 * The terminal is restored before the promise settles, or on process exit if that comes first. Output to stderr is
 * buffered until then.
 * @throws {LetoError} LETO_ASSERTION when stdin or stdout is not a terminal
 */
export async function runTui(options: TuiOptions): Promise<void> {
  const { stdin, stdout } = options;
  assert(stdin.isTTY && stdout.isTTY, 'the terminal UI needs stdin and stdout to be terminals');
  const restore = () => restoreScreen(stdout);
  process.on('exit', restore);
  const frames = new FrameStream(stdout);
  acquireScreen(options);
  const reader = new TerminalReader(stdin);
  const ignoreSuspensions = onSuspension({
    stopsParents: true,
    leave: restore,
    resume: () => {
      acquireScreen(options);
      frames.redraw();
    },
  });
  try {
    const background = await askBackground(reader, stdout);
    const theme = options.theme ?? themeFor(background, process.env.COLORFGBG);
    await runUntilQuit(options, { frames, reader, theme });
  } finally {
    ignoreSuspensions();
    reader.close();
    restore();
    frames.destroy();
    process.off('exit', restore);
  }
}

interface Terminal {
  readonly frames: FrameStream;
  readonly reader: TerminalReader;
  readonly theme: Theme;
}

async function runUntilQuit(
  options: TuiOptions,
  { frames, reader, theme }: Terminal,
): Promise<void> {
  const { cluster, stdout, colour, playback } = options;
  const quit = () => ink.unmount();
  const redraw = () => frames.redraw();
  const controls = new Controls(options, { redraw, suspend: suspendProgram, quit });
  const isUnicode = hasUnicode({
    TERM: process.env.TERM,
    LC_ALL: process.env.LC_ALL,
    LC_CTYPE: process.env.LC_CTYPE,
    LANG: process.env.LANG,
  });
  const paint = colour ? paintFor(stdout.getColorDepth(), theme) : paintPlain;
  const app = (
    <App
      {...options}
      view={playback ? new ThrottledView(cluster, frameMs) : new ThrottledView(cluster)}
      size={new TerminalSize(stdout)}
      controls={controls}
      input={reader}
      paint={isUnicode ? paint : inAscii(paint)}
      now={() => ({ nowMs: cluster.nowMs() })}
    />
  );
  const ink = renderOn(frames, app);
  for (const signal of quittingSignals) process.on(signal, quit);
  options.signal?.addEventListener('abort', quit);
  if (options.signal?.aborted) quit();
  options.stdin.once('end', quit);
  // Never removed: later errors of a closed terminal must not end the process while the cluster is being stopped.
  options.stdin.on('error', quit);
  try {
    await ink.waitUntilExit();
  } finally {
    controls.stop();
    for (const signal of quittingSignals) process.off(signal, quit);
    options.signal?.removeEventListener('abort', quit);
  }
}

/** How long to wait for the terminal to answer the query for its background colour. */
const answerMsMax = 500;

/**
 * Returns the background colour, or null if the terminal does not report it. Keys typed before the response are
 * discarded, because they were meant for the shell.
 */
function askBackground(
  reader: TerminalReader,
  stdout: NodeJS.WriteStream,
): Promise<Background | null> {
  return new Promise((resolve) => {
    let background: Background | null = null;
    const finish = () => {
      clearTimeout(timer);
      stop();
      resolve(background);
    };
    const timer = setTimeout(finish, answerMsMax);
    const stop = reader.subscribe((input) => {
      if (input.type === 'background') background = input.rgb;
      // Every terminal answers the device attributes query, which we send last. Answers come in order, so if the
      // background colour has not arrived by now, it never will.
      if (input.type === 'attributes') finish();
    });
    stdout.write(backgroundQuery + attributesQuery);
  });
}
