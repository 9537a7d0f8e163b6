/**
 * Reads tables of commands. A table is a text file whose paragraphs are independent. Its lines are:
 *
 *   given set k v          prepares the data on which each call of the paragraph starts
 *   check get k            runs after each call that may write, to show its effect
 *   append {k|none} {a|b}  the calls: one for each combination of the alternatives in braces
 *   $name = a|b            names alternatives for the whole file
 *   # text                 a comment
 *
 * Alternatives in `given` repeat the paragraph. Words are quoted as in redis-cli, and the word `x*64` is 64 times `x`.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { splitWords } from '../../../src/core/base/index.ts';

export interface Line {
  readonly text: string;
  readonly words: readonly string[];
}

interface Paragraph {
  readonly given: readonly Line[];
  readonly checks: readonly Line[];
  readonly calls: readonly Line[];
}

/** Returns the location of a file in the source of `test/core`. */
export function coreFile(path: string): URL {
  return new URL(`../${path}`, import.meta.url);
}

export function readParagraphs(path: string): string[] {
  return readFileSync(coreFile(path), 'latin1').replaceAll('\r', '').trim().split('\n\n');
}

function expand(text: string): string[] {
  const found = /\{([^{}|]*\|[^{}]*)\}/.exec(text);
  if (!found) return [text];
  const start = text.slice(0, found.index);
  const ends = expand(text.slice(found.index + found[0].length));
  return (found[1] ?? '').split('|').flatMap((choice) => ends.map((end) => start + choice + end));
}

export function lineOf(text: string): Line {
  const words = splitWords(text) ?? assert.fail(`unbalanced quotes in ${text}`);
  const repeat = (_: string, char: string, count: string) => char.repeat(Number(count));
  return { text, words: words.map((word) => word.replace(/^(\w)\*(\d+)$/, repeat)) };
}

function withoutNames(line: string, names: ReadonlyMap<string, string>): string {
  return line.replace(/\$\w+/g, (name, at: number) => {
    const choices = names.get(name) ?? assert.fail(`${name} is not defined`);
    const isInBraces = line.lastIndexOf('{', at) > line.lastIndexOf('}', at);
    return isInBraces || !choices.includes('|') ? choices : `{${choices}}`;
  });
}

export function readTable(path: string): Paragraph[] {
  const names = new Map<string, string>();
  return readParagraphs(path).flatMap((paragraph) => {
    let setups: Line[][] = [[]];
    const checks: Line[] = [];
    const calls: Line[] = [];
    const linesOf = (text: string) => expand(withoutNames(text, names)).map(lineOf);
    for (const line of paragraph.split('\n')) {
      const [first = ''] = line.split(' ', 1);
      const rest = line.slice(first.length + 1);
      if (/^\$\w+ = /.test(line)) names.set(first, rest.slice('= '.length));
      else if (first === 'check') checks.push(...linesOf(rest));
      else if (first === 'given')
        setups = setups.flatMap((before) => linesOf(rest).map((next) => [...before, next]));
      else if (first !== '#') calls.push(...linesOf(line));
    }
    return setups.map((given) => ({ given, checks, calls }));
  });
}
