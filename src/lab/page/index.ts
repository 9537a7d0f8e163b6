/** The lab's own web page, which has the challenges and plays saved failures. Its browser code is in browser/. */

export {
  challengesDocument,
  challengesFile,
  failureDocument,
  isChallengesDocument,
  traceOfFailureDocument,
} from './documents.js';
export { labTraceSchema } from './trace-schema.js';
