/** The lab's own web pages: the challenges, the exercise and the player of saved failures. Their browser code is in browser/. */

export {
  challengesDocument,
  challengesFile,
  exerciseDocument,
  exerciseFile,
  failureDocument,
  isChallengesDocument,
  traceOfFailureDocument,
} from './documents.ts';
export { labTraceSchema } from './trace-schema.ts';
