import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root, sourceFiles } from './source-files.ts';

const pureFolders = ['core', 'engines/world', 'lab/harness'];

const banned: readonly { readonly word: RegExp; readonly instead: string }[] = [
  { word: /\bDate\b(?!\(\w|\.parse\(\w)/, instead: 'take the time from the `clock` input' },
  { word: /\bMath\.random\b/, instead: 'draw from the Prng that the options seed' },
  { word: /\basync\b|\bawait\b/, instead: 'return an effect, and take its result as an input' },
  { word: /\bPromise\b/, instead: 'return an effect, and take its result as an input' },
  { word: /\bsetTimeout\b|\bsetInterval\b/, instead: 'keep a deadline and let `tick` look at it' },
];

test('the deterministic core and simulators use no clock, Math.random, timers or promises', () => {
  for (const file of pureFolders.flatMap((folder) => sourceFiles(`src/${folder}`))) {
    // This file is exempt, because it only declares the interface through which a cluster is controlled, and has no
    // behaviour of its own.
    if (file === 'src/core/control/view/cluster-handle.ts') continue;
    const lines = readFileSync(join(root, file), 'utf8').split('\n');
    for (const [at, line] of lines.entries()) {
      const code = line.replace(/^\s*(\/\*\*|\*|\/\/).*$/, '').replace(/'[^']*'/g, "''");
      for (const { word, instead } of banned) {
        assert.doesNotMatch(code, word, `${file}:${at + 1}: ${instead}`);
      }
    }
  }
});
