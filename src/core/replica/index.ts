/** The public interface of replica, which composes Raft and the state machine. */

export { outOfMemoryText } from '../kv/index.js';
export type { AdminAnswer, AdminRequest } from './admin-request.js';
export type { Effects, UncertainWrites } from './effects.js';
export { failureText } from './failure-text.js';
export type { Input } from './input.js';
export { machineOn } from './machine-on.js';
export { Replica } from './replica.js';
export { defaultReplicaOptions, type ReplicaOptions } from './replica-options.js';
export type { Answer, Outcome, Request, RequestClient } from './request.js';
export { defaultRequestPolicy, type RequestPolicy } from './request-policy.js';
export type { Poll } from './voter-poll.js';
