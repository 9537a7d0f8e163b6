/** Builds the HTML report of a recorded run. The recording is embedded for playback unless it is too large. */

import { reportPage, summarize } from '../../../../screens/report/index.js';
import type { PageDocument } from '../../../../screens/web/index.js';
import { openRecording } from './open-recording.js';

/** @throws {LetoError} if `file` is unreadable, damaged, or not a recording that this version can read */
export async function reportOf(file: string): Promise<PageDocument> {
  const recording = openRecording(file);
  try {
    // Loaded on demand: most subcommands do not need the web UI.
    const { liveReport, recordingBytesMax } = await import('../../../../screens/web/index.js');
    return liveReport(reportPage(summarize(recording)), recording.text(recordingBytesMax));
  } finally {
    recording.close();
  }
}
