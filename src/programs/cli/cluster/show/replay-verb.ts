/** The `replay` subcommand, which plays back a recorded run. The player is in src/engines/recording. */

import type { Command } from 'commander';
import { badOption, type LetoError } from '../../../../core/base/index.ts';
import { toStatus } from '../../../../core/control/index.ts';
import { Player, type Recording } from '../../../../engines/recording/index.ts';
import { printJson } from '../../shell/output.ts';
import { readPort, readTime } from '../option-values.ts';
import { type GlobalOptions, globalOptionsOf } from '../verbs/verb.ts';
import { openOption } from './open-page.ts';
import { openRecording } from './open-recording.ts';
import { reportOf } from './report-verb.ts';
import {
  addScreenOptions,
  hasTerminal,
  loadTui,
  type ScreenFlags,
  showTui,
} from './screen-options.ts';
import { serveDocument } from './serve-document.ts';

interface ReplayFlags extends ScreenFlags {
  readonly at?: number;
  /** The port of the web UI, or true for any free port. */
  readonly web?: number | true;
  readonly open?: boolean;
}

export function defineReplay(verb: Command): void {
  addScreenOptions(verb)
    .argument('<file>', 'a recording')
    .option(
      '--at <time>',
      'where to start, as in 34s, 1m30s, 1:30 or 500 (ms); with --json: print what ' +
        '`status --json` showed at that time',
      readTime,
    )
    .option(
      '--web [port]',
      'play it in the browser instead, on this port or any free one',
      readPort,
    )
    .addOption(openOption())
    .action((file: string, flags: ReplayFlags) => replay(file, flags, globalOptionsOf(verb)));
}

/** @throws {LetoError} LETO_BAD_OPTION without a terminal; the errors of `openRecording` */
async function replay(file: string, flags: ReplayFlags, globals: GlobalOptions): Promise<void> {
  const { at, web, open = false } = flags;
  if (web !== undefined || open) {
    const port = typeof web === 'number' ? web : 0;
    const fragment = at === undefined ? '#play' : `#play=${at}`;
    const served = { document: await reportOf(file), fragment, port };
    await serveDocument(served, { ...globals, open });
    return;
  }
  if (!globals.json && !hasTerminal()) throw noTerminalError();
  const recording = openRecording(file);
  try {
    if (at !== undefined && at > recording.durationMs) throw beyondEndError(recording);
    if (!globals.json) await play(new Player(recording, at ?? 0), flags, globals);
    else if (at === undefined) printEvents(recording);
    else printStatus(recording, at);
  } finally {
    recording.close();
  }
}

/** Prints a recording's events in the format of `leto-cluster events --json`. */
function printEvents(recording: Recording): void {
  for (const { events } of recording.moments()) for (const { event } of events) printJson(event);
}

function printStatus(recording: Recording, t: number): void {
  printJson(toStatus(recording.viewAt(t), recording.clockMsAt(t)));
}

function beyondEndError({ path, durationMs }: Recording): LetoError {
  const message = `--at is beyond the end of ${path}, which is ${durationMs / 1000} s long; give an earlier time`;
  return badOption(message);
}

function noTerminalError(): LetoError {
  return badOption(
    'replay needs a terminal; without one use --json, or `leto-cluster report <file> --out f.html`',
  );
}

async function play(player: Player, flags: ScreenFlags, globals: GlobalOptions): Promise<void> {
  // Load the terminal UI first, or the start of the recording would play unseen.
  await loadTui();
  player.start();
  await showTui(flags, globals, {
    cluster: player,
    playback: player,
    sendCommand: () => player.dispatch(),
    quitMode: 'detach',
  }).finally(() => player.stop());
}
