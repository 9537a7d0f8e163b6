/** Rewords the usage errors of the commander package, which repeat whatever was typed, passwords included. */

import type { Command } from 'commander';
import { isPasswordName, shownOption, shownWord } from '../../../core/control/index.ts';

/** Splits an error into the text before the typed word, that word, and the rest. */
const quotingForms = [
  /^(unknown (?:option|command) ')(.*)('(?:\n\(Did you mean [^\n]*)?)$/s,
  /^(option '[^']*' argument ')(.*)(' is invalid\. .*)$/s,
  /^(command-argument value ')(.*)(' is invalid for argument .*)$/s,
];

/** Returns commander's error about `command` without the words that may be a password. */
export function usageErrorText(error: string, command: Command): string {
  const text = error.replace(/^error: /, '').trimEnd();
  const [excess] = /^too many arguments[^.]*/.exec(text) ?? [];
  if (excess) return `${excess}; write it as: ${command.name()} ${command.usage()}`;
  const [, before, word = '', after] =
    quotingForms.map((form) => form.exec(text)).find(Boolean) ?? [];
  if (before === undefined) return text;
  const known = wordsOf(command);
  if (!before.startsWith('unknown option')) return before + shownWord(word, known) + after;
  const option = shownOption(word, known);
  const wantsFile = isPasswordName(option) && known.includes('--password-file');
  return before + option + (wantsFile ? `'; ${passwordAdvice}` : after);
}

export const passwordAdvice = 'put the password in a file, and name that with --password-file';

function wordsOf({ options, commands }: Command): string[] {
  return [
    '--help',
    ...options.flatMap(({ long = [], argChoices = [] }) => [long, argChoices].flat()),
    ...commands.map((command) => command.name()),
  ];
}
