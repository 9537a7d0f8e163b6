/** The public interface of recorded runs: writing and replaying them. */

export { type Missed, recordingLimits } from './format.js';
export {
  isCompleteLine,
  type LineSource,
  linesOfText,
  recordingInMemoryBytesMax,
  type TextLine,
} from './line-source.js';
export { changeWithFacts, viewWithFacts } from './old-sentences.js';
export { Player } from './player.js';
export { Recorder, type RecordingSink, type RecordingSource } from './recorder.js';
export { Recording, type TimedEvent } from './recording.js';
export { withoutClients } from './without-clients.js';
