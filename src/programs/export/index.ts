/** Moves data between Redis servers, files and a cluster as plain commands. It speaks only RESP. */

export { type CopyResult, DataCopy } from './data-copy.ts';
export { ExportReader } from './export-reader.ts';
export { ExportWriter } from './export-writer.ts';
export { describeDataFile } from './file-kinds.ts';
export { type RedisUrl, readUrlOrFile } from './place.ts';
export { RedisServer, type ServerAccess } from './redis-server.ts';
export { ServerSource } from './server-source.ts';
export { ServerTarget } from './server-target.ts';
export type { CopySource, CopyTarget } from './steps.ts';
