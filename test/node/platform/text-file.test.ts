/** Tests which text files from users `readTextFile` decodes, and which it rejects. */

import assert from 'node:assert/strict';
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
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
  assert.equal(readTextFile(fileWith(t, ''), kind), '');
  assert.equal(readTextFile(fileWith(t, '\ufeffa\r\r\n\ufeffb'), kind), 'a\nb');
});

test('a file in another encoding is rejected with the advice to save it as UTF-8', (t) => {
  const file = fileWith(t, Buffer.from('caf\xe9', 'latin1'));
  const message = `the lesson ${file} is not plain text in UTF-8; save it as UTF-8`;
  assert.throws(() => readTextFile(file, kind), { code: kind.code, message });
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
