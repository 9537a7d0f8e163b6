import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../helpers/resources.ts';

test('deleteAtExit deletes files and folders on exit without following symlinks', (t) => {
  const folder = temporaryFolder(t);
  const at = (name: string) => join(folder, name);
  for (const name of ['für/速', 'kept']) mkdirSync(at(name), { recursive: true });
  for (const name of ['für/速/file', 'kept/file', 'é']) writeFileSync(at(name), '');
  // Create the link as a junction, because on Windows a junction needs no special rights, unlike a symlink.
  symlinkSync(at('kept'), at('für/link'), 'junction');
  const module = new URL('../../../src/node/platform/delete-at-exit.ts', import.meta.url);
  const program = `import { deleteAtExit } from ${JSON.stringify(module)};
    for (const path of process.argv.slice(1)) deleteAtExit(path);`;
  const paths = ['missing', 'für', 'é'].map(at);
  execFileSync(process.execPath, ['--input-type=module', '-e', program, ...paths]);
  assert.deepEqual(readdirSync(folder, { recursive: true }), ['kept', join('kept', 'file')]);
});
