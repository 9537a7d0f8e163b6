/** The commands that get and set whole strings. See also part-commands.ts (substrings) and counter-commands.ts. */

import {
  arrayReply,
  type ByteString,
  integerReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy } from '../../arguments/arguments.ts';
import { allKeys, basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { joinedChunks, joinedText } from '../../costs/size-estimates.ts';
import { wrongArity } from '../../replies/command-errors.ts';
import { refuseSyntax } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import {
  deadlineAfter,
  type ExpiryOption,
  haveDate,
  isExpiryOption,
  timeAfter,
} from '../keys/lifetime.ts';
import { stringAt, stringReply } from './byte-ranges.ts';
import { setCommand, setString } from './set-command.ts';

const { read, write, removal } = basesOf('string');

function runGetSet(store: Store, [key = '', value = '']: Args): Reply {
  const before = stringAt(store, key);
  store.set(key, value);
  return stringReply(before);
}

function runGetDel(store: Store, [key = '']: Args): Reply {
  const value = stringAt(store, key);
  store.delete(key);
  return stringReply(value);
}

/** What GETEX does to a key's TTL: removes it, keeps it, or sets it with an option such as `EX 10`. */
type GetEx = 'persist' | 'keep' | { readonly digits: ByteString; readonly option: ExpiryOption };

function readGetEx([, option, digits, ...rest]: Args): GetEx {
  if (option === undefined) return 'keep';
  const word = option.toLowerCase();
  if (word === 'persist' && digits === undefined) return 'persist';
  const isComplete = digits !== undefined && rest.length === 0;
  return isComplete && isExpiryOption(word) ? { digits, option: word } : refuseSyntax();
}

function runGetEx(store: Store, args: Args): Reply {
  const [key = ''] = args;
  const change = readGetEx(args);
  const value = stringAt(store, key);
  if (value === undefined || change === 'keep') return stringReply(value);
  const deadlineMs =
    change === 'persist' ? null : deadlineAfter(change.option, change.digits, 'getex', store);
  if (deadlineMs !== null && deadlineMs <= store.logTimeMs) store.delete(key);
  else store.setDeadline(key, deadlineMs);
  return stringReply(value);
}

function runMset(store: Store, args: Args): Reply {
  for (let at = 0; at + 1 < args.length; at += 2) {
    setString(store, args[at] as ByteString, args[at + 1] as ByteString, null);
  }
  return okReply;
}

function setExCommand(name: string, option: 'ex' | 'px', since: string, unit: string): CommandSpec {
  const lifetimeIn = ([, digits = '']: Args) => timeAfter(option, digits, name);
  return {
    ...write,
    name,
    arity: 4,
    since,
    summary: `Stores a string under a key, with a TTL in ${unit}.`,
    access: 'OW update',
    event: null,
    cost: { elements: null },
    check: checkBy(lifetimeIn),
    run: (store, args) => {
      setString(store, args[0] ?? '', args[2] ?? '', store.logTimeMs + lifetimeIn(args));
      return okReply;
    },
  };
}

function runMsetNx(store: Store, args: Args): Reply {
  const keys = args.filter((_, at) => at % 2 === 0);
  if (keys.some((key) => store.has(key))) return integerReply(0);
  runMset(store, args);
  return integerReply(1);
}

export const stringCommands: readonly CommandSpec[] = [
  setCommand,
  {
    ...write,
    name: 'mset',
    since: '1.0.1',
    arity: -3,
    keys: { first: 1, last: -1, step: 2 },
    summary: 'Stores several strings, each under its key, in one atomic write.',
    access: 'OW update',
    event: null,
    cost: { elements: null, inScripts: ['searching'] },
    check: (args) => (args.length % 2 === 0 ? null : wrongArity('mset')),
    run: runMset,
  },
  {
    ...read,
    name: 'get',
    since: '1.0.0',
    arity: 2,
    summary: 'Reads the string under a key, or null if the key is missing.',
    categories: ['fast'],
    cost: { elements: null, sizes: [joinedText], inScripts: ['quick', 'lookUp'] },
    run: (store, args) => stringReply(stringAt(store, args[0] ?? '')),
  },
  {
    ...read,
    name: 'mget',
    since: '1.0.0',
    arity: -2,
    keys: allKeys,
    summary: 'Reads several keys, with null for each that is missing or holds no string.',
    categories: ['fast'],
    cost: { elements: null, sizes: [joinedChunks], inScripts: ['quick'] },
    run: (store, keys) => arrayReply(keys.map((key) => stringReply(store.value(key)))),
  },
  {
    ...write,
    name: 'getset',
    since: '1.0.0',
    arity: 3,
    summary: 'Stores a string under a key, and returns the string that it replaces.',
    categories: ['fast'],
    access: 'RW access update',
    event: 'set',
    cost: { elements: null, sizes: [joinedText] },
    run: runGetSet,
  },
  {
    ...removal,
    name: 'getdel',
    since: '6.2.0',
    arity: 2,
    summary: 'Reads a string, and removes its key.',
    categories: ['fast'],
    access: 'RW access delete',
    event: 'del',
    cost: { elements: null, sizes: [joinedText], inScripts: ['quick'] },
    run: runGetDel,
  },
  {
    ...removal,
    name: 'getex',
    since: '6.2.0',
    arity: -2,
    summary: 'Reads a string, and can set or cancel its expiry in the same step.',
    categories: ['fast'],
    access: 'RW access update',
    event: 'expire',
    cost: { elements: null, sizes: [joinedText] },
    check: checkBy(readGetEx),
    needsDate: (args) => haveDate(args, 1),
    run: runGetEx,
  },
  {
    ...write,
    name: 'setnx',
    since: '1.0.0',
    arity: 3,
    summary: 'Stores a string under a key, unless the key exists.',
    categories: ['fast'],
    access: 'OW insert',
    event: 'set',
    cost: { elements: null },
    run: (store, [key = '', value = '']) => {
      if (store.has(key)) return integerReply(0);
      store.set(key, value);
      return integerReply(1);
    },
  },
  setExCommand('setex', 'ex', '2.0.0', 'seconds'),
  setExCommand('psetex', 'px', '2.6.0', 'milliseconds'),
  {
    ...write,
    name: 'msetnx',
    since: '1.0.1',
    arity: -3,
    keys: { first: 1, last: -1, step: 2 },
    summary: 'Like MSET, but stores nothing if any of the keys exists.',
    access: 'OW insert',
    event: null,
    cost: { elements: null, inScripts: ['searching'] },
    check: (args) => (args.length % 2 === 0 ? null : wrongArity('msetnx')),
    run: runMsetNx,
  },
];
