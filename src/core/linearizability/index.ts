/** The public interface of linearizability: histories of operations, and their judge. */

export { type HistoryVerdict, judge } from './judge.js';
export type { Expiry, Operation, OperationKind } from './operation.js';
