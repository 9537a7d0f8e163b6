/**
 * A node's durable storage. Disk I/O runs in its own thread (`disk-worker.js`). The nodes, and the thread that manages
 * them, talk to it with the messages in thread/disk-messages.ts.
 */

export type { BackupHeader } from './backup/backup-format.ts';
export { BackupReader } from './backup/backup-reader.ts';
export { BackupWriter } from './backup/backup-writer.ts';
export { restoreFolder } from './backup/restore-folder.ts';
export { type DataOptions, deleteUnusedData, holdsNodeData, readOwner } from './data-folder.ts';
export { replaceFile } from './files/durable-file.ts';
export { readIdentity } from './identity.ts';
export { databaseName, loadLevelDb } from './leveldb/database.ts';
export { whileUnused } from './leveldb/database-lock.ts';
export { formatVersion } from './leveldb/format-version.ts';
export type { StoredClockMark } from './log/clock-mark-file.ts';
export { readLogin, recordLogin } from './login-record.ts';
export { DiskClient } from './thread/disk-client.ts';
export type { DiskCommand, DiskReport } from './thread/disk-messages.ts';
export { verifyFolder } from './verify/verify-folder.ts';
export { type StateVisitor, visitState } from './verify/visit-state.ts';
