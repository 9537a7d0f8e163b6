/**
 * Generates the random commands of the workload. Together they cover every command in the command
 * table.
 */

import { assertPresent } from '../../../src/core/base/assert.ts';
import type { Prng } from '../../../src/core/base/prng.ts';
import { type Command, type CommandSpec, findCommand } from '../../../src/core/kv/index.ts';
import { collectionReads, collectionWrites, type Draw, type Kinds } from './collection-commands.ts';
import { otherReads, otherWrites } from './other-commands.ts';
import { scriptReads, scriptWrites } from './script-commands.ts';
import type { WorkloadSettings } from './settings.ts';

interface Kind {
  readonly spec: CommandSpec;
  readonly draw: Draw;
}

function kind(name: string, draw: Draw): Kind {
  return { spec: assertPresent(findCommand(name), `unknown command ${name}`), draw };
}

const get = assertPresent(findCommand('get'), 'unknown command get');

/** Reads of string keys. A command that is listed more often is chosen more often. */
const stringReads: readonly Kind[] = [
  kind('get', (_, key) => [key()]),
  kind('get', (_, key) => [key()]),
  kind('get', (_, key) => [key()]),
  kind('mget', (_, key) => [key(), key(), key()]),
  kind('exists', (_, key) => [key(), key()]),
  kind('strlen', (_, key) => [key()]),
  kind('dbsize', () => []),
  kind('ttl', (_, key) => [key()]),
  kind('pttl', (_, key) => [key()]),
  kind('type', (_, key) => [key()]),
  kind('keys', () => ['k?']),
  kind('scan', () => ['0', 'count', '100']),
  kind('getrange', (_, key) => [key(), '1', '-1']),
  kind('lcs', (_, key) => [key(), key()]),
  kind('transaction_ro', (_, key) => ['0', '2', 'get', key(), '1', 'dbsize', '2', 'get', key()]),
];

const setOptions = [['nx'], ['xx'], ['GET'], ['NX', 'GET'], ['xx', 'get']];
const small = (prng: Prng) => String(prng.below(20) - 10);

/** Draws a TTL that usually expires within the run, and sometimes almost immediately. */
const lifetimeMs = (prng: Prng) => String(prng.pick([1, 5, 20, 100, 500, 3000]) + prng.below(5));

const stringWrites: readonly Kind[] = [
  kind('set', (_, key, value) => [key(), value]),
  kind('set', (_, key, value) => [key(), value]),
  kind('set', (_, key, value) => [key(), value]),
  kind('set', (prng, key, value) => [key(), value, ...prng.pick(setOptions)]),
  kind('set', (prng, key, value) => [key(), value, ...prng.pick(setOptions)]),
  kind('set', (_, key) => [key(), '9223372036854775800']),
  kind('mset', (_, key, value) => [key(), value, key(), `${value}m`]),
  kind('append', (_, key) => [key(), '+']),
  kind('append', (_, key, value) => [key(), value]),
  kind('incr', (_, key) => [key()]),
  kind('incr', (_, key) => [key()]),
  kind('decr', (_, key) => [key()]),
  kind('incrby', (prng, key) => [key(), small(prng)]),
  kind('decrby', (prng, key) => [key(), small(prng)]),
  kind('del', (_, key) => [key(), key()]),
  kind('delete', (_, key) => [key()]),
  kind('flushall', () => []),
  kind('flushdb', () => ['async']),
  kind('set', (prng, key, value) => [key(), value, 'px', lifetimeMs(prng)]),
  kind('set', (prng, key, value) => [key(), value, 'px', lifetimeMs(prng), 'nx']),
  kind('set', (_, key, value) => [key(), value, 'keepttl']),
  kind('set', (_, key, value) => [key(), value, 'EX', '1']),
  kind('pexpire', (prng, key) => [key(), lifetimeMs(prng)]),
  kind('pexpire', (prng, key) => [key(), lifetimeMs(prng)]),
  kind('pexpire', (_, key) => [key(), '-1']),
  kind('expire', (_, key) => [key(), '2']),
  kind('persist', (_, key) => [key()]),
  kind('expire', (prng, key) => [key(), '3', prng.pick(['nx', 'xx', 'gt', 'lt'])]),
  kind('getset', (_, key, value) => [key(), value]),
  kind('getdel', (_, key) => [key()]),
  kind('getex', (prng, key) => [key(), ...prng.pick([['persist'], ['px', lifetimeMs(prng)], []])]),
  kind('setnx', (_, key, value) => [key(), value]),
  kind('psetex', (prng, key, value) => [key(), lifetimeMs(prng), value]),
  kind('msetnx', (_, key, value) => [key(), value, key(), `${value}n`]),
  kind('setrange', (prng, key, value) => [key(), String(prng.below(8)), value]),
  kind('incrbyfloat', (prng, key) => [key(), `${small(prng)}.5`]),
  kind('rename', (_, key) => [key(), key()]),
  kind('renamenx', (_, key) => [key(), key()]),
  kind('copy', (_, key) => [key(), key(), 'replace']),
  kind('transaction', (_, key, value) => ['0', '3', 'set', key(), value, '2', 'incr', key()]),
  kind('transaction', (prng, key) => [
    ...['1', key(), '', '3', 'decrby', key(), '5', '3', 'incrby', key(), '5'],
    ...['2', 'get', key(), '3', 'pexpire', key(), lifetimeMs(prng)],
  ]),
];

const kindsOf = (kinds: Kinds) => kinds.map(([name, draw]) => kind(name, draw));

const usual = {
  read: [...stringReads, ...kindsOf(collectionReads)],
  write: [...stringWrites, ...kindsOf(collectionWrites)],
};

const rare = {
  read: kindsOf([...otherReads, ...scriptReads]),
  write: kindsOf([...otherWrites, ...scriptWrites]),
};

/** The number of Redis databases that the generated commands use. */
const databases = 3;

/** Invalid commands, which are rejected before they reach the log. */
const wrong: readonly Kind[] = [
  kind('set', (_, key, value) => [key(), value, 'never']),
  kind('incrby', (_, key) => [key(), 'much']),
  kind('mset', (_, key) => [key(), '1', key()]),
  kind('flushall', () => ['now']),
  kind('transaction', (_, key, value) => ['0', '3', 'set', key(), value, '2', 'nonsense', key()]),
];

/** Draws a command. If it writes a value, that value is usually unique in the run. */
export function drawCommand(prng: Prng, settings: WorkloadSettings, number: number): Command {
  const isRead = prng.chance(settings.readShare);
  const kinds = isRead ? usual.read : prng.chance(0.02) ? wrong : usual.write;
  const { spec, draw } = prng.pick(kinds);
  const isLarge = prng.chance(settings.largeValueChance);
  const value = isLarge
    ? `${number}${'x'.repeat(prng.below(settings.largeValueBytesMax))}`
    : String(number);
  return { spec, args: draw(prng, () => keyOf(prng.below(settings.keyCount)), value) };
}

/**
 * Sometimes replaces a command with a rarely used one of the same kind (read or write), and sometimes moves it to
 * another database. `prng` must be a dedicated generator, so that these choices do not shift the other random numbers
 * of a run.
 */
export function maybeReplace(
  command: Command,
  prng: Prng,
  { rareShare, keyCount }: WorkloadSettings,
  number: number,
): Command {
  const { spec, draw } = prng.pick(rare[command.spec.kind]);
  const key = () => keyOf(prng.below(keyCount));
  const sent = prng.chance(rareShare) ? { spec, args: draw(prng, key, String(number)) } : command;
  return prng.chance(rareShare / 2) ? { ...sent, database: prng.below(databases) } : sent;
}

/** Returns GET for the first key of another command. */
export function readOf({ args: [key = ''], database = 0 }: Command): Command {
  return { spec: get, args: [key], database };
}

function keyOf(number: number): string {
  return `k${number}`;
}
