import assert from 'node:assert/strict';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { BackgroundLog } from '../../../src/programs/cli/cluster/up/background-log.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

const mebibyte = 1024 * 1024;

test("a background cluster's log is rotated to up.log.1 at 8 MiB", (t) => {
  const path = join(temporaryFolder(t), 'up.log');
  writeFileSync(path, 'small');
  const log = new BackgroundLog(path);
  log.lineWritten();
  assert.equal(readFileSync(path, 'utf8'), 'small');
  assert.ok(!existsSync(`${path}.1`));
  writeFileSync(path, 'x'.repeat(8 * mebibyte));
  for (let line = 0; line < 500; line += 1) log.lineWritten();
  assert.deepEqual([statSync(path).size, statSync(`${path}.1`).size], [0, 8 * mebibyte]);
});

test('a log that cannot be rotated does not stop the cluster', (t) => {
  const log = new BackgroundLog(join(temporaryFolder(t), 'deleted.log'));
  assert.doesNotThrow(() => log.lineWritten());
});
