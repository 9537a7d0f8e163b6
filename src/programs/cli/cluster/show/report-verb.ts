/** The `report` subcommand: writes a recorded run as an HTML report, with the recording embedded unless too large. */

import type { Command } from 'commander';
import { reportPage, summarize } from '../../../../screens/report/index.ts';
import type { PageDocument } from '../../../../screens/web/index.ts';
import { type GlobalOptions, globalOptionsOf } from '../verbs/verb.ts';
import { openRecording } from './open-recording.ts';
import { type PageFlags, writePage } from './write-page.ts';

export function defineReport(verb: Command): void {
  verb
    .argument('<file>', 'a recording')
    .requiredOption('--out <page>', 'the file to write; - is standard output')
    .option('--force', 'replace the file if it exists')
    .action((file: string, flags: PageFlags) => report(file, flags, globalOptionsOf(verb)));
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE; the errors of `openRecording` */
async function report(file: string, flags: PageFlags, globals: GlobalOptions): Promise<void> {
  const { html } = await reportOf(file);
  await writePage(html, flags, globals);
}

/** @throws {LetoError} if `file` is unreadable, damaged, or not a recording that this version can read */
export async function reportOf(file: string): Promise<PageDocument> {
  const recording = openRecording(file);
  try {
    // Loaded on demand: most subcommands do not need the web UI.
    const { liveReport, recordingBytesMax } = await import('../../../../screens/web/index.ts');
    const summary = summarize(recording);
    const text = recording.text(recordingBytesMax);
    return liveReport(reportPage(summary), text && summary.paths.hideInJson(text));
  } finally {
    recording.close();
  }
}
