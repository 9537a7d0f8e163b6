/** The public interface of linearizability: operation histories and the checker. */

export { type HistoryVerdict, judge } from './judge.ts';
export type { Expiry, Operation, OperationKind } from './operation.ts';
