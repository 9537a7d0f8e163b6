/** The public interface of recorded runs: writing them, replaying them and reporting on them. */
export {
  isCompleteLine,
  type LineSource,
  linesOfText,
  recordingInMemoryBytesMax,
  type TextLine,
} from './line-source.js';
export { Player } from './player.js';
export { Recorder, type RecordingSink } from './recorder.js';
export { Recording } from './recording.js';
export { recordingLimits } from './recording-limits.js';
export { reportPage } from './report-page.js';
export { summarize } from './summary.js';
export { withoutClients } from './without-clients.js';
