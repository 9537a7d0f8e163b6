/** Tests which temporary folders a starting cluster deletes. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import {
  createTemporaryFolder,
  deleteAbandonedFolders,
  deleteTemporaryFolder,
} from '../../../src/engines/cluster/data/temporary-folders.ts';
import { claimFolder } from '../../../src/node/platform/index.ts';
import { atEnd } from '../../helpers/resources.ts';
import { creators, leaveFolder, usePrivateTmpdir, whileLocked } from './left-folders.ts';

test('a temporary folder is deleted if its creator is gone, but not if it runs or is on another host', async (t) => {
  usePrivateTmpdir(t);
  const { gone, running, foreign } = creators;
  const deleted = leaveFolder(`${gone}_abcdef`);
  const kept = [`${running}_abcdef`, `${foreign}_abcdef`, `${gone}_abcdef-copy`].map(leaveFolder);
  await deleteAbandonedFolders();
  assert.deepEqual([deleted, ...kept].filter(existsSync), kept);
});

test('the data that a dead process left is kept while another cluster or node uses it', async (t) => {
  usePrivateTmpdir(t);
  const folder = leaveFolder(`${creators.gone}_abcdef`);
  for (const used of [folder, join(folder, 'n1')]) {
    await whileLocked(used, deleteAbandonedFolders);
    assert.ok(existsSync(used), used);
  }
  await deleteAbandonedFolders();
  assert.ok(!existsSync(folder));
});

test('a temporary folder is locked while it is in use', async (t) => {
  const folder = await createTemporaryFolder();
  atEnd(t, () => deleteTemporaryFolder(folder));
  assert.equal(await claimFolder(folder), null);
});
