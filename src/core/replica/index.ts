/** The public interface of replica, which composes Raft and the state machine. */

export { outOfMemoryText } from '../kv/index.ts';
export type { AdminAnswer, AdminRequest } from './admin-request.ts';
export { type ClockMark, logTimeAfter } from './clock-mark.ts';
export type { Effects, UncertainWrites } from './effects.ts';
export { failureText } from './failure-text.ts';
export type { Input } from './input.ts';
export { machineOn } from './machine-on.ts';
export { Replica } from './replica.ts';
export { defaultReplicaOptions, type ReplicaOptions } from './replica-options.ts';
export type { Answer, Outcome, Request, RequestClient } from './request.ts';
export { defaultRequestPolicy, type RequestPolicy } from './request-policy.ts';
export type { Poll } from './voter-poll.ts';
