/**
 * Checks the sources of the generated reference that cannot be imported: the comments on error codes, the fields of
 * `status --json`, and the environment variables that the code reads.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { documentedVariables } from '../../../tools/reference/environment.ts';
import { errorExplanations } from '../../../tools/reference/errors.ts';
import { statusFieldsTable } from '../../../tools/reference/status-fields.ts';
import { sourceFiles } from '../style/source-files.ts';
import { readDocument } from './documents.ts';

test('the comment on every error code says what happened and what to do', () => {
  const silent = errorExplanations().filter(({ text }) => !/\. .+\.$/.test(text));
  assert.deepEqual(silent, []);
});

test('the reference lists every promised field of status --json', () => {
  const promised = readDocument('test/product/releases/surface/json.txt');
  const fields = [...promised.matchAll(/^status.*: \S*\.(\w+) is /gm)].map(([, name]) => name);
  assert.ok(fields.includes('matchIndex'));
  const missing = fields.filter((name) => !statusFieldsTable().includes(`\`${name}\``));
  assert.deepEqual(missing, [], 'add it to tools/reference/status-fields.ts');
});

test('the reference docs list every environment variable that the source code reads', () => {
  const files = [...sourceFiles('src'), 'bin/leto.js', 'bin/leto-cluster.js'];
  const read = files.flatMap((file) =>
    variablesIn(readDocument(file)).map((name) => ({ file, name })),
  );
  assert.ok(read.some(({ name }) => name === 'LETO_CLUSTER_HOME'));
  const missing = read.filter(({ name }) => !documentedVariables.includes(name));
  assert.deepEqual(missing, [], 'add it to tools/reference/environment.ts');
});

test('the scan for environment variables in source code detects property access, indexing, destructuring and tmpdir()', () => {
  const source = `const key = 'B'; process.env.A; process.env[key]; process.env['C']; tmpdir();
    spawn({ ...process.env }); const { D } = process.env;`;
  assert.deepEqual(variablesIn(source), ['A', 'B', 'C', 'process.env', 'TMPDIR']);
});

/** Node functions that read an environment variable. */
const indirectReads = { tmpdir: 'TMPDIR', homedir: 'HOME', getColorDepth: 'TERM' };

/**
 * Returns the names of the environment variables that the source reads. If a name cannot be determined, the expression
 * itself is returned, so the test reports it as undocumented.
 */
function variablesIn(source: string): string[] {
  const direct = [
    ...source.matchAll(/(?<!\.\.\.)process\.env(?:\.(\w+)|\['(\w+)'\]|\[(\w+)\])?/g),
  ].map(
    ([text, property, literal, constant]) =>
      property ?? literal ?? new RegExp(`const ${constant} = '(\\w+)'`).exec(source)?.[1] ?? text,
  );
  const indirect = Object.entries(indirectReads).filter(([call]) => source.includes(`${call}(`));
  return [...direct, ...indirect.map(([, name]) => name)];
}
