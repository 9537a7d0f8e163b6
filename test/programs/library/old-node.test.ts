/** The programs and the library refuse an old Node before they load code that it could not parse. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const { engines } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'));
const majorMin = Number(engines.node.replace('>=', ''));
const old = `${majorMin - 1}.9.0`;
const refusal = `: Node ${old} is too old; install Node ${majorMin} or later`;

/** Imitates an old Node, which fails on every bundle. */
const imitation = `
  import { registerHooks } from 'node:module';
  Object.defineProperty(process.versions, 'node', { value: '${old}' });
  registerHooks({
    load(url, context, next) {
      if (url.includes('/dist/app/') && !/library.(index.cjs|lab.js)$/.test(url)) throw new SyntaxError(url);
      return next(url, context);
    },
  });`;

function runOnOldNode(...args: string[]) {
  const preload = `data:text/javascript,${encodeURIComponent(imitation)}`;
  const options = { cwd: root, encoding: 'utf8' } as const;
  return spawnSync(process.execPath, ['--import', preload, ...args], options);
}

for (const program of ['leto', 'leto-cluster']) {
  test(`${program} refuses an old Node in one sentence`, () => {
    const { status, stderr } = runOnOldNode(`bin/${program}.js`, '--help');
    assert.deepEqual([status, stderr], [1, `${program}${refusal}\n`]);
  });
}

for (const entry of ['leto-cluster', 'leto-cluster/lab']) {
  test(`${entry} refuses an old Node, whether it is imported or required`, () => {
    for (const load of ['import', 'require']) {
      const script = `(async () => ${load}('${entry}'))().catch(({ message }) => console.log(message))`;
      assert.equal(runOnOldNode('-e', script).stdout, `leto-cluster${refusal}\n`);
    }
  });
}
