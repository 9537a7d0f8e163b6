/**
 * What the commands that may wait have in common, such as BLPOP. The state machine never waits: it replies
 * with null, and says what would change that. The server asks again then, in the order of the clients.
 */

import {
  type ByteString,
  nullArrayReply,
  type nullReply,
  type Reply,
  type Wait,
} from '../../base/index.js';
import { parseDouble } from '../numbers/doubles.js';
import { refuseCommand } from '../replies/refusal.js';
import type { Command } from '../spec/command.js';
import type { Store } from '../store/store.js';
import type { CollectionType } from '../values/collection.js';

/** Reads a timeout in seconds, and returns it in whole ms; 0 means for ever. */
export function timeoutOf(text = ''): number {
  const seconds = parseDouble(text);
  if (seconds === null || !Number.isFinite(seconds))
    return refuseCommand('ERR timeout is not a float or out of range');
  return seconds < 0 ? refuseCommand('ERR timeout is negative') : Math.ceil(seconds * 1000);
}

/** Returns whether a command may wait. */
export function mayWait({ spec, args }: Command): boolean {
  return (spec.timeout?.(args) ?? null) !== null;
}

/** Returns the arguments with which a command waits only for what is left of its time after `waitedMs`. */
export function argsAfterWait({ spec, args }: Command, waitedMs: number): readonly ByteString[] {
  const place = spec.timeout?.(args);
  if (!place) return args;
  const timeoutMs = Math.ceil(Number(args[place.at]) * place.unitMs);
  // What is malformed stays so.
  if (!(timeoutMs > 0)) return args;
  const leftMs = Math.max(1, Math.ceil(timeoutMs - waitedMs));
  return args.with(place.at, String(leftMs / place.unitMs));
}

/** Returns a null reply, which changes once one of the keys holds something new of this type. */
export function waitReply(
  store: Store,
  type: CollectionType,
  wait: Omit<Wait, 'type' | 'changeCount'>,
  empty: typeof nullReply | typeof nullArrayReply = nullArrayReply,
): Reply {
  const { changeCount } = store.ownership;
  return { ...empty, wait: { ...wait, type, changeCount } };
}
