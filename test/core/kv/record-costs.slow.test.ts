/**
 * Checks that the costs which released-costs.test.ts expects are those of the latest release.
 * `RECORD=1 npm test -- kv/record-costs` records them again.
 */

import { join } from 'node:path';
import { test } from 'node:test';
import { build } from 'esbuild';
import { latestRelease } from '../../product/releases/format-fixtures.js';
import { releaseBuild } from '../../product/releases/release-build.js';
import { checkRecording } from './recordings.js';
import { costsOf } from './released-costs.js';

const modules = ['index', 'commands/scripts/command-steps', 'costs/estimated-visits'];

test('commands have the recorded costs in the latest release', async () => {
  const { outputFiles } = await build({
    stdin: {
      contents: modules.map((name) => `export * from './${name}.js';`).join('\n'),
      resolveDir: join(await releaseBuild(latestRelease), 'src/core/kv'),
    },
    bundle: true,
    format: 'esm',
    target: 'node20',
    write: false,
  });
  const source = encodeURIComponent(outputFiles[0]?.text ?? '');
  const release = await import(`data:text/javascript,${source}`);
  checkRecording('kv/released-costs', costsOf(release), 'kv/record-costs');
});
