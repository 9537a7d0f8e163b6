/** Tests that a simulated cluster uses no Node or DOM API, so that it can run in a browser tab. */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import vm from 'node:vm';
import { buildSync } from 'esbuild';
import { root } from '../../product/style/source-files.ts';

test('a simulated cluster runs without Node APIs, DOM APIs or SharedArrayBuffer', () => {
  const { outputFiles } = buildSync({
    entryPoints: [join(root, 'src/programs/library/world.ts')],
    bundle: true,
    format: 'iife',
    globalName: 'leto',
    platform: 'browser',
    write: false,
  });
  const context = vm.createContext({});
  vm.runInContext('delete globalThis.SharedArrayBuffer', context);
  vm.runInContext(outputFiles[0]?.text ?? '', context);
  const state = vm.runInContext(
    `const world = leto.createWorld({ seed: 7 });
     world.advance(1000);
     const write = world.request('leader', 'SET lamp on');
     world.advance(100);
     typeof SharedArrayBuffer + ' ' + write.state;`,
    context,
  );
  assert.equal(state, 'undefined done');
});
