import assert from 'node:assert/strict';
import { existsSync, rmdirSync } from 'node:fs';
import files from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { makeClusterHome } from '../../../src/engines/cluster/socket/home.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { replaceBuiltIn, setVariable } from './fakes.ts';

test('a cluster gets its folder although another deletes the empty home folder at that moment', async (t) => {
  const home = temporaryFolder(t);
  setVariable(t, 'LETO_CLUSTER_HOME', home);
  const { mkdir } = files;
  let isDeleted = false;
  replaceBuiltIn(t, files, 'mkdir', (...args: Parameters<typeof mkdir>) => {
    if (!isDeleted) rmdirSync(home);
    isDeleted = true;
    return mkdir(...args);
  });
  await makeClusterHome('second');
  assert.ok(isDeleted && existsSync(join(home, 'second')));
});
