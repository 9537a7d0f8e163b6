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
