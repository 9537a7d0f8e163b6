/** Which commands `cluster.client()` sends again when its connection ends. */

import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { ReplyLoss } from '../../../src/engines/cluster/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import type { Command } from '../../../src/programs/library/unanswered-commands.ts';
import {
  resendIfRefused,
  UnansweredCommands,
} from '../../../src/programs/library/unanswered-commands.ts';
import { stub } from '../../engines/cluster/fakes.ts';

/** `settled` lists the answers that have reached the caller. */
function connection(loss: ReplyLoss | null = null) {
  const socket = new PassThrough();
  const unanswered = new UnansweredCommands(() => socket as never, loss);
  const settled: unknown[] = [];
  const settle = (answer: unknown) => settled.push(answer);
  const send = (line: string) => {
    const [name, ...args] = line.split(' ');
    const command = stub<Command>({ name, args, resolve: settle, reject: settle });
    unanswered.add(command);
    // Otherwise a command that is never answered would keep the process alive.
    unanswered.forget(command);
    unanswered.write({ command, select: 0 });
    unanswered.watchForLoss(command);
    return command;
  };
  const resent = () => unanswered.takeForResend().map(({ command }) => command.name);
  return { socket, send, settled, resent };
}

test('a command that a follower refused is resent with all after it, but any other error reaches the caller', () => {
  const readOnly = "READONLY You can't write against a read only replica.";
  for (const text of [
    'not leader',
    'MOVED 0 a:1',
    'CLUSTERDOWN no leader',
    readOnly,
    `EXECABORT because of: ${readOnly}`,
  ]) {
    const { socket, send, settled, resent } = connection();
    const other = new Error(`ERR ${text}`);
    send('eval').reject(other);
    send('set').reject(new Error(text));
    send('get').resolve('stale');
    assert.deepEqual([settled, resent(), socket.destroyed], [[other], ['set', 'get'], true]);
    assert.equal(resendIfRefused(new Error(text)), text.startsWith('EXECABORT') ? false : 2);
    send('set').resolve('OK');
    assert.deepEqual([settled.at(-1), resent()], ['OK', []]);
  }
});

test('a command is resent with the open transaction or the RAFT SESSION that it belongs to', () => {
  const prefixes = {
    'get; MULTI; set': ['MULTI', 'set'],
    'multi; set; exec': [],
    'multi; discard': [],
    'raft SESSION': ['raft'],
    'raft session; multi': ['raft', 'multi'],
    'raft session; set': [],
    'raft status': [],
  };
  for (const [answered, prefix] of Object.entries(prefixes)) {
    const { send, resent } = connection();
    for (const line of answered.split('; ')) send(line).resolve('OK');
    send('incr');
    assert.deepEqual([resent(), resent()], [[...prefix, 'incr'], []], answered);
  }
});

test('only the first transaction after a lost WATCH is discarded', () => {
  const { send, settled, resent } = connection();
  send('watch').resolve('OK');
  resent();
  send('multi').resolve('OK');
  const exec = send('exec');
  assert.equal(exec.toWritable({}), encodeRequest(['DISCARD']));
  exec.resolve('OK');
  send('exec').resolve([1]);
  resent();
  send('exec').resolve([2]);
  assert.deepEqual(settled, ['OK', 'OK', null, [1], [2]]);
});

test('a watched transaction without an answer is uncertain, unless it was refused', () => {
  for (const isRefused of [false, true]) {
    const { send, settled, resent } = connection();
    send('watch').resolve('OK');
    const exec = send('exec');
    if (isRefused) exec.reject(new Error('not leader'));
    resent();
    assert.match(settled.join(), isRefused ? /^OK$/ : /UNCERTAIN/);
  }
});

test('an UNWATCH without an answer is resent, and the transaction after it is not uncertain', () => {
  const { send, settled, resent } = connection();
  send('watch').resolve('OK');
  const names = ['unwatch', 'multi', 'exec'];
  for (const name of names) send(name);
  assert.deepEqual([resent(), settled], [names, ['OK']]);
});

test('after a lost reply, the later answers of that connection neither count nor use up a fault', async () => {
  const loss = new ReplyLoss();
  const { socket, send, settled, resent } = connection(loss);
  const faults = ['incr', 'del'].map((name) => loss.arm({ commands: [name], key: null }));
  send('incr a').resolve(1);
  send('del a').resolve(1);
  send('set a b').reject(new Error('not leader'));
  assert.deepEqual([socket.writableEnded, socket.destroyed], [true, false]);
  assert.deepEqual(resent(), ['incr', 'del', 'set']);
  send('incr a').resolve(2);
  assert.deepEqual(settled, [2]);
  loss.disarmAll();
  assert.deepEqual(
    (await Promise.all(faults)).map(({ hit }) => hit),
    [['incr', 'a'], 'reset'],
  );
});

test('a fault tells whether a command of a transaction did nothing, and spares one that failed', async () => {
  const error = Object.assign(new Error('WRONGTYPE'), { name: 'ReplyError' });
  for (const [name, result, didNothing] of [
    ['lpop', null, true],
    ['lpop', 'item', false],
    ['setnx', 0, true],
    ['setnx', 1, false],
    ['lpop', error, undefined],
  ] as const) {
    const loss = new ReplyLoss();
    const { send, resent } = connection(loss);
    const fault = loss.arm({ commands: [name], key: null });
    send('multi').resolve('OK');
    send(name).resolve('QUEUED');
    send('exec').resolve([result]);
    resent();
    loss.disarmAll();
    assert.equal((await fault).didNothing, didNothing, `${name} ${result}`);
  }
});
