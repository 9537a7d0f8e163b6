/** The command-line options of the terminal UI, and their conversion to the settings of `runTui`. */

import { type Command, Option } from 'commander';
import type { Theme, TuiOptions } from '../../../../screens/tui/index.js';
import { version } from '../../own-files.js';
import type { GlobalOptions } from '../verbs/verb.js';

const themes: readonly Theme[] = ['light', 'dark', 'mono'];

export interface ScreenFlags {
  readonly theme?: Theme;
  readonly mouse: boolean;
}

export function addScreenOptions(command: Command): Command {
  return command
    .addOption(
      new Option('--theme <theme>', "colours (default: matches the terminal's background)").choices(
        themes,
      ),
    )
    .option('--no-mouse', 'leave the mouse to the terminal, for example to select text');
}

export type ScreenOptions = Pick<
  TuiOptions,
  'stdin' | 'stdout' | 'colour' | 'theme' | 'hasMouse' | 'version'
>;

export function screenOptions(
  { theme, mouse }: ScreenFlags,
  { color }: Pick<GlobalOptions, 'color'>,
): ScreenOptions {
  const { stdin, stdout } = process;
  return { stdin, stdout, colour: color, theme, hasMouse: mouse, version };
}
