/** Tests how the encoding of a text file is detected. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeText, describeConversion, textFormOf } from '../../../src/core/base/index.ts';

const bytes = (text: string) => Buffer.from(text, 'latin1');

test('a text is decoded the same from UTF-8 and UTF-16, with or without a byte order mark', () => {
  for (const mark of ['', '\ufeff']) {
    const text = `${mark}one €\r\n${mark}two\rthree\r\r\n`;
    const wide = () => Buffer.from(text, 'utf16le');
    const files = { 'utf-8': Buffer.from(text), 'utf-16le': wide(), 'utf-16be': wide().swap16() };
    for (const [encoding, file] of Object.entries(files)) {
      assert.deepEqual(textFormOf(file), { encoding, problem: null });
      assert.equal(decodeText(file), 'one €\ntwo\nthree\n');
    }
  }
});

test('only a line that is not valid UTF-8 is read as Windows-1252', () => {
  assert.equal(
    decodeText(bytes('\xff\x80\x9f\xa0\n\xc3\xa9\n\xef\xbf\xbd\n\xefa\xbd')),
    'ÿ€Ÿ\xa0\né\n\ufffd\nïa½',
  );
});

test('a file is binary if it has a NUL, and more than two and more than 1% control characters', () => {
  const problemOf = (text: string) => `${textFormOf(bytes(text)).problem}`;
  for (const text of ['text\0\x01\n\t', '\x1b\x1b\x1b', '\0\0\0'.padEnd(300)])
    assert.equal(problemOf(text), 'null');
  for (const text of ['text\0\x01\x02', '\0\0\0'.padEnd(299)])
    assert.match(problemOf(text), /binary/);
  assert.match(problemOf('{\\rtf1'), /rich text/);
  assert.match(problemOf('PK\x03\x04'), /ZIP/);
  assert.match(problemOf('\x1f\x8b\x08'), /gzip/);
});

test('a change of encoding or of line ends by an editor is named', () => {
  for (const [text, lineEnd, change] of [
    ['a\r\nb\n', '\r\n', undefined],
    ['a', '\r\n', undefined],
    ['a\r\n', '\n', 'git or an editor changed its line ends'],
    ['a\r\r\n', '\r\n', 'git or an editor changed its line ends'],
    ['\xff\xfea\0', '\n', 'it was saved as UTF-16'],
    ['\xef\xbb\xbfa\n', '\n', 'an editor added a byte order mark'],
  ] as const)
    assert.equal(describeConversion(bytes(text), lineEnd)?.split(';')[0], change);
});
