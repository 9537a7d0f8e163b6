/** The `report` subcommand: writes a recorded run as an HTML report, which report-of.ts builds. */

import type { Command } from 'commander';
import { type GlobalOptions, globalOptionsOf } from '../verbs/verb.js';
import { reportOf } from './report-of.js';
import { type PageFlags, writePage } from './write-page.js';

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
