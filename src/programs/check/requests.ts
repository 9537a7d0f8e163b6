/** Translates operations to Redis commands, and replies to outcomes. */

import { type ByteString, unreachable } from '../../core/base/index.ts';
import { type Address, notLeaderText } from '../../core/control/index.ts';
import type { Operation, OperationKind } from '../../core/linearizability/index.ts';
import type { RespReply } from '../../node/client/index.ts';
import { toSentValue, toShortValue } from './large-values.ts';

/** An operation before it is sent. */
export interface PlannedOperation extends Pick<Operation, 'key' | 'value' | 'expected' | 'ttlMs'> {
  readonly op: OperationKind;
}

/** The outcome of an operation; `result` is an error text when it failed or is unknown. */
type OperationOutcome = Pick<Operation, 'ok' | 'result'>;

/** Returns the Redis command for an operation. The only compare-and-set supported is "set if absent" (SET NX). */
export function commandOf({ op, key, value, ttlMs }: PlannedOperation): ByteString[] {
  const lifetime = ttlMs === undefined ? [] : ['PX', String(ttlMs)];
  switch (op) {
    case 'set':
      return ['SET', key, toSentValue(value ?? ''), ...lifetime];
    case 'cas':
      return ['SET', key, toSentValue(value ?? ''), 'NX', ...lifetime];
    case 'append':
      return ['APPEND', key, value ?? ''];
    case 'get':
    case 'del':
    case 'incr':
      return [op.toUpperCase(), key];
    default:
      return unreachable(op);
  }
}

/** The only error replies that guarantee that the command was not executed, and never will be. */
const notExecutedErrors = new RegExp(`^(${notLeaderText}|READONLY|MOVED|CLUSTERDOWN|BUSY|OOM)\\b`);
/** These INCR errors mean that the command was executed, with the error as its result. */
const executedErrors = /^ERR (value is not an integer|increment or decrement would overflow)/;

export function outcomeOf(reply: RespReply): OperationOutcome {
  switch (reply.type) {
    case 'simple':
      return { ok: true, result: reply.text };
    case 'integer':
      return { ok: true, result: String(reply.value) };
    case 'bulk':
      return { ok: true, result: toShortValue(reply.bytes) };
    case 'null':
      return { ok: true, result: null };
    case 'error':
      return outcomeOfError(reply.text);
    case 'array':
    case 'map':
      return { ok: null, result: `unexpected reply of type ${reply.type}` };
    default:
      return unreachable(reply);
  }
}

function outcomeOfError(text: string): OperationOutcome {
  if (executedErrors.test(text)) return { ok: true, result: text };
  return { ok: notExecutedErrors.test(text) ? false : null, result: text };
}

/** Returns the leader's address if the refusal names it. */
export function parseLeaderAddress(refusal: string): Address | null {
  const isRedirect = refusal.startsWith(notLeaderText) || refusal.startsWith('MOVED');
  const [, host, port] = (isRedirect && / (\S+):(\d+)$/.exec(refusal)) || [];
  return host === undefined ? null : { host, port: Number(port) };
}
