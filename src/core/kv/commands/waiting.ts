/**
 * Helpers for blocking commands such as BLPOP. The state machine never blocks: it returns a null reply that lists the
 * keys to wait for. When one of them gets data, the server retries as many blocked commands as that data can serve.
 */

import {
  type ByteString,
  nullArrayReply,
  type nullReply,
  type Reply,
  type Wait,
} from '../../base/index.ts';
import { checkBy } from '../arguments/arguments.ts';
import type { Command, CommandSpec } from '../command-spec/command.ts';
import { parseDouble } from '../numbers/doubles.ts';
import { longDoubleCharsMax } from '../numbers/long-doubles.ts';
import { refuseCommand } from '../replies/refusal.ts';
import { latestRuleSet, type RuleSet } from '../rule-sets.ts';
import type { Store } from '../store/store.ts';
import type { CollectionType } from '../values/collection.ts';
import { Stream } from '../values/stream.ts';
import { parseId } from '../values/stream-id.ts';

/** Parses a timeout in seconds, and returns it in whole ms; 0 means forever. */
export function timeoutOf(given: ByteString | undefined, rules: RuleSet): number {
  const text = given ?? '';
  const { repliesAs72 } = rules;
  const seconds = repliesAs72 && text.length > longDoubleCharsMax ? null : parseDouble(text, rules);
  if (seconds === null || !(repliesAs72 || Number.isFinite(seconds)))
    return refuseCommand('ERR timeout is not a float or out of range');
  // Redis rounds up to whole ms before it looks at the sign.
  if (rules.readsNumbersAsC && seconds < 0 && seconds >= -0.001) return 0;
  if (seconds < 0) refuseCommand('ERR timeout is negative');
  checkTimeout(seconds * 1000, rules);
  return Math.ceil(seconds * 1000);
}

/** Redis refuses a timeout that overflows 64 bits when it is added to the date. This leaves 139 years for the date. */
const timeoutMsMax = 2 ** 63 - 2 ** 42;

export function checkTimeout(timeoutMs: number | null, { repliesAs72 }: RuleSet): void {
  if (repliesAs72 && (timeoutMs ?? 0) > timeoutMsMax) refuseCommand('ERR timeout is out of range');
}

/** What the specs of commands share that wait for one element, and whose last argument is the timeout. */
export const withLastTimeout = {
  categories: ['blocking'],
  cost: { elements: null },
  timeout: (args) => ({ at: args.length - 1, unitMs: 1000 }),
  check: checkBy((args, rules) => timeoutOf(args.at(-1), rules)),
} satisfies Partial<CommandSpec>;

/** Returns whether a command may block, as BLPOP does. */
export function mayWait({ spec, args }: Command): boolean {
  return (spec.timeout?.(args) ?? null) !== null;
}

/** Returns a blocking command's arguments, with its timeout reduced by `waitedMs`. */
export function argsAfterWait({ spec, args }: Command, waitedMs: number): readonly ByteString[] {
  const place = spec.timeout?.(args);
  if (!place) return args;
  const text = args[place.at] ?? '';
  const timeoutMs = Math.ceil(
    (Number(text) || (parseDouble(text, latestRuleSet) ?? 0)) * place.unitMs,
  );
  // Leave an infinite (0) or malformed timeout unchanged.
  if (!(timeoutMs > 0)) return args;
  const leftMs = Math.max(1, Math.ceil(timeoutMs - waitedMs));
  return args.with(place.at, String(leftMs / place.unitMs));
}

/** Returns a null reply that asks the server to block the client until one of the keys has new data of this type. */
export function waitReply(
  type: CollectionType,
  wait: Omit<Wait, 'type'>,
  empty: typeof nullReply | typeof nullArrayReply = nullArrayReply,
): Reply {
  return { ...empty, wait: { ...wait, type } };
}

/** What a blocked command needs of one of its keys. Commands with equal demands are served by the same data. */
export interface Demand {
  readonly key: ByteString;
  readonly type: string;
  readonly group: ByteString | undefined;
  readonly afterId: ByteString | undefined;
}

export function demandsOf({ keys, type, group, afterIds }: Wait): Demand[] {
  return keys.map((key, at) => ({ key, type, group, afterId: afterIds?.[at] }));
}

/**
 * Returns how many elements there are to take for the commands with this demand. Infinity means that all of them would
 * get a reply: XREAD leaves the entries for others, and XREADGROUP fails without its group. Above 0, a command that ran
 * now must not block, or it would be retried forever.
 */
export function supplyFor(store: Store, { key, type, group, afterId }: Demand): number {
  const value = store.value(key);
  const stream = value instanceof Stream ? value : undefined;
  if (group !== undefined) {
    const lastId = stream?.group(group)?.lastId;
    return stream && lastId !== undefined ? stream.countAfter(lastId) : Number.POSITIVE_INFINITY;
  }
  if (afterId !== undefined)
    return stream?.countAfter(parseId(afterId, latestRuleSet) ?? 0n) ? Number.POSITIVE_INFINITY : 0;
  return typeof value === 'object' && value.type === type ? value.size : 0;
}
