/** Tests which text files from users `readTextFile` decodes, and which it rejects. */

import assert from 'node:assert/strict';
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { readTextFile } from '../../../src/node/platform/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { textEncodings } from '../../helpers/text-encodings.ts';

const kind = { label: 'the lesson', bytesMax: 1024 ** 2, code: 'LETO_FILE_UNREADABLE' } as const;

function fileWith(t: TestContext, content: string | Buffer, name = 'file'): string {
  const file = join(temporaryFolder(t), name);
  writeFileSync(file, content);
  return file;
}

test('readTextFile returns the same text for every supported encoding and line ending', (t) => {
  const text = '# Wahl für 5 €\n\n- say: 選挙 😀 \ufffd\n';
  for (const [form, bytes] of textEncodings(text))
    assert.equal(readTextFile(fileWith(t, bytes), kind).trimEnd(), text.trimEnd(), form);
  for (const same of ['', '# a stray\0 byte'])
    assert.equal(readTextFile(fileWith(t, same), kind), same);
  assert.equal(readTextFile(fileWith(t, '\ufeffa\r\r\n\ufeffb'), kind), 'a\nb');
});

test('a line with invalid UTF-8 is decoded as Windows-1252, and the other lines as UTF-8', (t) => {
  const bytes = Buffer.concat([
    Buffer.from('für\n'),
    Buffer.from('\x93f\xfcr\x94 \x80\x9f', 'latin1'),
  ]);
  assert.equal(readTextFile(fileWith(t, bytes), kind), 'für\n“für” €Ÿ');
});

test('a file that is not plain text is rejected with an error that names its format', (t) => {
  for (const [content, message] of [
    ['{\\rtf1\\ansi hello}', /^the lesson .*file is rich text \(RTF\); save it as plain text/],
    ['PK\x03\x04\0', /is a ZIP archive or a word processor document/],
    [gzipSync('hello'), /is compressed with gzip/],
    [Buffer.alloc(100), /is a binary file/],
    [Buffer.from('a line in UTF-8, and then\ni\0d\0\n\0'), /mixes encodings/],
  ] as const) {
    assert.throws(() => readTextFile(fileWith(t, content), kind), { code: kind.code, message });
  }
});

test('readTextFile reads a file of exactly the size limit, and rejects a larger one', (t) => {
  const file = fileWith(t, 'x'.repeat(kind.bytesMax));
  assert.equal(readTextFile(file, kind).length, kind.bytesMax);
  truncateSync(file, kind.bytesMax + 1);
  assert.throws(() => readTextFile(file, kind), { message: /file is larger than 1 MiB; / });
});

test('the error for a missing file suggests an existing file with .txt appended to the name', (t) => {
  const file = fileWith(t, '', 'leto.conf.txt');
  const message = /leto\.conf can't be read \(ENOENT\): no such file, but there is .*conf\.txt$/;
  assert.throws(() => readTextFile(file.slice(0, -4), kind), { message });
});
