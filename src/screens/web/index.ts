/** The public interface of the web UI: the servers that show a cluster in browsers, and the HTML that they serve. */
export { DocumentServer, type DocumentServerOptions } from './document-server.js';
export { baseUrlName, manualUrlName } from './lessons-id.js';
export { liveReport, recordingBytesMax } from './live-report.js';
export type { PageBackend } from './page-connection.js';
export { dataTagOf, documentOf, type PageDocument, pageDocument, pageParts } from './page-html.js';
export { WebServer } from './web-server.js';
