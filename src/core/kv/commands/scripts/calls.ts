/** What calls of scripts (EVAL) and of functions (FCALL) have in common. */

import { errorReply } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { basesOf, keysAfterCount } from '../../command-spec/command.ts';
import type { RunScope } from './redis-engine.ts';

const { read, write } = basesOf('scripting');
const call = { arity: -3, keys: keysAfterCount(2), runsScript: () => true };

export const readingCall = { ...read, ...call, cost: { elements: null } };
export const writingCall = {
  ...write,
  ...call,
  needsDate: () => true,
  access: 'RW access update',
  cost: { elements: null, multiplies: true },
} as const;

export const mayWriteReply = errorReply(
  'ERR Can not execute a script with write flag using *_ro command.',
);

export interface Call {
  readonly keys: Args;
  readonly args: Args;
  readonly seed: number;
}

/** Splits the words of a call into its keys and its arguments, and chooses the seed of its random numbers. */
export function beginCall(words: Args, keyCount: number, scope: RunScope): Call {
  const { store, nowMs, isReadOnly } = scope;
  // `runCount` is replicated state, so a read-only call must not increment it.
  if (!isReadOnly) store.scripts.runCount += 1;
  const seed = isReadOnly ? nowMs : store.scripts.runCount;
  return { keys: words.slice(0, keyCount), args: words.slice(keyCount), seed };
}
