/** What happens to an output file that a command cannot write completely. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { writeWhole } from '../../../src/node/platform/index.ts';
import { OutputFile } from '../../../src/programs/cli/shell/output-file.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { cannotMount, mount } from '../../helpers/small-disk.ts';

test('overwriting an output file on a full disk keeps the old file and leaves no partial one', {
  skip: cannotMount(),
}, async (t) => {
  const disk = temporaryFolder(t, 'disk');
  atEnd(t, () => spawnSync('umount', ['--lazy', disk]));
  assert.ok(mount('-o', 'size=1m', 'tmpfs', disk));
  const path = join(disk, 'history');
  writeFileSync(path, 'old');
  const file = await OutputFile.open(path, '--history');
  await assert.rejects(file.write('x'.repeat(2_000_000)), {
    code: 'LETO_DATA_UNWRITABLE',
    message: `can't write to ${path} (ENOSPC); choose another --history`,
  });
  await file.close();
  assert.equal(readFileSync(path, 'utf8'), 'old');
  assert.deepEqual(readdirSync(disk), ['history']);
});

test('an output file can be written through a symlink or to /dev/null', async (t) => {
  const folder = temporaryFolder(t, 'links');
  const [path, link] = [join(folder, 'file'), join(folder, 'link')];
  writeFileSync(path, 'old');
  symlinkSync(path, link);
  await writeWhole(link, 'new');
  assert.equal(readFileSync(path, 'utf8'), 'new');
  await writeWhole('/dev/null', 'gone');
});
