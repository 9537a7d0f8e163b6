/** Adds up what the `cost` of a command estimates, before the command runs. */

import type { ByteString } from '../../base/index.js';
import { findDatabase } from '../arguments/database-number.js';
import { refusalIn } from '../replies/refusal.js';
import { type CommandSpec, costOf, type FindCommand } from '../spec/command.js';
import type { CommandCost } from '../spec/command-cost.js';
import { hashedCharsMax } from '../store/key-maps.js';
import type { Store } from '../store/store.js';
import { fieldsPerVisit, scannedBytes } from './size-estimates.js';

type Args = readonly ByteString[];

/** How many bytes of two strings are compared for equality in the time of a visit. */
const equalBytes = 8192;
/** No heap holds a reply with more fields, so rule set 1 has never applied a command that returns them. */
const repliedFieldsMax = 2 ** 27;

/** Returns how many visits a command will take, besides one for each argument. */
export function foreseenVisits(spec: CommandSpec, store: Store, args: Args): number {
  const cost = costOf(spec);
  return foreseenElements(cost, store, args) + sizeVisits(cost, store, args);
}

/** Returns how many parts of the store a command will look at, whatever their size. */
export function foreseenElements({ elements }: CommandCost, store: Store, args: Args): number {
  if (!elements) return 0;
  let visits = 0;
  const refusal = refusalIn(() => {
    visits = elements(store, args);
  });
  // The command itself refuses such arguments, and what should be a number and is none.
  return refusal ? 0 : Math.max(0, visits) || 0;
}

/** Returns the visits that bytes add: a whole number, close to 0 for short arguments and small values, or Infinity. */
export function sizeVisits(
  { sizes, fields, namesakes }: CommandCost,
  store: Store,
  args: Args,
): number {
  const { countsSizes, visitsMax } = store.owner.rules;
  if (!countsSizes) {
    const isTooMuch = fields && fields(store, args, repliedFieldsMax) > repliedFieldsMax;
    return isTooMuch ? Number.POSITIVE_INFINITY : 0;
  }
  let visits = fields ? fields(store, args, fieldsPerVisit * visitsMax) / fieldsPerVisit : 0;
  for (const { length } of args) {
    visits += Math.floor(length / scannedBytes);
    if (length <= hashedCharsMax) continue;
    const compared = store.content.maps.longKeyCount + (namesakes?.(store, args) ?? 0);
    visits += (compared * length) / equalBytes;
  }
  if (sizes) for (const estimate of sizes) visits += estimate(store, args);
  return Math.floor(visits);
}

/**
 * Foresees a transaction by the words of its commands, which begins on the database of `store`. For its scripts see
 * scripts/trial.ts.
 */
export function foreseenInTransaction(
  store: Store,
  commands: readonly Args[],
  find: FindCommand,
): number {
  let selected: Store = store;
  let visits = 0;
  for (const [name = '', ...args] of commands) {
    const database = name === 'select' ? findDatabase(args[0] ?? '') : null;
    if (typeof database === 'number') selected = store.owner.database(database);
    const spec = find(name);
    if (spec) visits += foreseenVisits(spec, selected, args);
  }
  return visits;
}
