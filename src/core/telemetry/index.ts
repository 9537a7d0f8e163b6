/**
 * Derives a node's telemetry from its Raft state and store: status reports, events, message summaries and the history
 * of recent entries. node/runtime/telemetry publishes it for a real node, and engines/world for a simulated one.
 */

export { ClientNews } from './client-news.ts';
export { findKeys } from './find-keys.ts';
export { LedgerWriter } from './ledger-writer.ts';
export { describeEntry, entriesBetween } from './log-lines.ts';
export { toMessageNote } from './message-note.ts';
export { NodeNews } from './node-news.ts';
export { toNodeReport } from './node-report.ts';
export { readLog } from './read-log.ts';
export { RowWriter } from './row-writer.ts';
export { SentMessages } from './sent-messages.ts';
export { SyncTimes } from './sync-times.ts';
