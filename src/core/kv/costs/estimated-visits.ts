/** Estimates a command's running time before it runs, in "visits": units of about a microsecond. */

import type { ByteString } from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';
import { findDatabase } from '../arguments/database-number.ts';
import { type CommandSpec, costOf, type FindCommand } from '../command-spec/command.ts';
import type { CommandCost, Estimate } from '../command-spec/command-cost.ts';
import { refusalIn } from '../replies/refusal.ts';
import { hashedCharsMax } from '../store/key-maps.ts';
import type { Store } from '../store/store.ts';
import { fieldsPerVisit, scannedBytes } from './size-estimates.ts';

/** Comparing two strings for equality costs one visit (about a microsecond) per this many bytes. */
const equalBytes = 8192;
/**
 * The most stream fields that one reply may hold without exhausting the heap. It applies only under the older cost
 * rules, which do not count stream fields towards a command's cost.
 */
const repliedFieldsMax = 2 ** 27;

/** Estimates a command's cost in visits (about a microsecond each), excluding the base cost of one per argument. */
export function estimatedVisits(spec: CommandSpec, store: Store, args: Args): number {
  const cost = costOf(spec);
  return estimatedElements(cost, store, args) + sizeVisits(cost, store, args);
}

/** Estimates how many elements a command will touch, regardless of their size. */
export function estimatedElements({ elements }: CommandCost, store: Store, args: Args): number {
  return elements ? runEstimate(elements, store, args) : 0;
}

/** Separate from its caller, because V8 allocates a closure's variables on entry, even if the function returns early. */
function runEstimate(estimate: Estimate, store: Store, args: Args): number {
  let visits = 0;
  const refusal = refusalIn(() => {
    visits = estimate(store, args);
  });
  // Invalid arguments, which throw or yield NaN, cost nothing, because the command itself will reject them.
  return refusal ? 0 : Math.max(0, visits) || 0;
}

/** Estimates the microseconds that long arguments and values add to a command. Infinity if the reply is too big. */
export function sizeVisits(cost: CommandCost, store: Store, args: Args): number {
  const { sizes, fields } = cost;
  const { countsSizes, visitsMax } = store.owner.rules;
  if (!countsSizes) {
    const isTooMuch = fields && fields(store, args, repliedFieldsMax) > repliedFieldsMax;
    return isTooMuch ? Number.POSITIVE_INFINITY : 0;
  }
  let visits = fields ? fields(store, args, fieldsPerVisit * visitsMax) / fieldsPerVisit : 0;
  for (let at = 0; at < args.length; at += 1) {
    const { length } = args[at] as ByteString;
    if (length < scannedBytes) continue;
    visits += Math.floor(length / scannedBytes);
    if (length <= hashedCharsMax) continue;
    const compared = store.content.maps.longKeyCount + (cost.namesakes?.(store, args) ?? 0);
    visits += (compared * length) / equalBytes;
  }
  if (sizes === undefined) return Math.floor(visits);
  for (let at = 0; at < sizes.length; at += 1) visits += (sizes[at] as Estimate)(store, args);
  return Math.floor(visits);
}

/**
 * Estimates the running time of a transaction's commands. `store` is the database that is selected at its start. The
 * running time of scripts cannot be predicted, so commands/scripts/trial.ts measures it instead.
 */
export function estimateTransaction(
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
    if (spec) visits += estimatedVisits(spec, selected, args);
  }
  return visits;
}
