/** Tests the abstract socket that locks a folder on Linux. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { claimFolder } from '../../../src/node/platform/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

const onLinux = { skip: process.platform !== 'linux' && 'only Linux has abstract sockets' };

test(
  "a folder's lock socket has a name of the full 108 bytes, so that Node versions cannot pad it differently",
  onLinux,
  async (t) => {
    const folder = temporaryFolder(t);
    const { dev, ino } = statSync(folder, { bigint: true });
    const claim = await claimFolder(folder);
    const names = readFileSync('/proc/net/unix', 'latin1').split(/\s/);
    await claim?.release();
    assert.ok(names.includes(`@leto-folder-${dev}-${ino}`.padEnd(108, '.')));
  },
);

test('only one worker of node:cluster gets the lock on a folder', onLinux, (t) => {
  const program = fileURLToPath(new URL('./claim-in-workers.ts', import.meta.url));
  const printed = execFileSync(process.execPath, [program, temporaryFolder(t)], {
    timeout: 50_000,
  });
  assert.equal(`${printed}`, 'true\nfalse\n');
});
