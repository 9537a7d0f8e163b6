/** Tests the deletion of temporary folders whose creator's pid is in use, but with another start time. */

import assert from 'node:assert/strict';
import { existsSync, rmdirSync } from 'node:fs';
import { Server } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { deleteAbandonedFolders } from '../../../src/engines/cluster/data/temporary-folders.ts';
import { creators, leaveFolder, usePrivateTmpdir, whileLocked } from './left-folders.ts';

const skip = process.platform !== 'linux' && 'only Linux tells the start time of a process';
const creator = creators.withOtherStart;

test('if the start time differs, the lock decides', { skip }, async (t) => {
  usePrivateTmpdir(t);
  const folder = leaveFolder(`${creator}_abcdef`);
  await whileLocked(folder, deleteAbandonedFolders);
  assert.ok(existsSync(folder));
  await deleteAbandonedFolders();
  assert.ok(!existsSync(folder));
});

test('a folder is kept if its creator may not have locked it', { skip }, async (t) => {
  usePrivateTmpdir(t);
  const justCreated = leaveFolder(`${creator}_abcdef`);
  rmdirSync(join(justCreated, 'n1'));
  await deleteAbandonedFolders();
  assert.ok(existsSync(justCreated));
});

test('where locks are forbidden, only a free pid allows a deletion', { skip }, async (t) => {
  usePrivateTmpdir(t);
  const folders = [`${creator}_abcdef`, `${creators.gone}_abcdef`].map(leaveFolder);
  t.mock.method(Server.prototype, 'listen', () => {
    throw Object.assign(new Error('forbidden by a sandbox'), { code: 'EPERM' });
  });
  await deleteAbandonedFolders();
  assert.deepEqual(folders.map(existsSync), [true, false]);
});
