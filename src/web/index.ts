/** The public interface of the web page: the servers that show a cluster in browsers, and the documents. */
export { DocumentServer } from './document-server.js';
export {
  challengesDocument,
  challengesFile,
  failureDocument,
  isChallengesDocument,
  traceOfFailureDocument,
} from './lab-documents.js';
export { labTraceSchema } from './lab-trace-schema.js';
export { liveReport, recordingBytesMax } from './live-report.js';
export { type PageDocument, pageDocument } from './page-html.js';
export { WebServer } from './web-server.js';
export type { WebSource } from './web-source.js';
