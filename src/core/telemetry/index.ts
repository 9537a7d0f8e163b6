/**
 * Derives a node's telemetry from its Raft state and store: status reports, events, message summaries and the history
 * of recent entries. node/runtime/telemetry publishes it for a real node, and engines/world for a simulated one.
 */

export { ClientNews } from './client-news.js';
export { findKeys } from './find-keys.js';
export { LedgerWriter } from './ledger-writer.js';
export { describeEntry, entriesBetween } from './log-lines.js';
export { toMessageNote } from './message-note.js';
export { NodeNews } from './node-news.js';
export { toNodeReport } from './node-report.js';
export { readLog } from './read-log.js';
export { RowWriter } from './row-writer.js';
export { SentMessages } from './sent-messages.js';
export { SyncTimes } from './sync-times.js';
