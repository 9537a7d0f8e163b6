/** Takes over and restores the terminal, and writes frames to it with as little output as possible. */

import { Writable } from 'node:stream';
import { type Instance, render } from 'ink';
import type { ReactNode } from 'react';
import type { TuiOptions } from '../tui-options.ts';
import { holdErrors } from './held-errors.ts';
import { terminalSizeOf } from './terminal-size.ts';

/** Switches to the alternate screen, disables line wrapping, hides the cursor and enables bracketed paste. */
const acquireSequence = '\x1b[?1049h\x1b[?7l\x1b[?25l\x1b[?2004h';
const restoreSequence = '\x1b[0m\x1b[?1006l\x1b[?1000l\x1b[?2004l\x1b[?25h\x1b[?7h\x1b[?1049l';
/** Enables reporting of mouse clicks and the wheel, in SGR format (decimal coordinates). */
const mouseSequence = '\x1b[?1000h\x1b[?1006h';
const clearSequence = '\x1b[2J';

/** Synchronized output: supporting terminals draw everything between these sequences atomically, without tearing. */
const beginFrame = '\x1b[?2026h';
const endFrame = '\x1b[?2026l';

/** Maps the stdout of each terminal that the UI has taken over to its stdin. */
const acquiredScreens = new Map<NodeJS.WriteStream, NodeJS.ReadStream>();

/** Flushes the stderr output buffered while the UI owned the terminal. Null when nothing is being buffered. */
let releaseErrors: (() => void) | null = null;

/** Takes over the terminal for the UI. Safe to call repeatedly. `restoreScreen` undoes it. */
export function acquireScreen({
  stdin,
  stdout,
  hasMouse,
}: Pick<TuiOptions, 'stdin' | 'stdout' | 'hasMouse'>): void {
  acquiredScreens.set(stdout, stdin);
  releaseErrors ??= holdErrors(process.stderr);
  // Toggle raw mode to force it: another program may have changed it, and setting the same value is a no-op.
  stdin.setRawMode(false);
  stdin.setRawMode(true);
  stdout.write(acquireSequence + (hasMouse ? mouseSequence : ''));
}

/**
 * Restores the terminal: main screen, cursor, line mode. Nothing is drawn afterwards. It may be
 * called at any time and does nothing when the screen is not taken.
 */
export function restoreScreen(stdout: NodeJS.WriteStream): void {
  const stdin = acquiredScreens.get(stdout);
  if (!stdin) return;
  acquiredScreens.delete(stdout);
  stdin.setRawMode(false);
  stdout.write(restoreSequence);
  releaseErrors?.();
  releaseErrors = null;
}

/** Renders `app` with ink. The `debug` option makes ink write every frame in full. */
export function renderOn(frames: FrameStream, app: ReactNode): Instance {
  return render(app, {
    stdout: frames as unknown as NodeJS.WriteStream,
    debug: true,
    exitOnCtrlC: false,
    patchConsole: false,
    isScreenReaderEnabled: false,
  });
}

/**
 * The stream that ink writes full frames to. Only changed lines reach the terminal, each at its absolute position.
 * Nothing is written once the screen is restored.
 *
 * ink's `incrementalRendering` option is no substitute: it draws nothing when `CI` is set, and it places lines relative
 * to the cursor, which can leave stale rows.
 */
export class FrameStream extends Writable {
  readonly #stdout: NodeJS.WriteStream;
  #frame: readonly string[] = [];
  /** The lines currently on screen. Null when the next draw must clear the screen first. */
  #shown: readonly string[] | null = null;

  constructor(stdout: NodeJS.WriteStream) {
    super({ decodeStrings: false });
    this.#stdout = stdout;
    stdout.on('resize', this.#invalidate);
  }

  /** Read by ink, which lays the frame out for this width. */
  get columns(): number {
    return terminalSizeOf(this.#stdout).columns;
  }

  /** Read by ink too. Without it, ink opens /dev/tty for each frame, and leaves it open if that reports no size. */
  get rows(): number {
    return terminalSizeOf(this.#stdout).rows;
  }

  /** Redraws everything, over what another program may have left on the terminal. */
  redraw(): void {
    this.#invalidate();
    this.#draw();
  }

  override _write(frame: string, _encoding: string, done: () => void): void {
    this.#frame = frame.split('\n');
    this.#draw();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#stdout.off('resize', this.#invalidate);
    done(error);
  }

  readonly #invalidate = () => {
    this.#shown = null;
  };

  #draw(): void {
    if (!acquiredScreens.has(this.#stdout)) return;
    const changes = changesBetween(this.#shown, this.#frame);
    this.#shown = this.#frame;
    if (changes !== '') this.#stdout.write(beginFrame + changes + endFrame);
  }
}

/** Returns the terminal output that redraws the lines that changed. If `before` is null, clears the screen first. */
export function changesBetween(before: readonly string[] | null, after: readonly string[]): string {
  let changes = before ? '' : clearSequence;
  const rows = Math.max(before?.length ?? 0, after.length);
  for (let row = 0; row < rows; row += 1) {
    const line = after[row] ?? '';
    if (line !== (before?.[row] ?? '')) changes += `\x1b[${row + 1};1H\x1b[2K${line}`;
  }
  return changes;
}
