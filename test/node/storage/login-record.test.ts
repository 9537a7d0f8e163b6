/** The record of what a node's clients needed, and which starts it refuses. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { LoginKind } from '../../../src/core/control/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { databaseName, readLogin, recordLogin } from '../../../src/node/storage/index.ts';
import { loginRecordName } from '../../../src/node/storage/login-record.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { readFiles } from '../../product/releases/data-fixture.ts';
import { dataOptions } from './fixtures.ts';

test('data opens to more clients than before only if the user asks for it, and a refusal changes no file', async (t) => {
  const folder = temporaryFolder(t);
  const open = async (kind: LoginKind | null, isNoneAsked: boolean) => {
    const login = { kind, isNoneAsked, dashes: '-' } as const;
    await (await DataFolder.open(dataOptions(folder, { login }))).close();
    assert.equal(readLogin(join(folder, databaseName)), kind);
  };
  const byStrictness = [null, 'certificate', 'password'] as const;
  for (const [hadAt, had] of byStrictness.entries())
    for (const [at, kind] of byStrictness.entries()) {
      await open(had, true);
      if (at >= hadAt) {
        await open(kind, false);
        continue;
      }
      const files = readFiles(folder);
      const flag = had === 'password' ? '-password-file' : '-tls-ca';
      const message = new RegExp(`^clients needed .* ${flag}, or -no-password`);
      await assert.rejects(open(kind, false), { code: 'LETO_BAD_OPTION', message });
      assert.deepEqual(readFiles(folder), files);
    }
});

test('a record that a crash has cut at any byte still keeps the data closed, and a newer one is refused', (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, loginRecordName);
  recordLogin(folder, 'certificate');
  const text = readFileSync(path, 'utf8').trim();
  for (let length = 0; length < text.length; length += 1) {
    writeFileSync(path, text.slice(0, length));
    assert.equal(readLogin(folder), 'password');
  }
  writeFileSync(path, '{"formatVersion":99}');
  assert.throws(() => recordLogin(folder, null), { code: 'LETO_DATA_FOREIGN' });
});
