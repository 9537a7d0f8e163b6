/** The public interface of linearizability: histories of operations, and their judge. */

export { judge, type Verdict } from './judge.js';
export type { Expiry, Operation, OperationKind } from './operation.js';
