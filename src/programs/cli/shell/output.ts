/** Writes the results, errors and progress of `leto` and `leto-cluster` to stdout and stderr. */

import {
  LetoError,
  MistakeList,
  shortMessage,
  withEscapedControls,
  withVisibleControls,
} from '../../../core/base/index.ts';

/** Prints text to stdout. Control characters are escaped even in a pipe, which often ends in a terminal. */
export function print(text: string): void {
  process.stdout.write(`${withVisibleControls(text, '\n\t')}\n`);
}

/**
 * Why writing to stdout failed: its reader has gone, as in `events -f
 * head`, or the disk is full.
 */
type OutputLoss = 'readerGone' | 'diskFull';

const diskFullCodes = ['ENOSPC', 'EDQUOT', 'EFBIG'];

/** Calls `react` when writing to stdout fails, once per kind of failure. Also reports a full disk on stderr. */
export function onOutputLost(
  react: (loss: OutputLoss) => void,
  program: Program = 'leto-cluster',
): void {
  const known = new Set<OutputLoss>();
  process.stdout.removeAllListeners('error').on('error', ({ code }: NodeJS.ErrnoException) => {
    const loss = diskFullCodes.includes(code ?? '') ? 'diskFull' : 'readerGone';
    if (known.has(loss)) return;
    known.add(loss);
    if (loss === 'diskFull')
      printError(`can't write all of the output (${code}); free space on its disk`, program);
    react(loss);
  });
}

/** Ignores write errors on stderr, so that the program continues and exits with the right code. */
export function ignoreLostErrors(): void {
  process.stderr.on('error', () => {});
}

export function printJson(document: unknown): void {
  print(withEscapedControls(JSON.stringify(document)));
}

type Program = 'leto-cluster' | 'leto';

/** Writes one line to stderr; the message says what is wrong and what to do. */
export function printError(message: string, program: Program = 'leto-cluster'): void {
  process.stderr.write(`${program}: ${messageLine(message)}\n`);
}

function messageLine(message: string): string {
  const line = shortMessage(message)
    .trim()
    .replaceAll(/\s*\n\s*/g, ' ');
  return withVisibleControls(line);
}

/** Prints a LetoError as one line per problem. Any other error is a bug, and is printed with its stack. */
export function reportError(error: unknown, program: Program = 'leto-cluster'): void {
  if (error instanceof MistakeList) for (const line of error.lines) printError(line, program);
  else if (error instanceof LetoError) printError(error.message, program);
  else {
    const stack = String(error instanceof Error ? error.stack : error);
    const [message = '', ...frames] = stack.split('\n    at ');
    const lines = [message, ...frames.slice(-Error.stackTraceLimit)].map(messageLine);
    process.stderr.write(`${program}: ${lines.join('\n    at ')}\n`);
  }
}

/** Shows progress on one line of stderr that is overwritten; does nothing without a terminal. */
export function showProgress(): { show(text: string): void; end(): void } {
  if (!process.stderr.isTTY) return { show: () => {}, end: () => {} };
  const show = (text: string) => process.stderr.write(`\r\x1b[K${withVisibleControls(text)}`);
  return { show, end: () => show('') };
}
