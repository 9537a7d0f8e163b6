/** Moves data between Redis servers, files and a cluster as plain commands. It speaks only RESP. */

export { ExportReader } from './export-reader.js';
export { ExportWriter } from './export-writer.js';
export { describeDataFile } from './file-kinds.js';
export { type RedisUrl, readUrlOrFile } from './place.js';
export { RedisServer, type ServerAccess } from './redis-server.js';
export { ServerSource } from './server-source.js';
export { ServerTarget } from './server-target.js';
export type { TransferSource, TransferTarget } from './steps.js';
export { DataTransfer, type TransferResult } from './transfer.js';
