/**
 * Tests the parts of export and import that need no server: parsing the URL or file argument, reading unusual keys, and
 * counting the keys that must exist after a copy.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  okReply,
} from '../../../src/core/base/index.ts';
import type { RespReply } from '../../../src/node/client/index.ts';
import { readUrlOrFile } from '../../../src/programs/export/index.ts';
import { KeyReader } from '../../../src/programs/export/key-reader.ts';
import { KeyTally } from '../../../src/programs/export/key-tally.ts';
import type { CopyStep } from '../../../src/programs/export/steps.ts';

test('import and export distinguish Redis URLs from file paths, and reject invalid URLs without printing passwords', () => {
  const address = { host: '::1', port: 6379, usesTls: true, user: 'a@b' };
  assert.deepEqual(readUrlOrFile('rediss://a%40b@[::1]/0'), address);
  for (const file of ['data.resp', 'C:\\data.resp', './host:6379', 'redis'])
    assert.equal(readUrlOrFile(file), null);
  const refusals = {
    'redis://:horse@host': /shows in ps/,
    'redis://user:horse/#?@host': /shows in ps/,
    'redis://host?password=horse': /shows in ps/,
    'redis://host/3': /all databases/,
    'redis:/host': /must have the form/,
    'http://host': /must have the form/,
    'user:horse@localhost:6379': /write a server as redis:/,
  };
  for (const [text, message] of Object.entries(refusals)) {
    const isRight = (error: Error) => message.test(error.message) && !/horse/.test(error.message);
    assert.throws(() => readUrlOrFile(text), isRight, text);
  }
});

/**
 * Reads the key `k` from a fake server. Each command gets the next reply from its list, and the
 * last reply repeats.
 */
async function stepsFrom(replies: Record<string, RespReply[]>): Promise<CopyStep[]> {
  const answer = ([name = '']: readonly string[]) => {
    const isLength = /LEN$|^EXISTS$/.test(name);
    const left = replies[name] ?? [isLength ? integerReply(1) : errorReply('ERR unknown command')];
    return (left.length > 1 ? left.shift() : left[0]) as RespReply;
  };
  const reader = await KeyReader.of({ label: 'a server', askAll: async (all) => all.map(answer) });
  const steps: CopyStep[] = [];
  for await (const piece of reader.read(['k'])) steps.push(...piece);
  return steps;
}

const texts = (...words: string[]) => arrayReply(words.map(bulkReply));

test('copying data reports Redis module keys and hash field TTLs as unsupported instead of silently dropping them', async () => {
  const PTTL = [integerReply(-1)];
  assert.deepEqual(await stepsFrom({ TYPE: [bulkReply('ReJSON-RL')], PTTL }), [
    { what: 'keys of type ReJSON-RL', name: 'k' },
  ]);
  const hash = {
    TYPE: [bulkReply('hash')],
    HSCAN: [arrayReply([bulkReply('0'), texts('f', 'v')])],
    HPTTL: [okReply, arrayReply([integerReply(500)])],
  };
  assert.deepEqual(await stepsFrom({ ...hash, PTTL }), [
    ['DEL', 'k'],
    { what: 'TTLs of hash fields', name: 'k' },
    ['HMSET', 'k', 'f', 'v'],
  ]);
});

test('an export rereads a key whose type changes mid-read, and saves its new value and expiry time', async () => {
  const steps = await stepsFrom({
    TYPE: [bulkReply('list'), bulkReply('string')],
    LRANGE: [errorReply('WRONGTYPE')],
    GET: [bulkReply('v')],
    TIME: [texts('1000', '5000')],
    PTTL: [integerReply(70)],
  });
  assert.deepEqual(steps.slice(-3), [
    ['DEL', 'k'],
    ['SET', 'k', 'v'],
    ['PEXPIREAT', 'k', '1000075'],
  ]);
});

test('a key that expires between the reads of its value and its TTL is copied as already expired', async () => {
  const replies = { TYPE: [bulkReply('string')], GET: [bulkReply('v')], PTTL: [integerReply(-2)] };
  assert.deepEqual((await stepsFrom(replies)).at(-1), ['PEXPIREAT', 'k', '1']);
});

test('an import counts how many of the copied keys have expired by a given time, and how many remain', () => {
  const tally = new KeyTally(100_000);
  for (const dateMs of [1, 103_000, 110_500, 200_000, 2 ** 60]) {
    tally.addKey();
    tally.addExpiry(dateMs);
  }
  assert.deepEqual([tally.expiredBy(110_000), tally.remainingAt(110_000)], [2, 2]);
});
