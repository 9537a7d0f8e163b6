import assert from 'node:assert/strict';
import { join, relative } from 'node:path';
import { test } from 'node:test';
import ts from 'typescript';
import { findOpenUnions } from './open-unions.ts';
import { root } from './source-files.ts';

function programOf(configFile: string): ts.Program {
  const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => {} };
  const parsed = ts.getParsedCommandLineOfConfigFile(join(root, configFile), {}, host);
  assert.ok(parsed, configFile);
  return ts.createProgram(parsed.fileNames, parsed.options);
}

test('every `switch` or `if` chain over a union type ends with an exhaustiveness check', () => {
  const sources = join(root, 'src/');
  const open = findOpenUnions(programOf('tsconfig.json'), (file) => file.startsWith(sources));
  const places = open.map(({ file, line, text }) => `${relative(root, file)}:${line} ${text}`);
  assert.deepEqual(places, [], 'end it in `default: return unreachable(value);`');
});

test('the style check reports a `switch` or an `if` chain only when it lacks an exhaustiveness check', () => {
  const fixture = join(root, 'test/product/style/fixtures/open-unions.ts');
  const program = ts.createProgram([fixture], { strict: true, target: ts.ScriptTarget.ES2022 });
  const found = findOpenUnions(program, (file) => file === fixture);
  assert.deepEqual(
    found.map(({ text }) => text),
    ['switch (shape.type)', '3 ifs over shape.type', '3 ifs over shape.type'],
  );
});
