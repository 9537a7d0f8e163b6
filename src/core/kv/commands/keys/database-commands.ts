/** The commands that work on whole databases, such as KEYS and FLUSHALL. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  okReply,
  type Reply,
  syntaxErrorReply,
} from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { scannedKeys } from '../../costs/element-estimates.ts';
import { allMaps, searchedMaps } from '../../costs/size-estimates.ts';
import { refuseAtLimit } from '../../replies/refusal.ts';
import { bulkOrNull } from '../../replies/reply-forms.ts';
import { globMatcher } from '../../store/glob.ts';
import type { Store } from '../../store/store.ts';
import { WorkMeter } from '../../store/work-meter.ts';
import { scanOptionsOf, scanReply } from '../scanning.ts';
import { allKeysSteps, keyScanSteps, randomKeySteps } from '../scripts/command-steps.ts';
import { typeOf } from './key-commands.ts';
import { keyPage, sampleKeys } from './key-pages.ts';

const read = { ...basesOf('generic').read, keys: null };

/** The largest database that KEYS accepts, because it blocks the event loop. Larger ones must use SCAN. */
export const keysComparedMax = 100_000;

const tooManyKeys = `ERR KEYS compares at most ${keysComparedMax} keys; use SCAN, which takes them in parts`;

/** For estimating a command's running time: sorting this many bytes of keys takes about a microsecond. */
const sortedBytesPerVisit = 128;

function inOrder(store: Store, keys: ByteString[]): ByteString[] {
  new WorkMeter(store).spend(keys.reduce((sum, key) => sum + key.length, 0) / sortedBytesPerVisit);
  return keys.sort();
}

function runKeys(store: Store, [pattern = '']: Args): Reply {
  if (store.size > keysComparedMax) refuseAtLimit(tooManyKeys);
  const { keys } = store.scan(0, Number.POSITIVE_INFINITY);
  const found = keys.filter(globMatcher(pattern, new WorkMeter(store)));
  return arrayReply(inOrder(store, found).map(bulkReply));
}

function runScan(store: Store, args: Args): Reply {
  const { cursor, count, type, matches } = scanOptionsOf(store, args, true);
  const { keys, next } = keyPage(store, cursor, count);
  const isWanted = (key: ByteString) =>
    matches(key) && (type === null || typeOf(store, key) === type);
  return scanReply(next, inOrder(store, keys.filter(isWanted)));
}

function randomKey(store: Store, nowMs: number): ByteString | null {
  if (!store.owner.rules.scansByCount) return store.pickKey(nowMs, (keys) => inOrder(store, keys));
  const prng = store.draws.prng();
  const keys = inOrder(store, sampleKeys(store, prng.below(2 ** 32)));
  return keys.length === 0 ? null : prng.pick(keys);
}

function checkFlush([mode = 'sync', ...others]: Args): Reply | null {
  const isMode = ['sync', 'async'].includes(mode.toLowerCase());
  return isMode && others.length === 0 ? null : syntaxErrorReply;
}

function flushCommand(name: string, what: string, clear: (store: Store) => void): CommandSpec {
  return {
    ...basesOf('server').removal,
    name,
    since: '1.0.0',
    arity: -1,
    keys: null,
    summary: `Empties ${what}. ASYNC and SYNC make no difference.`,
    categories: ['dangerous', 'keyspace'],
    cost: { elements: null },
    check: checkFlush,
    run: (store) => {
      clear(store);
      return okReply;
    },
  };
}

export const databaseCommands: readonly CommandSpec[] = [
  {
    ...read,
    name: 'keys',
    since: '1.0.0',
    arity: 2,
    summary:
      'Lists the keys that match a glob pattern, sorted. A large database needs SCAN instead.',
    categories: ['dangerous'],
    cost: { elements: ({ size }) => size, sizes: [allMaps], scriptSteps: allKeysSteps },
    run: runKeys,
  },
  {
    ...read,
    name: 'scan',
    since: '2.8.0',
    arity: -2,
    summary: "Returns a batch of the selected database's keys, and the cursor for the next batch.",
    cost: { elements: scannedKeys, sizes: [searchedMaps], scriptSteps: keyScanSteps },
    run: runScan,
  },
  {
    ...read,
    name: 'randomkey',
    since: '1.0.0',
    arity: 1,
    summary: 'Picks one key of the selected database at random.',
    cost: { elements: null, sizes: [searchedMaps], scriptSteps: randomKeySteps },
    run: (store, _args, nowMs) => bulkOrNull(randomKey(store, nowMs)),
  },
  {
    ...read,
    group: 'server',
    name: 'dbsize',
    since: '1.0.0',
    arity: 1,
    summary: 'Counts the keys of the selected database.',
    categories: ['fast', 'keyspace'],
    cost: { elements: null },
    run: (store) => integerReply(store.size),
  },
  flushCommand('flushall', 'all databases', ({ owner }) => owner.clear()),
  flushCommand('flushdb', 'the selected database', (store) => store.clear()),
];
