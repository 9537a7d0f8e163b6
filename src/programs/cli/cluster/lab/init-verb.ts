/** The `lab init` subcommand: writes a starter project for a Raft node, and prints the commands to run next. */

import { isAbsolute, resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { joinNames } from '../../../../core/base/index.js';
import { isOnPath, npmProgramName, shellWord } from '../../../../node/platform/index.js';
import { print, printJson } from '../../shell/output.js';
import { globalOptionsOf } from '../verbs/verb.js';
import { writeNewFiles } from './init-files.js';
import { type StarterLanguage, starterLanguages, starterOf } from './init-starter.js';

interface InitFlags {
  readonly lang: StarterLanguage;
  readonly solution?: boolean;
}

export function defineLabInit(verb: Command, argv: readonly string[]): void {
  verb
    .description(
      'writes a starter for your own Raft node\n\nThe plumbing is done, the handlers are empty, and a README leads through the stages. No file is ever overwritten.',
    )
    .argument('<dir>', 'the folder to write to; it is created if needed')
    .addOption(
      new Option('--lang <language>', 'the language').choices(starterLanguages).default('js'),
    )
    .option('--solution', "fill in the handlers with the paper's Raft")
    .action(async (dir: string, { lang, solution = false }: InitFlags) => {
      const { files, program } = starterOf(lang, solution);
      await writeNewFiles(dir, files);
      const names = [...files.keys()];
      const path: string = resolve(dir);
      if (globalOptionsOf(verb).json) return printJson({ dir: path, files: names });
      const stage = solution ? '' : ' --stage election';
      const commands = [
        ...(path === process.cwd() ? [] : [`cd ${folderWord(dir)}`]),
        `${ownCommand(argv)} lab check${stage} -- ${program}`,
      ];
      print(`Wrote ${joinNames(names)} to ${path}.`);
      print(`Read README.md, then run:\n\n${commands.map((line) => `  ${line}`).join('\n')}`);
    });
}

/** Quotes a folder for `cd`, adding `./` if its leading dash would be read as an option. */
function folderWord(dir: string): string {
  return shellWord(!isAbsolute(dir) && dir.startsWith('-') ? `./${dir}` : dir);
}

/** Returns a shell command that starts this program from any folder. */
function ownCommand([, script = '']: readonly string[]): string {
  const name = npmProgramName('leto-cluster');
  return isOnPath(name) ? name : `node ${shellWord(script)}`;
}
