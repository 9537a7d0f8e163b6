/**
 * Takes over and restores the terminal, and writes frames to it with as little output as possible.
 */

import { Writable } from 'node:stream';
import { type Instance, render } from 'ink';
import type { ReactNode } from 'react';
import type { TuiOptions } from '../tui-options.js';
import { holdErrors } from './held-errors.js';
import { terminalSizeOf } from './terminal-size.js';

/**
 * Switches to the alternate screen, disables line wrapping, hides the cursor and has pasted text
 * marked.
 */
const acquireSequence = '\x1b[?1049h\x1b[?7l\x1b[?25l\x1b[?2004h';
const restoreSequence = '\x1b[0m\x1b[?1006l\x1b[?1000l\x1b[?2004l\x1b[?25h\x1b[?7h\x1b[?1049l';
/** The terminal reports clicks and the wheel, with the column and row in decimal numbers. */
const mouseSequence = '\x1b[?1000h\x1b[?1006h';
const clearSequence = '\x1b[2J';

/** Terminals that support these sequences show what is between them at once, without tearing. */
const beginFrame = '\x1b[?2026h';
const endFrame = '\x1b[?2026l';

/** The terminals that the UI has taken over, with the stream of their keys. */
const acquiredScreens = new Map<NodeJS.WriteStream, NodeJS.ReadStream>();

/** Writes what stderr got while a screen was taken. Null while none is. */
let releaseErrors: (() => void) | null = null;

/** Takes over the terminal, also one that was taken over before. `restoreScreen` undoes it. */
export function acquireScreen({
  stdin,
  stdout,
  hasMouse,
}: Pick<TuiOptions, 'stdin' | 'stdout' | 'hasMouse'>): void {
  acquiredScreens.set(stdout, stdin);
  releaseErrors ??= holdErrors(process.stderr);
  // Another program may have changed the mode, and setting it to the same value does nothing.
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

/** Has ink draw `app` on a terminal. `debug` makes it write every frame in full. */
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
 * The stream that ink writes full frames to. Only lines that differ reach the terminal, each at its
 * absolute position. Nothing is written once the screen is restored.
 *
 * ink's own `incrementalRendering` does not replace it: it draws nothing where `CI` is set, and it
 * places lines relative to the cursor, which leaves stale rows in ink 6.8.
 */
export class FrameStream extends Writable {
  readonly #stdout: NodeJS.WriteStream;
  #frame: readonly string[] = [];
  /** The lines on the terminal. Null when it must be cleared. */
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

/** Returns the output that turns one frame into another. `before` is null to clear the terminal. */
export function changesBetween(before: readonly string[] | null, after: readonly string[]): string {
  let changes = before ? '' : clearSequence;
  const rows = Math.max(before?.length ?? 0, after.length);
  for (let row = 0; row < rows; row += 1) {
    const line = after[row] ?? '';
    if (line !== (before?.[row] ?? '')) changes += `\x1b[${row + 1};1H\x1b[2K${line}`;
  }
  return changes;
}
