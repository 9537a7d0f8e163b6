import assert from 'node:assert/strict';
import { getEventListeners, once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { test } from 'node:test';
import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  okReply,
} from '../../../src/core/base/index.ts';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { logIn } from '../../../src/node/client/log-in.ts';
import { fieldsIn, integerIn, itemsIn, stringIn } from '../../../src/node/client/reply-parts.ts';
import { endWithTest } from '../../helpers/resources.ts';

test('connections that share an abort signal add only one listener, and all close on abort', async (t) => {
  const server = endWithTest(
    t,
    createServer((socket) => socket.on('error', () => {}).resume()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const ending = new AbortController();
  const open = () => ClientConnection.open(address, 60_000, ending.signal);
  for (let count = 0; count < 12; count += 1) (await open()).close();
  const waiting = (await Promise.all([open(), open()])).map((one) => one.ask(['ping']));
  assert.equal(getEventListeners(ending.signal, 'abort').length, 1);
  ending.abort();
  await Promise.all(waiting.map((reply) => assert.rejects(reply, /the connection closed/)));
  await assert.rejects(open(), { name: 'AbortError' });
});

test('ClientConnection rejects every further command once the server has closed the connection', async (t) => {
  const server = endWithTest(
    t,
    createServer((socket) => socket.end()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const connection = await ClientConnection.open(address, 60_000);
  await assert.rejects(connection.ask(['ping']), /the connection closed/);
  await assert.rejects(connection.ask(['ping']), /the connection closed/);
});

test('a connection collects the replies to a pipeline, and closes after an extra reply or bytes that are not RESP', async (t) => {
  const answers = [':1\r\n-ERR no\r\n', ':2\r\n:3\r\n', 'HTTP/1.1 400 Bad Request\r\n'];
  const server = endWithTest(
    t,
    createServer((socket) =>
      socket.on('error', () => {}).on('data', () => socket.write(answers.shift() ?? '')),
    ),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const open = () =>
    endWithTest(
      t,
      ClientConnection.open(
        { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
        60_000,
      ),
    );
  const connection = await open();
  assert.deepEqual(await connection.askAll([['one'], ['two']]), [
    integerReply(1),
    errorReply('ERR no'),
  ]);
  assert.equal(connection.isOpen, true);
  assert.deepEqual(await connection.ask(['three']), integerReply(2));
  assert.equal(connection.isOpen, false);
  await assert.rejects((await open()).ask(['four']), { foreignStart: 'HTTP/1.1 400 Bad' });
});

test('a login sends the user and the password in UTF-8, and nothing if there is neither', async () => {
  const sent: string[] = [];
  for (const credentials of [{ password: null }, { password: 'ä' }, { user: 'ö', password: null }])
    await logIn(credentials, async (words) => {
      sent.push(words.join(' '));
      return okReply;
    });
  assert.deepEqual(sent, ['auth \xc3\xa4', 'auth \xc3\xb6 ']);
});

test('a reply that is missing or of another type reads as empty', () => {
  const replies = [bulkReply('a'), integerReply(7), okReply, errorReply('ERR')];
  assert.deepEqual([...replies, undefined].map(stringIn), ['a', '', 'OK', '', '']);
  assert.deepEqual([...replies, undefined].map(integerIn), [0, 7, 0, 0, 0]);
  assert.deepEqual([...replies, undefined].flatMap(itemsIn), []);
  assert.deepEqual(
    [...fieldsIn(arrayReply(replies))],
    [
      ['a', replies[1]],
      ['OK', replies[3]],
    ],
  );
});
