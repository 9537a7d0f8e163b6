/**
 * Checks that released-costs.test.ts and released-refusals.test.ts expect what the latest release does.
 * `RECORD=1 npm test -- kv/record-release` records that again.
 */

import { join } from 'node:path';
import { test } from 'node:test';
import { build } from 'esbuild';
import { latestRelease } from '../../product/releases/format-fixtures.ts';
import { releaseBuild } from '../../product/releases/release-build.ts';
import { checkRecording } from './recordings.ts';
import { costsOf } from './released-costs.ts';
import { acceptedBy } from './released-refusals.ts';

const modules = ['index', 'commands/scripts/command-steps', 'costs/estimated-visits'];

test('the latest release has the recorded costs, and accepts the recorded calls', async () => {
  const { outputFiles } = await build({
    stdin: {
      contents: modules.map((name) => `export * from './${name}.js';`).join('\n'),
      resolveDir: join(await releaseBuild(latestRelease), 'src/core/kv'),
    },
    bundle: true,
    format: 'esm',
    target: 'node26',
    write: false,
  });
  const source = encodeURIComponent(outputFiles[0]?.text ?? '');
  const release = await import(`data:text/javascript,${source}`);
  checkRecording('kv/released-costs', costsOf(release), 'kv/record-release');

  const answers = acceptedBy(release).map((line) => ({ call: 'an accepted call', answer: line }));
  checkRecording('kv/released-refusals', answers, 'kv/record-release');
});
