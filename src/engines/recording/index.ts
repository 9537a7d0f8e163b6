/** The public interface of recorded runs: writing and replaying them. */

export { type Missed, recordingLimits } from './format.ts';
export {
  isCompleteLine,
  linesOfText,
  recordingInMemoryBytesMax,
  type TextLine,
} from './line-source.ts';
export { Player } from './player.ts';
export { Recorder, type RecordingSink, type RecordingSource } from './recorder.ts';
export { Recording, type TimedEvent } from './recording.ts';
export { withoutClients } from './without-clients.ts';
