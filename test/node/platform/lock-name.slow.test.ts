/** Tests the name of the abstract socket that locks a folder on Linux. */

import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { test } from 'node:test';
import { claimFolder } from '../../../src/node/platform/index.js';
import { temporaryFolder } from '../../helpers/resources.js';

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
