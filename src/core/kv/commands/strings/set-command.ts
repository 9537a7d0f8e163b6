/** SET with its options. */

import { type ByteString, nullReply, okReply, type Reply } from '../../../base/index.js';
import { type Args, checkBy, readOptions } from '../../arguments/arguments.js';
import { basesOf, type CommandSpec } from '../../command-spec/command.js';
import { refuseSyntax } from '../../replies/refusal.js';
import { bulkOrNull } from '../../replies/reply-forms.js';
import type { Store } from '../../store/store.js';
import { deadlineAfter, type ExpiryOption, haveDate, timeAfter } from '../keys/lifetime.js';

interface SetOptions {
  condition: 'nx' | 'xx' | null;
  returnsOld: boolean;
  /** The option that sets or keeps the TTL. If null, SET clears the TTL. */
  expiry: ExpiryOption | 'keepttl' | null;
  expiryDigits: ByteString;
}

/** Sets one of several mutually exclusive options. A conflict with an earlier option is a syntax error. */
function choose<K extends 'condition' | 'expiry'>(
  options: SetOptions,
  kind: K,
  word: NonNullable<SetOptions[K]>,
): void {
  if ((options[kind] ?? word) !== word) refuseSyntax();
  options[kind] = word;
}

function readSet([, , ...words]: Args): SetOptions {
  const options: SetOptions = {
    condition: null,
    returnsOld: false,
    expiry: null,
    expiryDigits: '',
  };
  const expiryReader = (word: ExpiryOption) => (next: () => ByteString) => {
    choose(options, 'expiry', word);
    options.expiryDigits = next();
  };
  readOptions(words, {
    get: () => {
      options.returnsOld = true;
    },
    nx: () => choose(options, 'condition', 'nx'),
    xx: () => choose(options, 'condition', 'xx'),
    keepttl: () => choose(options, 'expiry', 'keepttl'),
    ex: expiryReader('ex'),
    px: expiryReader('px'),
    exat: expiryReader('exat'),
    pxat: expiryReader('pxat'),
  });
  return options;
}

function check(args: Args): void {
  if (args.length === 2) return;
  const { expiry, expiryDigits } = readSet(args);
  if (expiry !== null && expiry !== 'keepttl') timeAfter(expiry, expiryDigits, 'set');
}

/** Returns the expiry time that SET gives the key, in ms on the replicated clock, or null for no expiry. */
function deadlineIn({ expiry, expiryDigits }: SetOptions, store: Store, key: ByteString) {
  if (expiry === 'keepttl') return store.deadlineMs(key);
  return expiry && deadlineAfter(expiry, expiryDigits, 'set', store);
}

function runSet(store: Store, args: Args): Reply {
  const key = args[0] ?? '';
  const value = args[1] ?? '';
  if (args.length === 2) {
    store.set(key, value);
    return okReply;
  }
  const options = readSet(args);
  const deadlineMs = deadlineIn(options, store, key);
  const before = options.returnsOld ? store.get(key) : undefined;
  const conditionHolds =
    options.condition === null || (options.condition === 'xx') === store.has(key);
  const hasPassed = deadlineMs !== null && deadlineMs <= store.logTimeMs;
  if (conditionHolds && hasPassed) store.delete(key);
  else if (conditionHolds) store.set(key, value, deadlineMs);
  if (options.returnsOld) return bulkOrNull(before);
  return conditionHolds ? okReply : nullReply;
}

export const setCommand: CommandSpec = {
  ...basesOf('string').write,
  name: 'set',
  arity: -3,
  since: '1.0.0',
  summary: 'Sets the string value of a key, ignoring its type. The key is created if it is new.',
  access: ([, , ...options]) =>
    // Only with GET does SET return what the key held.
    options.some((word) => word.toLowerCase() === 'get') ? 'RW access update' : 'OW update',
  cost: { elements: null, inScripts: ['quick'] },
  check: checkBy(check),
  needsDate: (args) => haveDate(args, 2),
  run: runSet,
};
