/** The commands that the permission model's clients send: what each needs, and how to tell whether it has run. */

import type { Prng } from '../../../src/core/base/index.ts';
import type { Need } from './permission-model.ts';

export interface Action {
  /** The command. Each `#` in an action stands for a number that no other run uses. */
  readonly line: string;
  readonly need: Need;
  /** What the command calls, if it is a script. */
  readonly call?: Need;
  /** A follower answers `node` by itself, catches up before a `read`, and forwards a `write`. */
  readonly kind: 'node' | 'read' | 'write';
  /** Matches the reply if the command has run. */
  readonly reply: RegExp;
  /** What an administrator sends first. */
  readonly setUp?: string;
  /** A command for the administrator, and a pattern that its reply matches only if the action has taken effect. */
  readonly trace?: readonly [line: string, reply: RegExp];
  /** What the action publishes. */
  readonly message?: string;
}

type Draw = (prng: Prng) => Action;

const script = 'return(redis.call(unpack(ARGV)))';
export const library = `#!lua name=model
local function call(keys, args) return redis.call(unpack(args)) end
redis.register_function('call', call)
redis.register_function{function_name='look', callback=call, flags={'no-writes'}}`;

export const prefixes = ['a:', 'b:'];
const drawName = (prng: Prng, name: string) => prng.pick(prefixes) + name;
const drawNewKey = (prng: Prng) => drawName(prng, `${prng.below(1e6)}-#`);

/** The keys `a:secret` and `b:secret` always hold `secret`. */
export const get: Draw = (prng) => {
  const key = drawName(prng, 'secret');
  const need = { command: 'get', keys: { [key]: 'R' } };
  return { line: `get ${key}`, need, kind: 'read', reply: /^secret$/ };
};

const mget: Draw = () => ({
  line: 'mget a:secret b:secret',
  need: { command: 'mget', keys: { 'a:secret': 'R', 'b:secret': 'R' } },
  kind: 'read',
  reply: /^secret,secret$/,
});

function write(line: string, keys: Record<string, string>, reply: RegExp): Action {
  return { line, need: { command: line.split(' ')[0] ?? '', keys }, kind: 'write', reply };
}

export const set: Draw = (prng) => {
  const key = drawNewKey(prng);
  return { ...write(`set ${key} 1`, { [key]: 'W' }, /^\+OK$/), trace: [`exists ${key}`, /1/] };
};

const removal =
  (command: string, modes: string): Draw =>
  (prng) => {
    const key = drawNewKey(prng);
    const action = write(`${command} ${key}`, { [key]: modes }, /^1$/);
    return { ...action, setUp: `set ${key} 1`, trace: [`exists ${key}`, /0/] };
  };
export const del = removal('del', 'W');

const copy: Draw = (prng) => {
  const [from, to] = [drawName(prng, 'secret'), drawNewKey(prng)];
  const action = write(`copy ${from} ${to}`, { [from]: 'R', [to]: 'W' }, /^1$/);
  return { ...action, trace: [`exists ${to}`, /1/] };
};

const publish: Draw = (prng) => {
  const [command, channel] = [prng.pick(['publish', 'spublish']), drawName(prng, 'news')];
  const message = drawNewKey(prng);
  const need = { command, channels: [channel] };
  return { line: `${command} ${channel} ${message}`, need, kind: 'node', reply: /^\d+$/, message };
};

export const reads = [get, mget];
export const writes = [set, del, removal('getdel', 'RW'), copy];
export const publications = [publish];

function asScript(prng: Prng, command: string, inner: Action): Action {
  const kind = command.endsWith('_ro') ? 'read' : 'write';
  const name = command.startsWith('eval') ? script : { read: 'look', write: 'call' }[kind];
  const declared = prng.chance(0.3) ? [drawName(prng, 'declared')] : [];
  const keys = Object.fromEntries(declared.map((key) => [key, kind === 'read' ? 'R' : 'RW']));
  const line = [command, name, declared.length, ...declared, inner.line].join(' ');
  return { ...inner, line, need: { command, keys }, call: inner.need, kind };
}

export const readingScripts: Draw[] = [
  (prng) => asScript(prng, prng.pick(['eval_ro', 'fcall_ro']), prng.pick(reads)(prng)),
];
const inWritingScript =
  (inner: Draw): Draw =>
  (prng) =>
    asScript(prng, prng.pick(['eval', 'fcall']), inner(prng));
export const writingScripts = [...reads, ...writes].map(inWritingScript);
export const publishingScripts = publications.map(inWritingScript);

const keyless = (line: string, command: string, kind: Action['kind'], reply: RegExp): Action => ({
  line,
  need: { command },
  kind,
  reply,
});

/** Commands that the node runs itself, or sends to the leader in another form. */
export const serverCommands: Draw[] = [
  () => ({
    ...keyless('acl setuser guest#', 'acl|setuser', 'write', /^\+OK$/),
    trace: ['acl getuser guest#', /flags/],
  }),
  () => keyless('acl deluser nobody', 'acl|deluser', 'write', /^0$/),
  () => keyless('acl users', 'acl|users', 'node', /admin/),
  () => keyless('acl whoami', 'acl|whoami', 'node', /^(ann|default)$/),
  () => keyless('wait 0 0', 'wait', 'write', /^\d$/),
  (prng) => {
    const key = drawName(prng, 'secret');
    const need = { command: 'watch', keys: { [key]: '' } };
    return { line: `watch ${key}`, need, kind: 'read', reply: /^\+OK$/ };
  },
];

/** Their `setUp` provides the data for which they wait. */
export const blockingCommands: Draw[] = [
  (prng) => {
    const key = drawNewKey(prng);
    const action = write(`blpop ${key} 0`, { [key]: 'RW' }, /,secret$/);
    return { ...action, setUp: `rpush ${key} secret`, trace: [`exists ${key}`, /0/] };
  },
  (prng) => {
    const key = drawNewKey(prng);
    const need = { command: 'xread', keys: { [key]: 'R' } };
    const setUp = `xadd ${key} * field secret`;
    return { line: `xread block 0 streams ${key} 0`, need, kind: 'read', reply: /,secret$/, setUp };
  },
];

/** Their `setUp` causes a message, if it is sent to the same node. */
export const listeningCommands: Draw[] = ['subscribe', 'psubscribe', 'ssubscribe', 'monitor'].map(
  (command) => (prng) => {
    const channel = drawName(prng, 'news');
    const name =
      command === 'psubscribe' ? channel.replace('news', prng.pick(['*', 'n*'])) : channel;
    const channels = command === 'monitor' ? [] : [name];
    return {
      line: [command, ...channels].join(' '),
      need: { command, channels },
      kind: 'node',
      reply: /subscribe,|^\+OK$/,
      setUp: `${command === 'ssubscribe' ? 'spublish' : 'publish'} ${channel} secret`,
    };
  },
);
