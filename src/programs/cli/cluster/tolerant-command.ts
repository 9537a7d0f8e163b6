/** Prepares a command line that was typed by hand or copied from a slide, before commander parses it. */

import { existsSync } from 'node:fs';
import { Command, type Option, type ParseOptionsResult } from 'commander';
import { checkDashes, withUnitsJoined } from '../../../core/control/index.js';
import { takesUnit } from './option-values.js';

/** The top command, which sees the words of all verbs. */
export class TolerantCommand extends Command {
  /** @throws {LetoError} LETO_BAD_OPTION for a flag with a typographic dash */
  override parseOptions(words: string[]): ParseOptionsResult {
    const options = optionsFrom(this);
    const flags = options.flatMap(({ short, long }) => [short ?? [], long ?? []].flat());
    const end = words.includes('--') ? words.indexOf('--') : words.length;
    for (const word of words.slice(0, end)) checkDashes(word, [...flags, '--help', '-h']);
    const withUnits = options.filter(takesUnit).map(({ long }) => long);
    const isValue = (at: number) =>
      withUnits.some((flag) => words[at - 1] === flag || words[at]?.startsWith(`${flag}=`));
    // In `replay --at 5 s`, the last word may be the recording.
    const mayJoin = (at: number) => isValue(at) && !existsSync(words[at + 1] ?? '');
    return super.parseOptions(withUnitsJoined(words, mayJoin));
  }
}

function optionsFrom({ options, commands }: Command): Option[] {
  return [...options, ...commands.flatMap(optionsFrom)];
}
