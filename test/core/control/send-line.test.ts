import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toUtf8 } from '../../../src/core/base/index.ts';
import {
  checkAmounts,
  readSendLine,
  writeSendLine,
} from '../../../src/core/control/verbs/send-line.ts';
import { fc } from '../../helpers/fast-check.ts';

test('the `send` subcommand accepts semicolon-separated Redis commands, quoted words and <N bytes> placeholders', () => {
  assert.deepEqual(readSendLine(`set a 'b; c';get "a" ; set z <3 bytes>;`), [
    ['set', 'a', 'b; c'],
    ['get', 'a'],
    ['set', 'z', '000'],
  ]);
  assert.throws(() => readSendLine(' ; '), /give a Redis command/);
  assert.throws(() => readSendLine('set a "b'), /a quote is not closed/);
  assert.throws(() => readSendLine('set a <99999999 bytes>'), /at most 10000000 bytes/);
});

test('quoted words support the escape sequences of redis-cli', () => {
  assert.deepEqual(readSendLine(String.raw`mset "a \"b\"; c" "\n\xffé" 'it\'s' '\n'`), [
    ['mset', 'a "b"; c', '\n\xff\xc3\xa9', "it's", '\\n'],
  ]);
  assert.throws(() => readSendLine(String.raw`set a "b\"`), /a quote is not closed/);
});

test('Redis commands formatted for the `send` subcommand parse back unchanged, and are safe inside double quotes in a shell', async () => {
  const unit = fc.oneof(fc.constantFrom(...'$`"\'\\%!;&|<>^u0“'), fc.string({ unit: 'binary' }));
  const word = fc.string({ unit, minLength: 1 }).filter((text) => text !== '');
  const commands = fc.array(fc.array(word, { minLength: 1, maxLength: 3 }), { minLength: 1 });
  await fc.assert(
    fc.property(commands, (given) => {
      const line = writeSendLine(given);
      assert.doesNotMatch(line, /[$`"%!&|<>^“”„\p{Cc}]|\\(?!u)/u);
      assert.deepEqual(
        readSendLine(line),
        given.map((words) => words.map(toUtf8)),
      );
    }),
    { numRuns: 30 },
  );
});

test('a line may send 100,000 commands and 256 MiB, in values of up to 10 MB', () => {
  checkAmounts([['a'], ['b']], 50_000);
  assert.throws(() => checkAmounts([['a'], ['b']], 50_001), /at most 100000 commands/);
  checkAmounts([['set', '<1048573 bytes>']], 256);
  assert.throws(() => checkAmounts([['set', '<1048574 bytes>']], 256), /at most 268435456 bytes/);
  checkAmounts([['<10000000 bytes>']], 1);
  assert.throws(() => readSendLine('set a <10000001 bytes>'), /at most 10000000 bytes/);
});
