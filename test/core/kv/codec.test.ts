/** Tests the format of commands in log entries. For snapshots see restorer.test.ts. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertPresent } from '../../../src/core/base/index.ts';
import {
  allCommands,
  type Command,
  type CommandMetadata,
  decodeCommand,
  decodeStart,
  encodeCommand,
  findCommand,
  sessionIdBytesMax,
} from '../../../src/core/kv/index.ts';
import { decodeMetadata } from '../../../src/core/kv/machine/codec.ts';
import { fc } from '../../helpers/fast-check.ts';
import { plain } from './transcript.ts';

const specs = [...allCommands()];

/** Arbitrary bytes, some of them long enough for a length of two or three bytes. */
const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 300 }).map((array) => String.fromCharCode(...array)),
  fc.integer({ min: 120, max: 20_000 }).map((length) => '\u00ff'.repeat(length)),
);

const command: fc.Arbitrary<Command> = fc.record({
  spec: fc.constantFrom(...specs),
  args: fc.array(bytes, { maxLength: 5 }),
  database: fc.constantFrom(0, 0, 1, 15),
});

const wholeNumber = fc.oneof(fc.nat(300), fc.maxSafeNat());
const id = bytes.filter(({ length }) => length > 0 && length <= sessionIdBytesMax);
const plainObject = { noNullPrototype: true };
const session = fc.record({ id, serial: wholeNumber }, plainObject);
const envelope: fc.Arbitrary<CommandMetadata> = fc.record(
  { logTimeMs: wholeNumber, session: fc.option(session), dateMs: wholeNumber },
  { ...plainObject, requiredKeys: ['logTimeMs', 'session'] },
);

test('a command with arbitrary bytes round-trips through encodeCommand and decodeCommand', async () => {
  await fc.assert(
    fc.property(command, envelope, (given, around) => {
      const data = encodeCommand(given, around);
      const decoded = { ...given, ...around, argCount: given.args.length };
      assert.deepEqual(decodeCommand(data), decoded);
      const { logTimeMs, session, dateMs } = decodeMetadata(data, given);
      assert.deepEqual({ dateMs: undefined, ...around }, { logTimeMs, session, dateMs });
    }),
  );
});

test('a command with 1,000 arguments round-trips through encodeCommand and decodeCommand', () => {
  const [spec] = specs;
  assert.ok(spec);
  const args = Array.from({ length: 1000 }, (_, at) => `${at}`);
  assert.deepEqual(decodeCommand(encodeCommand({ spec, args }, plain)).args, args);
});

test('an encoded command contains only character codes below 256', async () => {
  await fc.assert(
    fc.property(command, envelope, (given, around) => {
      for (const char of encodeCommand(given, around)) assert.ok(char <= '\u00ff');
    }),
  );
});

test('the log encoding of a command matches fixed reference bytes', () => {
  const spec = specs.find(({ name }) => name === 'set');
  assert.ok(spec);
  const command = { spec, args: ['key', 'v'.repeat(200)] };
  const tail = `\u0002\u0003set\u0003key\u00c8\u0001${'v'.repeat(200)}`;
  assert.equal(encodeCommand(command, plain), `\u0001\u0000\u0000${tail}`);
  const around = { logTimeMs: 300, session: { id: 'me', serial: 7 } };
  assert.equal(encodeCommand(command, around), `\u0001\u00ac\u0002\u0002me\u0007${tail}`);
  const dated = { ...command, database: 3 };
  assert.equal(
    encodeCommand(dated, { ...around, dateMs: 301 }),
    `\u0005\u0003\u00ad\u0002\u00ac\u0002\u0002me\u0007${tail}`,
  );
});

test('encodeCommand prefixes a command with the memory limit and the version of the command semantics, in that order', () => {
  const command = { spec: assertPresent(findCommand('copy'), 'copy'), args: ['a', 'b'] };
  const metadata = { ...plain, ruleSet: 2, usedBytesMax: 300 };
  const data = encodeCommand(command, metadata);
  assert.equal(data, `\u0007\u00ac\u0002\u0006\u0002${encodeCommand(command, plain)}`);
  assert.deepEqual(decodeCommand(data), { ...command, ...metadata, database: 0, argCount: 2 });
});

test('decodeCommand throws an assertion error for a command truncated at any position', async () => {
  await fc.assert(
    fc.property(command, envelope, fc.nat(), (given, around, at) => {
      const data = encodeCommand(given, around);
      const cut = data.slice(0, at % data.length);
      assert.throws(() => decodeCommand(cut), { code: 'LETO_ASSERTION' });
    }),
  );
});

test('decodeCommand throws an assertion error for trailing bytes after a command', async () => {
  await fc.assert(
    fc.property(command, envelope, fc.nat(255), (given, around, extra) => {
      const data = encodeCommand(given, around) + String.fromCharCode(extra);
      assert.throws(() => decodeCommand(data), { code: 'LETO_ASSERTION' });
    }),
  );
});

test('decoding a log entry from a newer version throws LETO_DATA_FOREIGN with recovery advice', () => {
  const newer: readonly (readonly [data: string, message: RegExp])[] = [
    [
      '\u000a\u0000\u0000\u0000\u0006dbsize',
      /^the log holds an entry of format 10, which only a newer/,
    ],
    [
      '\u0001\u0000\u0000\u0000\u0004nope',
      /^the log holds the command nope, .* start this node again/,
    ],
  ];
  for (const [data, message] of newer) {
    assert.throws(() => decodeCommand(data), { code: 'LETO_DATA_FOREIGN', message });
  }
  assert.throws(() => decodeCommand(''), { code: 'LETO_ASSERTION' });
});

test('encodeCommand rejects a negative or fractional timestamp, and a client session with an invalid id or serial number', () => {
  const [spec] = specs;
  assert.ok(spec);
  const id = 'i'.repeat(sessionIdBytesMax + 1);
  const wrong: CommandMetadata[] = [
    { ...plain, logTimeMs: 0.5 },
    { ...plain, logTimeMs: -1 },
    { ...plain, session: { id: '', serial: 1 } },
    { ...plain, session: { id, serial: 1 } },
    { ...plain, session: { id: 'me', serial: 2 ** 53 } },
  ];
  for (const around of wrong) {
    assert.throws(() => encodeCommand({ spec, args: [] }, around), { code: 'LETO_ASSERTION' });
  }
});

test('the first arguments of a command can be decoded without the others', () => {
  const spec = assertPresent(findCommand('del'), 'there is no DEL');
  const data = encodeCommand({ spec, args: ['a', 'b', 'c'] }, { logTimeMs: 5, session: null });
  const { args, argCount } = decodeStart(data, 2);
  assert.deepEqual([args, argCount], [['a', 'b'], 3]);
  assert.deepEqual(decodeStart(data.slice(0, -1), 2).args, ['a', 'b']);
  assert.deepEqual(decodeStart(data, 4).args, ['a', 'b', 'c']);
});
