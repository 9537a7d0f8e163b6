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
      assert.equal(readSecret(await fileWith(t, text, mode), '-secret-file').value, secret);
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
    if (isWindows && mode !== 0o600)
      return assert.equal(readSecret(file, '-secret-file').value, secret);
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
  const message = `-password-file ${empty} has no password on its first line`;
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

test("a non-UTF-8 secret or password file yields two values: one decoded as UTF-8, one in the file's own encoding", async (t) => {
  for (const [form, bytes] of textEncodings(`${secret}\n`)) {
    const file = await fileWith(t, bytes);
    const literal = bytes.toString('utf8');
    for (const [read, value] of [
      [readPassword(file, '-password-file'), literal.split(/\r?\n/)[0]],
      [readSecret(file, '-secret-file'), literal.trim()],
    ] as const) {
      const alias = value === secret ? null : secret;
      assert.deepEqual(read, { value, alias, warnings: [] }, form);
    }
  }
});

const suspiciousPasswords: readonly [
  bytes: Buffer,
  value: string,
  alias: string | null,
  cause: RegExp,
][] = [
  [Buffer.from('horse \r\n'), 'horse ', null, /a space or an invisible character/],
  [Buffer.from('horse\u200b'), 'horse\u200b', null, /a space or an invisible character/],
  [Buffer.from('"horse"'), '"horse"', null, /quotes around it/],
  [Buffer.from('horse # mine'), 'horse # mine', null, /a comment/],
  [Buffer.from('horse\xe4\x80', 'latin1'), 'horse\ufffd', 'horseä€', /read as Windows-1252/],
  [Buffer.from('h\rorse\0\0\x01'), 'h\rorse\0\0\x01', null, /is a binary file/],
];

test('quotes, comments and invisible characters in a password file count as part of the password, and cause a warning', async (t) => {
  for (const [bytes, value, alias, cause] of suspiciousPasswords) {
    const { warnings, ...read } = readPassword(await fileWith(t, bytes), '-password-file');
    assert.deepEqual(read, { value, alias });
    assert.match(warnings.join(), cause);
    assert.doesNotMatch(warnings.join(), /orse/);
  }
});

test('a password file in RTF, or with only a byte order mark, is rejected', async (t) => {
  for (const [text, message] of [
    ['{\\rtf1\\ansi\nhorse}', /is rich text/],
    ['\ufeff\r\n', /has no password/],
  ] as const) {
    const file = await fileWith(t, text);
    assert.throws(() => readPassword(file, '-password-file'), { message });
  }
});

test('a secret that is too short when decoded as UTF-16 causes a warning, and only its UTF-8 decoding is used', async (t) => {
  const bytes = Buffer.from('\ufeffonly nine', 'utf16le');
  const { warnings, ...read } = readSecret(await fileWith(t, bytes), '-secret-file');
  assert.deepEqual(read, { value: bytes.toString('utf8'), alias: null });
  assert.match(warnings.join(), /fewer than 16 characters/);
});
