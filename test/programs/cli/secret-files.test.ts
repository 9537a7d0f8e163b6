/** Tests how the files given to -secret-file and -password-file are read and validated. */

import assert from 'node:assert/strict';
import { chmod, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { isOpenToOthers } from '../../../src/node/platform/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { readPassword, readSecret } from '../../../src/programs/cli/shell/secret-files.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { textEncodings } from '../../helpers/text-encodings.ts';

async function fileWith(t: TestContext, text: string | Buffer, mode = 0o600): Promise<string> {
  const folder = temporaryFolder(t, 'secret');
  const file = join(folder, 'file');
  await writeFile(file, text);
  await chmod(file, mode);
  return file;
}

const secret = 'sixteen letters.';

for (const text of [secret, `${secret}\n`, `\n  ${secret}\r\n\n`]) {
  test(`a secret file that contains ${JSON.stringify(text)} is read without surrounding whitespace`, async (t) => {
    for (const mode of [0o600, 0o400]) {
      assert.equal(readSecret(await fileWith(t, text, mode), '-secret-file'), secret);
    }
  });
}

const refusals: readonly [what: string, text: string, mode: number, message: RegExp][] = [
  [
    'is too short',
    secret.slice(1),
    0o600,
    / holds fewer than 16 characters; make one with openssl /,
  ],
  ['is empty', ' \n', 0o600, / holds fewer than 16 characters/],
  ['the group can read', secret, 0o640, /other users of this machine; run chmod 600 /],
  ['everybody can read', secret, 0o644, /other users of this machine; run chmod 600 /],
];

for (const [what, text, mode, message] of refusals) {
  test(`a secret file that ${what} is rejected without revealing the secret`, async (t) => {
    const file = await fileWith(t, text, mode);
    // Windows has no modes, so it must not refuse a file because of one.
    if (isWindows && mode !== 0o600) return assert.equal(readSecret(file, '-secret-file'), secret);
    assert.throws(
      () => readSecret(file, '-secret-file'),
      (error: Error) => {
        assert.match(error.message, message);
        assert.ok(error.message.startsWith(`-secret-file ${file} `));
        return !error.message.includes('sixteen');
      },
    );
  });
}

test("a missing secret file, or a folder in its place, is reported with the flag's name", () => {
  for (const [file, code] of [
    ['/nowhere/secret', '(ENOENT): no such file'],
    [tmpdir(), '(EISDIR): it is a folder; give a file'],
  ] as const) {
    const message = `-secret-file ${file} can't be read ${code}`;
    assert.throws(() => readSecret(file, '-secret-file'), { code: 'LETO_BAD_OPTION', message });
  }
});

test('the password is the untrimmed first line of the password file, and must not be empty', async (t) => {
  assert.equal(readPassword(await fileWith(t, ' päss \r\nmore'), '-password-file').value, ' päss ');
  const empty = await fileWith(t, '\nmore');
  const message = `-password-file ${empty} has no password on its first line; write it there as plain text`;
  assert.throws(() => readPassword(empty, '-password-file'), { code: 'LETO_BAD_OPTION', message });
});

test('a password file that other users can read is rejected', async (t) => {
  const message = /^--password-file .* can be read by other users .*; run chmod 600 /;
  for (const mode of [0o640, 0o604]) {
    const file = await fileWith(t, 'sesame', mode);
    const read = () => readPassword(file, '--password-file');
    if (isWindows) assert.equal(read().value, 'sesame');
    else assert.throws(read, { message });
  }
});

test('a group-readable secret file is accepted only if root owns it and the process is not root', () => {
  const service = 1000;
  assert.ok(!isOpenToOthers({ mode: 0o100440, uid: 0, nlink: 1 }, service));
  for (const [mode, uid, ownUid] of [
    [0o444, 0, service],
    [0o460, 0, service],
    [0o440, service, service],
    [0o440, 0, 0],
  ] as const) {
    const isOpen = isOpenToOthers({ mode, uid, nlink: 1 }, ownUid);
    assert.equal(isOpen, !isWindows, `${mode.toString(8)} of ${uid}`);
  }
});

test('the permission check for secret files accepts an anonymous pipe, even a group-readable one', () => {
  assert.ok(!isOpenToOthers({ mode: 0o010660, uid: 501, nlink: 0 }, 501));
});

test('a secret or password is the text that an editor shows, however the file was saved', async (t) => {
  for (const [form, bytes] of textEncodings(`${secret}ä\n`)) {
    const file = await fileWith(t, bytes);
    assert.equal(readSecret(file, 'flag'), `${secret}ä`, form);
    assert.deepEqual(readPassword(file, 'flag'), { value: `${secret}ä`, warnings: [] }, form);
  }
});

test('a secret or password file that is binary or in another encoding is rejected', async (t) => {
  for (const bytes of [Buffer.from(`${secret}\xe4`, 'latin1'), Buffer.from(secret, 'utf16le')]) {
    const file = await fileWith(t, bytes);
    const message = `flag ${file} is not plain text in UTF-8; save it as UTF-8`;
    for (const read of [readSecret, readPassword])
      assert.throws(() => read(file, 'flag'), { message });
  }
});

const suspiciousPasswords = [
  ['horse ', /a space or an invisible character/],
  ['horse\u200b', /a space or an invisible character/],
  ['"horse"', /quotes around it/],
  ['horse # mine', /a comment/],
] as const;

test('quotes, comments and invisible characters in a password file count as part of the password, and cause a warning', async (t) => {
  for (const [value, cause] of suspiciousPasswords) {
    const { warnings, ...read } = readPassword(await fileWith(t, `${value}\r\n`), '-password-file');
    assert.deepEqual(read, { value });
    assert.match(warnings.join(), cause);
    assert.doesNotMatch(warnings.join(), /orse/);
  }
});

test('a password file in RTF, or with only a byte order mark, is rejected', async (t) => {
  for (const [text, message] of [
    ['{\\rtf1\\ansi\nhorse}', /has no password/],
    ['\ufeff\r\n', /has no password/],
  ] as const) {
    const file = await fileWith(t, text);
    assert.throws(() => readPassword(file, '-password-file'), { message });
  }
});
