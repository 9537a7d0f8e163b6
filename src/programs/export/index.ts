/** Moves data between Redis servers, files and a cluster as plain commands. It speaks only RESP. */

export { type CopyResult, DataCopy } from './data-copy.js';
export { ExportReader } from './export-reader.js';
export { ExportWriter } from './export-writer.js';
export { describeDataFile } from './file-kinds.js';
export { type RedisUrl, readUrlOrFile } from './place.js';
export { RedisServer, type ServerAccess } from './redis-server.js';
export { ServerSource } from './server-source.js';
export { ServerTarget } from './server-target.js';
export type { CopySource, CopyTarget } from './steps.js';
