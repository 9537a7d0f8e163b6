/**
 * Finds documented flags and options that no test uses. It goes by their names, so it cannot tell whether a test would
 * notice that one is ignored, nor with which subcommand a flag is tested.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Command } from 'commander';
import { buildProgram } from '../../../src/programs/cli/cluster/program.ts';
import { flagNames } from '../../../src/programs/cli/leto/flags.ts';
import { root, sourceFiles } from './source-files.ts';

/** Tests that only parse options or compare their names, and so do not show that an option has an effect. */
const onlyParsing =
  /\/(releases|docs|style)\/|\/control\/(options|verbs|values)\.|\/cli\/(usage|verb-words|leto-flags|config-file)\.|\/library\/options\./;

const read = (file: string) => readFileSync(join(root, file), 'utf8');

const testCode = sourceFiles('test')
  .filter((file) => !onlyParsing.test(file))
  .map((file) => read(file).replace(/^\s*(\/\/|\/?\*).*$/gm, ''))
  .join('\n');

const hasFlag = (flag: string) => new RegExp(`(?<![\\w-])${flag}(?![\\w-])`).test(testCode);

/** Returns the spellings of each flag in the help of a command and of its subcommands. */
function flagsOf(command: Command): string[][] {
  const own = command.createHelp().visibleOptions(command);
  const spellings = own.map(({ long, short }) => [long ?? [], short ?? []].flat());
  return [...spellings, ...command.commands.flatMap(flagsOf)];
}

const advice = 'write a test that fails if it is ignored';

test('every flag of leto-cluster is used by a test', () => {
  const flags = flagsOf(buildProgram([]));
  assert.ok(flags.flat().includes('--one-way') && flags.flat().includes('--no-proxy'));
  const unused = flags.filter((spellings) => !spellings.some(hasFlag)).map(([long]) => long);
  assert.deepEqual([...new Set(unused)], [], advice);
});

test('every flag of leto is used by a test', () => {
  const unused = flagNames.filter((name) => !hasFlag(`-${name}`) && !hasFlag(`--${name}`));
  assert.deepEqual(unused, [], advice);
});

test('every option of the library is used by a test', () => {
  const types = read('test/product/releases/surface/types.txt');
  const interfaces = types.match(/^interface \w+Options\b[\s\S]*?^\}/gm) ?? [];
  const names = interfaces.flatMap((text) => text.match(/(?<=^ {4}readonly )\w+/gm) ?? []);
  assert.ok(names.includes('heartbeatMs'));
  const unused = names.filter((name) => !new RegExp(`[{,]\\s+${name}[:, ]`).test(testCode));
  assert.deepEqual(unused, [], advice);
});
