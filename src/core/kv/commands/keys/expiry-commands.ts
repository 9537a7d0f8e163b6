/**
 * The commands that set, remove and return key expiry times. Deadlines are stored in log time, the clock that only log
 * entries advance (store.ts). Unix timestamps are converted using the leader's wall clock, which the entry records
 * (lifetime.ts). The expiry options of SET are in set-command.ts.
 */

import { type ByteString, integerReply, type Reply } from '../../../base/index.ts';
import { type Args, checkBy } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { forkedKey } from '../../costs/size-estimates.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { dateAheadOf, epochMsOf, lifetimeOf } from './lifetime.ts';

/** These writes are allowed while memory is full, because expiring a key frees memory. */
const { read, removal } = basesOf('generic');

const missingKey = -2;
const noDeadline = -1;

const seconds = { unitMs: 1000, unitName: 'seconds' };
const milliseconds = { unitMs: 1, unitName: 'milliseconds' };
type Unit = typeof seconds;

function expireCommand(name: string, since: string, unit: Unit, form: 'ttl' | 'date'): CommandSpec {
  const { unitMs, unitName } = unit;
  const isDate = form === 'date';
  const timeOf = isDate ? epochMsOf : lifetimeOf;
  return {
    ...removal,
    name,
    since,
    arity: -3,
    summary: `Schedules the deletion of a key ${isDate ? 'at a Unix time' : 'after a delay'} in ${unitName}.`,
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

function conditionsOf([, , ...words]: Args): readonly string[] {
  return words.map((word) => word.toLowerCase());
}

/** Validates the NX, XX, GT and LT options of EXPIRE, and refuses unknown or conflicting ones. */
function checkConditions(args: Args): void {
  const words = conditionsOf(args);
  const unknownAt = words.findIndex((word) => !['nx', 'xx', 'gt', 'lt'].includes(word));
  if (unknownAt !== -1) refuseCommand(`ERR Unsupported option ${args[unknownAt + 2]}`);
  const [nx, xx, gt, lt] = ['nx', 'xx', 'gt', 'lt'].map((word) => words.includes(word));
  if (nx && (xx || gt || lt))
    refuseCommand('ERR NX and XX, GT or LT options at the same time are not compatible');
  if (gt && lt) refuseCommand('ERR GT and LT options at the same time are not compatible');
}

/** Checks the NX, XX, GT and LT conditions. For GT and LT, a key without expiry has an infinite TTL. */
function isAllowed(store: Store, args: Args, deadlineMs: number): boolean {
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

/** Builds the `run` of a command that shows a key's deadline as `toMs` converts it, rounded to the unit as in Redis. */
function showDeadline(
  unitMs: number,
  toMs: (deadlineMs: number, store: Store, nowMs: number) => number,
): CommandSpec['run'] {
  return (store, [key = ''], nowMs) => {
    if (!store.has(key)) return integerReply(missingKey);
    const deadlineMs = store.deadlineMs(key);
    if (deadlineMs === null) return integerReply(noDeadline);
    return integerReply(Math.round(toMs(deadlineMs, store, nowMs) / unitMs));
  };
}

function ttlCommand(name: string, since: string, { unitMs, unitName }: Unit): CommandSpec {
  return {
    ...read,
    name,
    since,
    arity: 2,
    summary: `Returns how many ${unitName} a key has left: -1 if it never expires, -2 if it is missing.`,
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick'] },
    // Only a log entry may expire a key, so that it disappears at the same index on all nodes. Until then, a key that
    // is past its deadline has a TTL of 0.
    run: showDeadline(unitMs, (deadlineMs, _store, nowMs) => Math.max(0, deadlineMs - nowMs)),
  };
}

function expireTimeCommand(name: string, since: string, { unitMs, unitName }: Unit): CommandSpec {
  return {
    ...read,
    name,
    since,
    arity: 2,
    summary: `Returns when a key expires, in Unix ${unitName}: -1 if it never does, -2 if it is missing.`,
    categories: ['fast'],
    cost: { elements: null, inScripts: ['quick', 'tree'] },
    run: showDeadline(unitMs, (deadlineMs, store) => deadlineMs + dateAheadOf(store)),
  };
}

export const expiryCommands: readonly CommandSpec[] = [
  expireCommand('expire', '1.0.0', seconds, 'ttl'),
  expireCommand('pexpire', '2.6.0', milliseconds, 'ttl'),
  expireCommand('expireat', '1.2.0', seconds, 'date'),
  expireCommand('pexpireat', '2.6.0', milliseconds, 'date'),
  expireTimeCommand('expiretime', '7.0.0', seconds),
  expireTimeCommand('pexpiretime', '7.0.0', milliseconds),
  {
    ...removal,
    name: 'persist',
    since: '2.2.0',
    arity: 2,
    summary: 'Cancels the expiry of a key.',
    categories: ['fast'],
    cost: { elements: null, sizes: [forkedKey], inScripts: ['quick', 'tree'] },
    run: (store, [key = '']) => runPersist(store, key),
  },
  ttlCommand('ttl', '1.0.0', seconds),
  ttlCommand('pttl', '2.6.0', milliseconds),
];
