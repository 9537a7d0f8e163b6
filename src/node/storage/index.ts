/**
 * A node's durable storage. Disk I/O runs in its own thread (`disk-worker.js`). The nodes, and the thread that manages
 * them, talk to it with the messages in thread/disk-messages.ts.
 */

export type { BackupHeader } from './backup/backup-format.js';
export { BackupReader } from './backup/backup-reader.js';
export { BackupWriter } from './backup/backup-writer.js';
export { restoreFolder } from './backup/restore-folder.js';
export { type DataOptions, deleteUnusedData, holdsNodeData, readOwner } from './data-folder.js';
export { readIdentity } from './identity.js';
export { loadLevelDb } from './leveldb/database.js';
export { whileUnused } from './leveldb/database-lock.js';
export { formatVersion } from './leveldb/format-version.js';
export { DiskClient } from './thread/disk-client.js';
export type { DiskCommand, DiskReport } from './thread/disk-messages.js';
export { verifyFolder } from './verify/verify-folder.js';
export { type StateVisitor, visitState } from './verify/visit-state.js';
