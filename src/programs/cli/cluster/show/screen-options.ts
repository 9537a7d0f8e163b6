/** The command-line options of the terminal UI, and how the verbs open it. */

import { type Command, Option } from 'commander';
import type { Theme, TuiOptions } from '../../../../screens/tui/index.ts';
import { version } from '../../own-files.ts';
import type { GlobalOptions } from '../verbs/verb.ts';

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

export function hasTerminal(): boolean {
  return process.stdin.isTTY === true && process.stdout.isTTY === true;
}

/** Shows the terminal UI on this process's terminal, until it is quit. */
export async function showTui(
  { theme, mouse }: ScreenFlags,
  { color }: Pick<GlobalOptions, 'color'>,
  options: Omit<TuiOptions, 'stdin' | 'stdout' | 'colour' | 'theme' | 'hasMouse' | 'version'>,
): Promise<void> {
  const { runTui } = await loadTui();
  const { stdin, stdout } = process;
  await runTui({ ...options, stdin, stdout, colour: color, theme, hasMouse: mouse, version });
}

/** Loads the terminal UI on demand, because that takes longer than most subcommands take to run. */
export async function loadTui() {
  const { loadComponents } = await import('../../../../screens/tui/index.ts');
  return loadComponents();
}
