/**
 * Generates the parts of the public API report about `leto` and `leto-cluster`: their help texts, error codes,
 * environment variables and lessons.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { ErrorCode, LetoError } from '../../../src/core/base/index.ts';
import { buildProgram } from '../../../src/programs/cli/cluster/program.ts';
import { usage } from '../../../src/programs/cli/leto/flags.ts';
import { exitCodeOf, exitCodes } from '../../../src/programs/cli/shell/exit-codes.ts';
import { root, sourceFiles } from '../style/source-files.ts';

/** Returns the output of each `--help`, by command. */
export function helpTexts(): Map<string, string> {
  const helpsOf = (command: Command, words: string): [string, string][] => {
    let help = '';
    const output = { getOutHelpWidth: () => 80, getOutHasColors: () => false };
    command.configureOutput({ ...output, writeOut: (text) => (help += text) }).outputHelp();
    const verbs = command.commands.flatMap((verb) => helpsOf(verb, `${words} ${verb.name()}`));
    return [[words, help], ...verbs];
  };
  return new Map([...helpsOf(buildProgram([]), 'leto-cluster'), ['leto', usage()]]);
}

/** Returns the command, its arguments by number, and its flags with their choices, as a help shows them. */
export function namesInHelp(command: string, help: string): string[] {
  const [usageLine = ''] = help.replace(' [options]', '').split('\n');
  const words = (usageLine.match(/[<[].*?[>\]]/g) ?? []).map((_, at) => `argument ${at + 1}`);
  const options = help.split(/\n(?= {0,2}\S)/).filter((part) => part.startsWith('  -'));
  const flags = options.flatMap((option) => {
    const [head = ''] = option.trim().split(/ {2}|\n/);
    const choices = /\(choices:((?:\s+"[^"]*",?)+)/.exec(option)?.[1]?.match(/[^\s",]+/g) ?? [];
    return (head.match(/(?<=^| )--?[\w-]+/g) ?? []).flatMap((flag) => [
      flag,
      ...choices.map((choice) => `${flag} ${choice}`),
    ]);
  });
  return [command, ...[...words, ...flags].map((name) => `${command} ${name}`)];
}

/** Returns lines for the exit codes, the error codes, the environment variables and the lessons. */
export function programLines(): string[] {
  const variables = sourceFiles('src').flatMap(
    (file) => readFileSync(join(root, file), 'utf8').match(/(?<=\benv\.)[A-Z_]+\b/g) ?? [],
  );
  const lessons = readdirSync(join(root, 'lessons')).filter((file) => /^\d+-/.test(file));
  return [
    ...Object.values(exitCodes).map((code) => `exit code ${code}`),
    ...Object.values(ErrorCode).map(
      (code) => `error ${code} exits with ${exitCodeOf(new LetoError(code, ''))}`,
    ),
    ...[...new Set(variables)].map((name) => `variable ${name}`),
    ...lessons.map((file) => `lesson ${file.replace(/^\d+-|\.md$/g, '')}`),
  ].sort();
}
