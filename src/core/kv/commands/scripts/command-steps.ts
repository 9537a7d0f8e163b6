/**
 * Converts the `cost` of a command called from a script into Lua steps, so that the step limit also bounds the time
 * spent in commands. This affects log replay, so any change needs a new rule set (../../rule-sets.ts).
 */

import type { ByteString } from '../../../base/index.js';
import type { Args } from '../../arguments/arguments.js';
import type { CommandSpec } from '../../command-spec/command.js';
import type { CommandCost, ScriptTrait } from '../../command-spec/command-cost.js';
import { estimatedElements, sizeVisits } from '../../costs/estimated-visits.js';
import type { Store } from '../../store/store.js';
import { ruleCountsOf } from '../../store/user.js';
import { stepsPerVisit } from '../../store/work-meter.js';
import type { Collection } from '../../values/collection.js';
import { keysOf } from '../users/key-access.js';

/** The Lua steps charged to a script for each command, argument, scanned key and RANDOMKEY candidate. */
const callSteps = 40;
const argumentSteps = 6;
const visitSteps = 2;
const rankingSteps = 20;

/** The default COUNT of SCAN. */
const scannedDefault = 10;

/** Above this many keys, a database is split into `mapCount` hash tables. SCAN always reads a table in full. */
const keysInOneMapMax = 4096;
const mapCount = 1024;

const slowArgumentSteps = 48;
const fewDrawnMax = 16;
const listedSteps = 8;
const fewListedMax = 32;
/** Matching a key against one ACL pattern costs one Lua step per this many bytes. */
const aclBytesPerStep = 8;

const changeSteps = 80;
const treeCallSteps = 180;
const searchSteps = 40;

function has({ inScripts }: CommandCost, trait: ScriptTrait): boolean {
  return inScripts?.includes(trait) ?? false;
}

/** Returns the Lua steps charged before a script's command runs. `WorkMeter` may charge more while it runs. */
export function commandSteps(store: Store, cost: CommandCost, args: Args): number {
  const usualSteps = keySteps(store, cost, args);
  const elementSteps = cost.scriptSteps?.(store, args, usualSteps) ?? usualSteps;
  const steps = elementSteps + stepsPerVisit * sizeVisits(cost, store, args);
  if (!store.owner.rules.countsSizes) return steps;
  const isEstimated =
    has(cost, 'estimated') || (has(cost, 'drawing') && Math.abs(Number(args[1])) > fewDrawnMax);
  const visits = isEstimated ? Math.ceil(estimatedElements(cost, store, args)) : 0;
  const slowSteps = has(cost, 'slow') ? slowArgumentSteps * (2 + args.length) : 0;
  const showsPlaces = has(cost, 'coordinates') && args.some((arg) => /^withcoord$/i.test(arg));
  const estimatedSteps = stepsPerVisit * visits * (showsPlaces ? 4 : 1);
  return (
    steps + estimatedSteps + slowSteps + listingSteps(store, cost, args) + treeSteps(cost, args)
  );
}

/**
 * Returns a script's extra charge for a command that changes a value or walks a tree, as in a sorted set. These are
 * several times slower than a key lookup or delete, so a script could otherwise run until peers time out.
 */
function treeSteps(cost: CommandCost, args: Args): number {
  if (has(cost, 'lookUp')) return 0;
  const steps = has(cost, 'tree') ? treeCallSteps : changeSteps;
  return has(cost, 'searching') ? steps + searchSteps * (args.length - 1) : steps;
}

/** Returns a script's extra charge for listing a whole collection, on top of the charge for each reply item. */
function listingSteps(store: Store, cost: CommandCost, [key = '']: Args): number {
  const value = has(cost, 'listing') || has(cost, 'scanning') ? store.value(key) : undefined;
  if (typeof value !== 'object') return 0;
  const isWhole = has(cost, 'listing') || /^(listpack|intset)$/.test(value.encoding);
  return isWhole ? listedSteps * Math.max(0, value.size - fewListedMax) : 0;
}

function bytesIn(args: Args): number {
  return args.reduce((sum, { length }) => sum + length, 0);
}

/** Returns the Lua steps charged for a command's ACL check, assuming that every key is tried on every pattern. */
export function aclCheckSteps(
  { owner: { users, rules } }: Store,
  spec: CommandSpec | undefined,
  args: Args,
): number {
  if (!users.actor || !rules.countsSizes) return 0;
  // Non-data commands have no `spec` and no keys. Count their first argument, which for PUBLISH is the channel.
  const names = spec ? keysOf(spec, args).map(({ key }) => key) : args.slice(0, 1);
  const { commands, patterns } = ruleCountsOf(users.actor);
  return commands + patterns * (names.length + Math.floor(bytesIn(names) / aclBytesPerStep));
}

function keySteps(store: Store, cost: CommandCost, args: Args): number {
  const isQuick = has(cost, 'quick');
  const partSteps = has(cost, 'thorough') ? stepsPerVisit : 1;
  let steps = callSteps + argumentSteps * args.length;
  for (const key of isQuick ? args.slice(0, 1) : args) {
    const value = store.value(key);
    if (typeof value === 'string') steps += value.length >> 6;
    else if (value !== undefined && !isQuick) steps += partSteps * partsOf(store, cost, value);
  }
  return steps;
}

function partsOf({ owner }: Store, cost: CommandCost, { type, size }: Collection): number {
  if (type !== 'string' || !owner.rules.countsSizes) return size;
  return has(cost, 'chunked') ? 0 : size >> 6;
}

function keysInMap({ size }: Store): number {
  return size <= keysInOneMapMax ? size : Math.ceil(size / mapCount);
}

/** Returns the worst-case cost of matching a glob against all keys, as if every stored byte were in a key name. */
function patternSteps(store: Store, pattern = ''): number {
  return Math.ceil((pattern.length * store.usedBytes) / 256);
}

export function allKeysSteps(store: Store, [pattern]: Args): number {
  return callSteps + visitSteps * store.size + patternSteps(store, pattern);
}

export function randomKeySteps(store: Store): number {
  return callSteps + rankingSteps * keysInMap(store);
}

/** Charges PUBLISH by message size, because each node buffers a message until its subscribers receive it. */
export function messageSteps(_store: Store, args: Args): number {
  return callSteps + Math.floor(bytesIn(args) / 16);
}

function optionOf(args: Args, word: string): ByteString | undefined {
  const at = args.findIndex((arg) => arg.toLowerCase() === word);
  return at < 0 ? undefined : args[at + 1];
}

function scannedCount(args: Args): number {
  return Math.max(scannedDefault, Number(optionOf(args, 'count')) || 0);
}

export function elementScanSteps(store: Store, args: Args): number {
  const value = store.value(args[0] ?? '');
  return callSteps + (typeof value === 'object' ? Math.min(value.size, scannedCount(args)) : 0);
}

export function keyScanSteps(store: Store, args: Args): number {
  const { size } = store;
  const visited = Math.min(size, scannedCount(args) + keysInMap(store));
  const pattern = patternSteps(store, optionOf(args, 'match'));
  return callSteps + (visitSteps * visited + Math.ceil((pattern * visited) / Math.max(1, size)));
}
