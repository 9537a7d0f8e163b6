/**
 * Tests the cache of encoded entries: each entry is encoded once, and cached bytes are never used
 * for other entries.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import type { Entry, LogIndex, Term } from '../../../src/core/raft/index.ts';
import {
  ByteReader,
  ByteWriter,
  readEntryRun,
  writeEntryRun,
} from '../../../src/node/codec/index.ts';

function entriesOf(first: number, count: number, term: number, text = 'entry'): Entry[] {
  return Array.from({ length: count }, (_, at) => ({
    index: (first + at) as LogIndex,
    term: term as Term,
    kind: at === 0 ? 'noop' : 'command',
    data: `${text} ${at} of term ${term}`,
  }));
}

function encode(entries: readonly Entry[]): string {
  const writer = new ByteWriter();
  writeEntryRun(writer, entries);
  return writer.takeString();
}

const decode = (bytes: string) => readEntryRun(new ByteReader(bytes));

function forbidEncoding(entries: readonly Entry[]): void {
  const get = () => assert.fail('an entry was encoded again');
  for (const entry of entries) Object.defineProperty(entry, 'data', { get });
}

test('log entries that were encoded for one peer are not encoded a second time for another peer', () => {
  const entries = entriesOf(1, 5, 1);
  const bytes = encode(entries);
  forbidEncoding(entries);
  assert.equal(encode([...entries]), bytes);
});

test('encoding log entries that were just decoded reuses the received bytes', () => {
  const messages = [entriesOf(1, 3, 1), entriesOf(4, 2, 2)];
  const received = messages.flatMap((entries) => decode(encode(entries)));
  forbidEncoding(received);
  assert.deepEqual(decode(encode(received)), messages.flat());
});

test('the encoding cache does not confuse log entries that differ only in their commands', () => {
  encode(entriesOf(1, 3, 1));
  const others = entriesOf(1, 3, 1, 'other');
  assert.deepEqual(decode(encode(others)), others);
});

test('the encoding cache never returns stale bytes for log entries that were overwritten', () => {
  const prng = new Prng(1);
  let log = entriesOf(1, 6, 1);
  for (let term = 2; term < 500; term += 1) {
    const kept = prng.below(log.length);
    log = [...log.slice(0, kept), ...entriesOf(kept + 1, 6 - kept, term)];
    for (let count = 0; count < 3; count += 1) {
      const slice = log.slice(prng.below(3), 3 + prng.below(4));
      assert.deepEqual(decode(encode(slice)), slice);
    }
  }
});
