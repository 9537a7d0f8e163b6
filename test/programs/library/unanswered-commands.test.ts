/** Which commands `cluster.client()` sends again when its connection ends. */

import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.js';
import type { Command } from '../../../src/programs/library/unanswered-commands.js';
import {
  resendIfRefused,
  UnansweredCommands,
} from '../../../src/programs/library/unanswered-commands.js';
import { stub } from '../../engines/cluster/fakes.js';

/** `settled` lists the answers that have reached the caller. */
function connection() {
  const socket = new PassThrough();
  const unanswered = new UnansweredCommands(() => socket as never, null);
  const settled: unknown[] = [];
  const settle = (answer: unknown) => settled.push(answer);
  const send = (line: string) => {
    const [name, ...args] = line.split(' ');
    const command = stub<Command>({ name, args, resolve: settle, reject: settle });
    unanswered.add(command);
    // Otherwise a command that is never answered would keep the process alive.
    unanswered.forget(command);
    unanswered.write({ command, select: 0 });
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
  const exec = send('exec');
  assert.equal(exec.toWritable({}), encodeRequest(['DISCARD']));
  exec.resolve('OK');
  send('exec').resolve([1]);
  resent();
  send('exec').resolve([2]);
  assert.deepEqual(settled, ['OK', null, [1], [2]]);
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
