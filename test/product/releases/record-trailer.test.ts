/** Reads a segment whose last record has a trailer of version 1. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { storeMarkOf } from '../../../src/node/storage/log/log-record.ts';
import { firstStart } from '../../../src/node/storage/log/log-start.ts';
import { readSegments } from '../../../src/node/storage/log/read-segments.ts';
import { segmentPath } from '../../../src/node/storage/log/segment-file.ts';
import { nothingSynced } from '../../../src/node/storage/log/synced-mark.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { fixtureBytes } from './format-fixtures.ts';

test('a stored trailer still tells a torn last record from a damaged one', async (t) => {
  const folder = temporaryFolder(t);
  const lastIndexAfterZeros = async (from: number, length: number) => {
    const segment = fixtureBytes('76084ef', 'segment-with-trailer.gz');
    writeFileSync(segmentPath(folder, 1), segment.fill(0, from, from + length));
    const log = await readSegments(folder, storeMarkOf('fixture'), firstStart(), nothingSynced);
    return log.runs.lastIndex;
  };
  assert.equal(await lastIndexAfterZeros(2048, 0), 2);
  assert.equal(await lastIndexAfterZeros(2048, 512), 1);
  await assert.rejects(lastIndexAfterZeros(2048, 1), /record 2 .* was written completely/);
});
