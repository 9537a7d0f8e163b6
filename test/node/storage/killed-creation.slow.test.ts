/** Kills a process at varying moments while it creates a data folder. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../helpers/resources.ts';
import { dataOptions, withData } from './fixtures.ts';
import { startWriter } from './start-writer.ts';

test('a node can open its data folder even if an earlier process was killed while creating the folder', async (t) => {
  let interrupted = 0;
  // On a busy machine the first kills may all come after the creation has finished, so allow extra
  // rounds.
  for (let round = 0; round < 16 || (interrupted === 0 && round < 160); round += 1) {
    const options = dataOptions(join(temporaryFolder(t), 'n1'));
    const writer = startWriter(t, options);
    // Wait until the folder exists, then wait a little longer in each round, so that the kills hit different stages of
    // the creation.
    while (!existsSync(options.folder)) await new Promise((resolve) => setImmediate(resolve));
    for (let wait = 0; wait < (round % 16) * 4; wait += 1) readdirSync(options.folder);
    writer.kill('SIGKILL');
    await once(writer, 'exit');
    if (!existsSync(join(options.folder, 'node.json'))) interrupted += 1;
    await withData(options, ({ store }) => store.load());
  }
  assert.ok(interrupted > 0, 'no kill came in the middle of a creation');
});
