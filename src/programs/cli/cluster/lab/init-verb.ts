/** The `lab init` subcommand: writes a starter project for a Raft node, and prints the commands to run next. */

import { existsSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { joinNames } from '../../../../core/base/index.js';
import { shellWord } from '../../../../node/platform/index.js';
import { print, printJson } from '../../shell/output.js';
import { ownCommand } from '../own-command.js';
import { globalOptionsOf } from '../verbs/verb.js';
import { writeNewFiles } from './init-files.js';
import {
  autograderFiles,
  type StarterLanguage,
  starterLanguages,
  starterOf,
} from './init-starter.js';

interface InitFlags {
  readonly lang: StarterLanguage;
  readonly solution?: boolean;
  readonly autograder?: boolean;
}

const autograderAdvice = `Copy the tarball of leto-cluster into autograder; "npm run pack" in its clone writes it.
For Gradescope, zip the files in autograder. For GitHub Classroom, commit everything.`;

export function defineLabInit(verb: Command): void {
  verb
    .description(
      'writes a starter for your own Raft node\n\nThe plumbing is done, the handlers are empty, and a README leads through the stages. No file is ever overwritten.',
    )
    .argument('<dir>', 'the folder to write to; it is created if needed')
    .addOption(
      new Option('--lang <language>', 'the language').choices(starterLanguages).default('js'),
    )
    .option('--solution', "fill in the handlers with the paper's Raft")
    .option(
      '--autograder',
      'add grading for GitHub Classroom and Gradescope, also to an existing starter',
    )
    .action(async (dir: string, { lang, solution = false, autograder }: InitFlags) => {
      const { files: starter, build, program } = starterOf(lang, solution);
      const accepted = verb.getOptionValueSource('lang') === 'default' ? starterLanguages : [lang];
      const keepsStarter = autograder && !solution && hasStarter(dir, accepted);
      const added = autograder ? autograderFiles() : [];
      const files = new Map(keepsStarter ? added : [...starter, ...added]);
      await writeNewFiles(dir, files);
      const names = [...files.keys()];
      const path: string = resolve(dir);
      if (globalOptionsOf(verb).json) return printJson({ dir: path, files: names });
      const stage = solution ? '' : ' --stage election';
      const commands = [
        ...(path === process.cwd() ? [] : [`cd ${folderWord(dir)}`]),
        ...build,
        `${ownCommand()} lab check${stage} -- ${program}`,
      ];
      print(`Wrote ${joinNames(names)} to ${path}.`);
      if (autograder) return print(autograderAdvice);
      print(`Read README.md, then run:\n\n${commands.map((line) => `  ${line}`).join('\n')}`);
    });
}

function hasStarter(dir: string, languages: readonly StarterLanguage[]): boolean {
  return languages.some((language) => existsSync(join(dir, starterOf(language, false).ownFile)));
}

/** Quotes a folder for `cd`, adding `./` if its leading dash would be read as an option. */
function folderWord(dir: string): string {
  return shellWord(!isAbsolute(dir) && dir.startsWith('-') ? `./${dir}` : dir);
}
