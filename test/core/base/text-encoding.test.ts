/** Tests how the bytes of a text file become text. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { decodeText } from '../../../src/core/base/index.ts';

const bytes = (text: string) => Buffer.from(text, 'latin1');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

test('a text is decoded the same from UTF-8 and from UTF-16 with a byte order mark', () => {
  const text = 'one €\r\ntwo \ufffd\rthree\r\r\n}';
  const marked = `\ufeff${text}`;
  for (const file of [
    Buffer.from(text),
    Buffer.from(marked),
    utf16(marked),
    utf16(marked).swap16(),
  ])
    for (const mayBeCut of [false, true])
      assert.equal(decodeText(file, { mayBeCut }), 'one €\ntwo \ufffd\nthree\n}');
});

test('bytes in another encoding, or in a mix of encodings, are not guessed at', () => {
  for (const file of [
    bytes('caf\xe9\n'),
    utf16('no mark'),
    Buffer.concat([bytes('one\n'), utf16('two\n')]),
    utf16('\ufeff\ud800 '),
    gzipSync('text'),
  ])
    assert.equal(decodeText(file), null);
  assert.equal(decodeText(bytes('caf\xe9\n'), { mayBeCut: true }), null);
});

test('only a file that may be cut can end inside a character, or in zeros', () => {
  for (const file of ['caf\xc3', 'caf\0\0', 'caf\xc3\0', '\xff\xfec\0a\0f\0\xe9'].map(bytes)) {
    assert.equal(decodeText(file), null);
    assert.equal(decodeText(file, { mayBeCut: true }), 'caf');
  }
});
