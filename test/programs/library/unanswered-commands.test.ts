/** Which commands `cluster.client()` sends again when its connection ends. */

import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import type { Command } from '../../../src/programs/library/command-effects.ts';
import {
  resendIfRefused,
  UnansweredCommands,
} from '../../../src/programs/library/unanswered-commands.ts';
import { WriteSessions } from '../../../src/programs/library/write-sessions.ts';
import { stub } from '../../engines/cluster/fakes.ts';

/** `settled` lists the answers that have reached the caller. */
function connection({ hasRaft = true } = {}) {
  const socket = new PassThrough();
  const unanswered = new UnansweredCommands(
    () => socket as never,
    new WriteSessions(hasRaft, true),
  );
  const settled: unknown[] = [];
  const settle = (answer: unknown) => settled.push(answer);
  /** The session tags that were written, each with the name of its command. */
  const tags: string[] = [];
  const write = (command: Command) => {
    const tag = unanswered.write({ command, select: 0 });
    if (tag) tags.push([...tag.args, command.name].join(' '));
    return command;
  };
  const send = (line: string) => {
    const [name, ...args] = line.split(' ');
    const command = stub<Command>({ name, args, resolve: settle, reject: settle });
    unanswered.add(command);
    // Otherwise a command that is never answered would keep the process alive.
    unanswered.forget(command);
    return write(command);
  };
  /** Closes the connection, and returns the names of the commands that the next one has sent again. */
  const resent = () => unanswered.takeForResend(true).map(({ command }) => write(command).name);
  return { socket, unanswered, send, settled, tags, resent };
}

const uncertain = /^Error: UNCERTAIN/;

test('a command that a follower refused is resent with all after it, but any other error reaches the caller', () => {
  const readOnly = "READONLY You can't write against a read only replica.";
  for (const text of [
    'not leader',
    'MOVED 0 a:1',
    'CLUSTERDOWN no leader',
    readOnly,
    `EXECABORT because of: ${readOnly}`,
    'UNBLOCKED force unblock from blocking operation, instance state changed',
  ]) {
    const { socket, send, settled, resent } = connection({ hasRaft: false });
    const other = new Error(`ERR ${text}`);
    send('eval').reject(other);
    const [set, get] = [send('set'), send('get')];
    set.reject(new Error(text));
    get.resolve('stale');
    assert.deepEqual([settled, resent(), socket.writableEnded], [[other], ['set', 'get'], true]);
    assert.equal(resendIfRefused(new Error(text)), text.startsWith('EXECABORT') ? false : 2);
    set.resolve('OK');
    get.resolve('fresh');
    assert.deepEqual([settled.slice(1), resent()], [['OK', 'fresh'], []]);
  }
});

test('a write or a transaction that has run after a refused command gets its answer, and is not resent', () => {
  const { send, settled, resent } = connection();
  send('set').reject(new Error('not leader'));
  send('incr').resolve(1);
  send('multi').resolve('OK');
  send('incr').resolve('QUEUED');
  send('exec').resolve([2]);
  assert.deepEqual([resent(), settled], [['set'], [1, 'OK', 'QUEUED', [2]]]);
});

test('an unanswered write after a refused one is resent only if the node has promised to refuse it too', () => {
  for (const isOrderKept of [false, true]) {
    const { unanswered, send, resent } = connection({ hasRaft: false });
    const [set] = ['set', 'incr', 'publish'].map(send);
    set?.reject(new Error('not leader'));
    if (isOrderKept) unanswered.noteOrderIsKept();
    assert.deepEqual(resent(), isOrderKept ? ['set', 'incr'] : ['set']);
  }
});

test('without sessions, the unanswered writes are uncertain, and the other commands are resent', () => {
  const { send, settled, resent } = connection({ hasRaft: false });
  const writes = ['INCR', 'eval', 'blpop', 'publish', 'acl deluser', 'json.arrappend'];
  for (const line of ['get', ...writes, 'ping', 'xread', 'acl list']) send(line);
  assert.deepEqual(resent(), ['get', 'ping', 'xread', 'acl']);
  assert.equal(settled.filter((error) => uncertain.test(String(error))).length, writes.length);
});

test('each unanswered write and transaction is resent with the tag that it had', () => {
  const { send, settled, tags, resent } = connection();
  const names = ['incr', 'get', 'multi', 'incr', 'exec', 'blpop'];
  for (const name of names) send(name);
  const first = [...tags];
  assert.equal(new Set(first.map((tag) => tag.split(' ')[0])).size, 3);
  assert.deepEqual([resent(), resent(), settled], [names, names, []]);
  assert.deepEqual(tags, [...first, ...first, ...first]);
});

test('the error of a resent write is uncertain, unless it may be the saved reply', () => {
  for (const [text, isUncertain] of [
    ['WRONGTYPE Operation against a key', false],
    ['OOM command not allowed', true],
    ['ERR the session has expired', true],
    ['ERR stale session serial', true],
    ['ERR RAFT SESSION was refused', true],
    ['ERR the command ran exactly once, but its reply was too long to keep', true],
  ] as const) {
    const { send, settled, resent } = connection();
    const command = send('lpop');
    resent();
    command.reject(new Error(text));
    assert.deepEqual([uncertain.test(settled.join()), resent()], [isUncertain, []], text);
    assert.ok(settled.join().includes(text));
  }
});

test('a command is resent with the open transaction that it belongs to', () => {
  const prefixes = {
    'get; MULTI; set': ['MULTI', 'set'],
    'multi; set; exec': [],
    'multi; discard': [],
  };
  for (const [answered, prefix] of Object.entries(prefixes)) {
    const { send, resent } = connection({ hasRaft: false });
    for (const line of answered.split('; ')) send(line).resolve('OK');
    send('get');
    assert.deepEqual(resent(), [...prefix, 'get'], answered);
  }
});

test("a user's RAFT SESSION tags the next write and no other, whether or not it was answered", () => {
  for (const isAnswered of [false, true]) {
    const { send, tags, resent } = connection();
    const session = send('raft SESSION till 7');
    if (isAnswered) session.resolve('OK');
    send('get');
    send('incr');
    resent();
    send('decr');
    assert.deepEqual(tags.slice(0, 2), ['till 7 incr', 'till 7 incr']);
    assert.match(tags[2] ?? '', /^library:\S+ 1 decr$/);
  }
});

test('a transaction that publishes is uncertain, because its session would not stop the PUBLISH', () => {
  const { send, settled, resent } = connection();
  const exec = ['multi', 'incr', 'publish', 'exec'].map(send).at(-1);
  resent();
  assert.match(settled.join(), uncertain);
  assert.equal(exec?.toWritable({}), encodeRequest(['DISCARD']));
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
    const exec = ['multi', 'incr', 'exec'].map(send).at(-1);
    if (isRefused) exec?.reject(new Error('not leader'));
    resent();
    assert.match(settled.join(), isRefused ? /^OK$/ : /UNCERTAIN/);
  }
});

test('an UNWATCH without an answer is resent, and the transaction after it is not uncertain', () => {
  const { send, settled, resent } = connection();
  send('watch').resolve('OK');
  const names = ['unwatch', 'multi', 'incr', 'exec'];
  for (const name of names) send(name);
  assert.deepEqual([resent(), settled], [names, ['OK']]);
});
