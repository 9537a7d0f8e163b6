/** Preprocesses the command line for commander: detects pasted typographic dashes, and joins `5 s` into one value. */

import { existsSync } from 'node:fs';
import { Command, type Option, type ParseOptionsResult } from 'commander';
import { checkDashes, withUnitsJoined } from '../../../core/control/index.js';
import { takesUnit } from './option-values.js';

/** The root command. It preprocesses the arguments of all subcommands. */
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
    // Do not take an existing file for a unit: in `replay --at 5 s`, `s` may be the recording.
    const mayJoin = (at: number) => isValue(at) && !existsSync(words[at + 1] ?? '');
    return super.parseOptions(withUnitsJoined(words, mayJoin));
  }
}

function optionsFrom({ options, commands }: Command): Option[] {
  return [...options, ...commands.flatMap(optionsFrom)];
}
