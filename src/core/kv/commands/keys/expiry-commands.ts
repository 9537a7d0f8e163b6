/**
 * The commands that set, remove and return key expiry times. Deadlines are stored in log time, the clock that only log
 * entries advance (store.ts). Unix timestamps are converted using the leader's wall clock, which the entry records
 * (lifetime.ts). The expiry options of SET are in set-command.ts.
 */

import { type ByteString, integerReply, type Reply } from '../../../base/index.js';
import { checkBy } from '../../arguments/arguments.js';
import { type CommandSpec, oneKey } from '../../command-spec/command.js';
import { forkedKey } from '../../costs/size-estimates.js';
import { refuseCommand } from '../../replies/refusal.js';
import type { Store } from '../../store/store.js';
import { dateAheadOf, epochMsOf, lifetimeOf } from './lifetime.js';

/** These writes are allowed while memory is full, because expiring a key frees memory. */
const write = { kind: 'write', group: 'generic', growsMemory: false, keys: oneKey } as const;
const read = { kind: 'read', group: 'generic', growsMemory: false, keys: oneKey } as const;

const missingKey = -2;
const noDeadline = -1;

interface ExpireCommand extends Pick<CommandSpec, 'name' | 'since' | 'summary'> {
  readonly unitMs: number;
  /** True when the argument is a Unix timestamp instead of a TTL. */
  readonly isDate: boolean;
}

function expireCommand({ unitMs, isDate, ...facts }: ExpireCommand): CommandSpec {
  const { name } = facts;
  const timeOf = isDate ? epochMsOf : lifetimeOf;
  return {
    ...write,
    ...facts,
    arity: -3,
    categories: ['fast'],
    event: 'expire',
    cost: { elements: null, sizes: [forkedKey], inScripts: ['quick', 'tree'] },
    needsDate: () => isDate,
    check: checkBy((args) => {
      checkConditions(args);
      timeOf(args[1], unitMs, name);
    }),
    run: (store, args) => {
      const [key = '', digits] = args;
      const timeMs = timeOf(digits, unitMs, name);
      const deadlineMs = timeMs + (isDate ? -dateAheadOf(store) : store.logTimeMs);
      return isAllowed(store, args, deadlineMs)
        ? runExpire(store, key, deadlineMs)
        : integerReply(0);
    },
  };
}

function conditionsOf([, , ...words]: readonly ByteString[]): readonly string[] {
  return words.map((word) => word.toLowerCase());
}

/** Validates the NX, XX, GT and LT options of EXPIRE, and refuses unknown or conflicting ones. */
function checkConditions(args: readonly ByteString[]): void {
  const words = conditionsOf(args);
  const unknownAt = words.findIndex((word) => !['nx', 'xx', 'gt', 'lt'].includes(word));
  if (unknownAt !== -1) refuseCommand(`ERR Unsupported option ${args[unknownAt + 2]}`);
  const [nx, xx, gt, lt] = ['nx', 'xx', 'gt', 'lt'].map((word) => words.includes(word));
  if (nx && (xx || gt || lt))
    refuseCommand('ERR NX and XX, GT or LT options at the same time are not compatible');
  if (gt && lt) refuseCommand('ERR GT and LT options at the same time are not compatible');
}

/** Checks the NX, XX, GT and LT conditions. For GT and LT, a key without expiry has an infinite TTL. */
function isAllowed(store: Store, args: readonly ByteString[], deadlineMs: number): boolean {
  const present = store.deadlineMs(args[0] ?? '');
  return conditionsOf(args).every((word) => {
    if (word === 'nx') return present === null;
    if (word === 'xx') return present !== null;
    const isLater = deadlineMs > (present ?? Number.POSITIVE_INFINITY);
    return word === 'gt' ? isLater : deadlineMs < (present ?? Number.POSITIVE_INFINITY);
  });
}

/** Sets a key's expiry time. As in Redis, a time that has already passed deletes the key. */
function runExpire(store: Store, key: ByteString, deadlineMs: number): Reply {
  const wasThere =
    deadlineMs > store.logTimeMs ? store.setDeadline(key, deadlineMs) : store.delete(key);
  return integerReply(wasThere ? 1 : 0);
}

function runPersist(store: Store, key: ByteString): Reply {
  if (store.deadlineMs(key) === null) return integerReply(0);
  store.setDeadline(key, null);
  return integerReply(1);
}

/**
 * Returns a key's TTL, rounded to `unitMs` as in Redis. Only a log entry may expire a key, so that it disappears at the
 * same index on all nodes. Until then, a key that is past its deadline has a TTL of 0.
 */
function timeToLive(store: Store, key: ByteString, unitMs: number, nowMs: number): Reply {
  if (!store.has(key)) return integerReply(missingKey);
  const deadlineMs = store.deadlineMs(key);
  if (deadlineMs === null) return integerReply(noDeadline);
  return integerReply(Math.round(Math.max(0, deadlineMs - nowMs) / unitMs));
}

/** Returns the Unix time at which a key expires, rounded to the unit as in Redis. */
function expiryDate(store: Store, key: ByteString, unitMs: number): Reply {
  if (!store.has(key)) return integerReply(missingKey);
  const deadlineMs = store.deadlineMs(key);
  if (deadlineMs === null) return integerReply(noDeadline);
  return integerReply(Math.round((deadlineMs + dateAheadOf(store)) / unitMs));
}

export const expiryCommands: readonly CommandSpec[] = [
  expireCommand({
    name: 'expire',
    unitMs: 1000,
    isDate: false,
    since: '1.0.0',
    summary: 'Sets the expiration time of a key in seconds.',
  }),
  expireCommand({
    name: 'pexpire',
    unitMs: 1,
    isDate: false,
    since: '2.6.0',
    summary: 'Sets the expiration time of a key in milliseconds.',
  }),
  expireCommand({
    name: 'expireat',
    unitMs: 1000,
    isDate: true,
    since: '1.2.0',
    summary: 'Sets the expiration time of a key to a Unix timestamp.',
  }),
  expireCommand({
    name: 'pexpireat',
    unitMs: 1,
    isDate: true,
    since: '2.6.0',
    summary: 'Sets the expiration time of a key to a Unix milliseconds timestamp.',
  }),
  {
    ...read,
    name: 'expiretime',
    since: '7.0.0',
    arity: 2,
    summary: 'Returns the expiration time of a key as a Unix timestamp.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick', 'tree'] },
    run: (store, [key = '']) => expiryDate(store, key, 1000),
  },
  {
    ...read,
    name: 'pexpiretime',
    since: '7.0.0',
    arity: 2,
    summary: 'Returns the expiration time of a key as a Unix milliseconds timestamp.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick', 'tree'] },
    run: (store, [key = '']) => expiryDate(store, key, 1),
  },
  {
    ...write,
    name: 'persist',
    since: '2.2.0',
    arity: 2,
    summary: 'Removes the expiration time of a key.',
    categories: ['fast'],
    cost: { elements: null, sizes: [forkedKey], inScripts: ['quick', 'tree'] },
    run: (store, [key = '']) => runPersist(store, key),
  },
  {
    ...read,
    name: 'ttl',
    since: '1.0.0',
    arity: 2,
    summary: 'Returns the remaining lifetime of a key in seconds, or -1 if it does not expire.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick'] },
    run: (store, [key = ''], nowMs) => timeToLive(store, key, 1000, nowMs),
  },
  {
    ...read,
    name: 'pttl',
    since: '2.6.0',
    arity: 2,
    summary:
      'Returns the remaining lifetime of a key in milliseconds, or -1 if it does not expire.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick'] },
    run: (store, [key = ''], nowMs) => timeToLive(store, key, 1, nowMs),
  },
];
