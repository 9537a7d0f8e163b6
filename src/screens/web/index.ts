/** The public interface of the web UI: the servers that show a cluster in browsers, and the HTML that they serve. */
export { DocumentServer, type DocumentServerOptions } from './document-server.ts';
export { baseUrlName, manualUrlName } from './lessons-id.ts';
export { liveReport, recordingBytesMax } from './live-report.ts';
export type { PageBackend } from './page-connection.ts';
export { dataTagOf, documentOf, type PageDocument, pageDocument, pageParts } from './page-html.ts';
export { rehearse } from './rehearsal.ts';
export { WebServer } from './web-server.ts';
