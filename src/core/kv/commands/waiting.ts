/**
 * Helpers for blocking commands such as BLPOP. The state machine never blocks: it returns a null reply that lists the
 * keys to wait for. When one of them changes, the server retries the blocked commands in arrival order.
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
import { refuseCommand } from '../replies/refusal.ts';
import { latestRuleSet, type RuleSet } from '../rule-sets.ts';
import type { Store } from '../store/store.ts';
import type { CollectionType } from '../values/collection.ts';

/** Parses a timeout in seconds, and returns it in whole ms; 0 means forever. */
export function timeoutOf(text: ByteString | undefined, rules: RuleSet): number {
  const seconds = parseDouble(text ?? '', rules);
  if (seconds === null || !Number.isFinite(seconds))
    return refuseCommand('ERR timeout is not a float or out of range');
  // Redis rounds up to whole ms before it looks at the sign.
  if (rules.readsNumbersAsC && seconds < 0 && seconds >= -0.001) return 0;
  return seconds < 0 ? refuseCommand('ERR timeout is negative') : Math.ceil(seconds * 1000);
}

/** What the specs of commands share that wait for one element, and whose last argument is the timeout. */
export const withLastTimeout = {
  categories: ['blocking'],
  isRefusedInScripts: true,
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
  store: Store,
  type: CollectionType,
  wait: Omit<Wait, 'type' | 'changeCount'>,
  empty: typeof nullReply | typeof nullArrayReply = nullArrayReply,
): Reply {
  const { changeCount } = store.ownership;
  return { ...empty, wait: { ...wait, type, changeCount } };
}
