/** Generates the page of error codes from the comments on `ErrorCode`. */

import { readFileSync } from 'node:fs';
import { ErrorCode, LetoError } from '../../src/core/base/index.ts';
import { exitCodeOf } from '../../src/programs/cli/shell/exit-codes.ts';
import { table } from './markdown.ts';

const source = new URL('../../src/core/base/errors.ts', import.meta.url);

/** A regular expression is enough here. Loading the TypeScript compiler would add a second to the quick tests. */
const commentedCode = /\/\*\*((?:(?!\*\/).)*)\*\/\s+(LETO_\w+):/gs;

interface ErrorExplanation {
  readonly code: ErrorCode;
  readonly exitCode: number;
  /** What happened, and what to do. Empty when the code has no comment. */
  readonly text: string;
}

export function errorExplanations(): readonly ErrorExplanation[] {
  const matches = [...readFileSync(source, 'utf8').matchAll(commentedCode)];
  const comments = new Map(matches.map(([, comment = '', code]) => [code, comment]));
  return Object.values(ErrorCode).map((code) => ({
    code,
    exitCode: exitCodeOf(new LetoError(code, '')),
    text: (comments.get(code) ?? '').replace(/\s*\n\s*\*?\s*/g, ' ').trim(),
  }));
}

export function errorsPage(): string {
  const rows = errorExplanations().map(({ code, text, exitCode }) => [
    `\`${code}\``,
    text,
    String(exitCode),
  ]);
  return `# Error codes

The library rejects with a \`LetoError\`. Its \`code\` is one of the values below, which are exported as \`ErrorCode\`,
and its message adds the names and numbers of your case. Match on the code, because messages may be reworded.
The two programs print the message to stderr and end with the [exit code](verbs.md#exit-codes) in the last column.

${table(['code', 'what happened, and what to do', 'exit code'], rows)}

Replies to Redis clients, such as \`not leader\` and \`UNCERTAIN\`, are explained under
[Guarantees](guarantees.md#errors). [Troubleshooting](../operating/troubleshooting.md) starts from the symptom.
`;
}
