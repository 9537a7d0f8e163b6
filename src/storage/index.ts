/**
 * The durable state of a node. A disk thread is started by the URL of `disk-worker.js` in this
 * folder; the supervisor and the node communicate with it by the messages in disk-messages.ts.
 */

export type { BackupHeader } from './backup/backup-format.js';
export { BackupReader } from './backup/backup-reader.js';
export { BackupWriter } from './backup/backup-writer.js';
export { type DataOptions, deleteUnusedData, readOwner } from './data-folder.js';
export { whileUnused } from './database-lock.js';
export { DiskClient } from './disk-client.js';
export type { DiskCommand, DiskReport } from './disk-messages.js';
export { formatVersion } from './format-version.js';
export { readIdentity } from './identity.js';
export { restoreFolder } from './restore-folder.js';
export { verifyFolder } from './verify-folder.js';
export { type StateVisitor, visitState } from './visit-state.js';
