/**
 * Converts the `cost` of a command called from a script into Lua steps, so that the step limit also bounds the time
 * spent in commands. This affects log replay, so any change needs a new rule set (../../rule-sets.ts).
 */

import type { ByteString } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { CommandSpec } from '../../command-spec/command.ts';
import type { CommandCost, ScriptTrait } from '../../command-spec/command-cost.ts';
import { largestCount } from '../../costs/element-estimates.ts';
import { estimatedElements, sizeVisits } from '../../costs/estimated-visits.ts';
import type { Store } from '../../store/store.ts';
import { ruleCountsOf } from '../../store/user.ts';
import { stepsPerVisit } from '../../store/work-meter.ts';
import type { Collection } from '../../values/collection.ts';
import { keysOf } from '../users/key-access.ts';

/** The Lua steps charged to a script for each command, argument, scanned key and RANDOMKEY candidate. */
const callSteps = 40;
const argumentSteps = 6;
const visitSteps = 2;
const rankingSteps = 20;
/** Finding one key in SCAN's order. */
const placingSteps = 40;

/** The default COUNT of SCAN. */
const scannedDefault = 10;

/** Above this many keys, a database is split into `mapCount` hash tables. SCAN always reads a table in full. */
const keysInOneMapMax = 4096;
const mapCount = 1024;

/** Up to this charge for whole values, it is not worth estimating how much of them a command reaches. */
const unestimatedStepsMax = 256;
const slowArgumentSteps = 48;
const fewDrawnMax = 16;
const listedSteps = 8;
const fewListedMax = 32;
/** Matching a key against one ACL pattern costs one Lua step per this many bytes. */
const aclBytesPerStep = 8;

const changeSteps = 80;
const treeCallSteps = 180;
const searchSteps = 40;

/**
 * A command's `cost` with every field present and every trait as a flag. All of these objects have one shape, which V8
 * reads several times faster than the many shapes in the specs.
 */
export type ScriptCost = ReturnType<typeof scriptCostOf>;

export function scriptCostOf(cost: CommandCost) {
  const { elements, sizes, fields, namesakes, scriptSteps, inScripts = [] } = cost;
  const has: Record<ScriptTrait, boolean> = { ...noTraits };
  for (const trait of inScripts) has[trait] = true;
  return { elements, sizes, fields, namesakes, scriptSteps, has } as const;
}

const noTraits: Readonly<Record<ScriptTrait, false>> = {
  quick: false,
  chunked: false,
  ranged: false,
  thorough: false,
  lookUp: false,
  tree: false,
  searching: false,
  estimated: false,
  drawing: false,
  slow: false,
  listing: false,
  scanning: false,
  coordinates: false,
};

/** Returns the Lua steps charged before a script's command runs. `WorkMeter` may charge more while it runs. */
export function commandSteps(store: Store, cost: ScriptCost, args: Args): number {
  const { has, scriptSteps } = cost;
  const storedSteps = has.quick ? firstKeySteps(store, args) : keySteps(store, cost, args);
  const usualSteps = callSteps + argumentSteps * args.length + storedSteps;
  let steps = scriptSteps ? scriptSteps(store, args, usualSteps) : usualSteps;
  steps += stepsPerVisit * sizeVisits(cost, store, args);
  if (!store.owner.rules.countsSizes) return steps;
  if (has.estimated || has.drawing) steps += estimatedSteps(store, cost, args);
  if (has.slow) steps += slowArgumentSteps * (2 + args.length);
  if (has.listing || has.scanning) steps += listingSteps(store, cost, args);
  return steps + treeSteps(cost, args);
}

/** Returns a script's extra charge for the elements that a command is estimated to touch. */
function estimatedSteps(store: Store, cost: ScriptCost, args: Args): number {
  const { has } = cost;
  const isEstimated = has.estimated || Math.abs(Number(args[1])) > fewDrawnMax;
  if (!isEstimated) return 0;
  const visits = Math.ceil(estimatedElements(cost, store, args));
  const showsPlaces = has.coordinates && args.some((arg) => /^withcoord$/i.test(arg));
  return stepsPerVisit * visits * (showsPlaces ? 4 : 1);
}

/**
 * Returns a script's extra charge for a command that changes a value or walks a tree, as in a sorted set. These are
 * several times slower than a key lookup or delete, so a script could otherwise run until peers time out.
 */
function treeSteps({ has }: ScriptCost, args: Args): number {
  if (has.lookUp) return 0;
  const steps = has.tree ? treeCallSteps : changeSteps;
  return has.searching ? steps + searchSteps * (args.length - 1) : steps;
}

/** Returns a script's extra charge for listing a whole collection, on top of the charge for each reply item. */
function listingSteps(store: Store, { has }: ScriptCost, args: Args): number {
  const value = store.value(args[0] ?? '');
  if (typeof value !== 'object') return 0;
  const isWhole = has.listing || /^(listpack|intset)$/.test(value.encoding);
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
  const names = spec ? keysOf(spec, args, rules).map(({ key }) => key) : args.slice(0, 1);
  const { commands, patterns } = ruleCountsOf(users.actor);
  return commands + patterns * (names.length + Math.floor(bytesIn(names) / aclBytesPerStep));
}

/** Returns the charge for the value that a `quick` command finds at its key. Only a plain string costs anything. */
function firstKeySteps(store: Store, args: Args): number {
  const key = args[0];
  const value = key === undefined ? undefined : store.value(key);
  return typeof value === 'string' ? value.length >> 6 : 0;
}

/** Returns the charge for the values at a command's keys, taking every argument for a key. */
function keySteps(store: Store, cost: ScriptCost, args: Args): number {
  if (cost.has.ranged && store.owner.rules.chunksLongStrings) return 0;
  const partSteps = cost.has.thorough ? stepsPerVisit : 1;
  let steps = 0;
  for (let at = 0; at < args.length; at += 1) {
    const value = store.value(args[at] as ByteString);
    if (typeof value === 'string') steps += value.length >> 6;
    else if (value !== undefined) steps += partSteps * partsOf(store, cost, value);
  }
  const isEstimated = steps > unestimatedStepsMax && store.owner.rules.chargesReachedElements;
  if (!isEstimated || !cost.elements) return steps;
  return Math.min(steps, stepsPerVisit * Math.ceil(estimatedElements(cost, store, args)));
}

function partsOf({ owner }: Store, { has }: ScriptCost, { type, size }: Collection): number {
  if (type !== 'string' || !owner.rules.countsSizes) return size;
  return has.chunked ? 0 : size >> 6;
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
  if (store.owner.rules.scansByCount) return callSteps + placingSteps * scannedDefault;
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
  const { scansByCount } = store.owner.rules;
  const count = scansByCount
    ? Math.max(scannedDefault, largestCount(args))
    : scannedCount(args) + keysInMap(store);
  const visited = Math.min(size, count);
  const keySteps = scansByCount ? placingSteps : visitSteps;
  const pattern = patternSteps(store, optionOf(args, 'match'));
  return callSteps + (keySteps * visited + Math.ceil((pattern * visited) / Math.max(1, size)));
}
