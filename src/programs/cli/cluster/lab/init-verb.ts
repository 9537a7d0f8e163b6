/** The `lab init` subcommand: writes a starter project for a Raft node, and prints the commands to run next. */

import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { badOption, joinNames } from '../../../../core/base/index.ts';
import { shellWord } from '../../../../node/platform/index.ts';
import { print, printJson } from '../../shell/output.ts';
import { ownCommand } from '../own-command.ts';
import { globalOptionsOf } from '../verbs/verb.ts';
import { writeNewFiles } from './init-files.ts';
import {
  autograderFiles,
  gradingVersion,
  type StarterLanguage,
  starterLanguages,
  starterOf,
} from './init-starter.ts';
import { freeScriptName, isTaken, noteLocation } from './starter-script.ts';
import { upgradeStarter } from './upgrade-starter.ts';

interface InitFlags {
  readonly lang: StarterLanguage;
  readonly solution?: boolean;
  readonly autograder?: boolean;
  readonly upgrade?: boolean;
}

const autograderAdvice = `Copy the tarball of leto-cluster into autograder; "npm run pack" in its clone writes it.
To grade on Gradescope, write a secret number of nine digits into autograder/seed.txt, and zip the
files in autograder. Git ignores that seed: give students neither it nor the zip.
For feedback on GitHub, commit the rest. Students can edit that check, so take no grade from it.`;

export function defineLabInit(verb: Command): void {
  verb
    .description(
      'writes a starter for your own Raft node\n\nThe plumbing is done, the handlers are empty, a README leads through the stages, and "node lab.mjs check" grades the node. No file is ever overwritten.',
    )
    .argument('<dir>', 'the folder to write to; it is created if needed')
    .addOption(
      new Option('--lang <language>', 'the language').choices(starterLanguages).default('js'),
    )
    .option('--solution', "fill in the handlers with the paper's Raft")
    .option(
      '--autograder',
      'add grading for Gradescope and a check for GitHub Actions, also to an existing starter',
    )
    .addOption(
      new Option(
        '--upgrade',
        "renew the plumbing, the script and the README of an earlier release's starter, and keep the old ones",
      ).conflicts(['solution', 'autograder']),
    )
    .action((dir: string, flags: InitFlags) => {
      const accepted =
        verb.getOptionValueSource('lang') === 'default' ? starterLanguages : [flags.lang];
      const found = accepted.filter((language) =>
        existsSync(join(dir, starterOf(language, false).ownFile)),
      );
      const { json } = globalOptionsOf(verb);
      return flags.upgrade ? labUpgrade(dir, found, json) : labInit(dir, flags, found, json);
    });
}

async function labUpgrade(
  dir: string,
  found: readonly StarterLanguage[],
  isJson: boolean,
): Promise<void> {
  const [language, other] = found;
  if (!language)
    throw badOption(
      `${dir} has no such starter; name the folder with your raft.mjs, raft.py or raft.go`,
    );
  if (other) throw badOption(`${dir} has starters in ${joinNames(found)}; choose one with --lang`);
  const { script, files, kept } = await upgradeStarter(dir, language);
  const path: string = resolve(dir);
  if (isJson) return printJson({ dir: path, files, kept });
  print(files.length > 0 ? `Wrote ${joinNames(files)} to ${path}.` : 'The starter is up to date.');
  if (kept.length > 0) print(`What they replace is kept in ${joinNames(kept)}.`);
  showMissingIgnores(dir, language);
  print(`README.md describes all stages. To check your node, run:\n\n${checkSteps(dir, script)}`);
}

async function labInit(
  dir: string,
  flags: InitFlags,
  found: readonly StarterLanguage[],
  isJson: boolean,
): Promise<void> {
  const { lang, solution = false, autograder } = flags;
  const script = freeScriptName(dir);
  const starter = new Map(starterOf(lang, solution, script, dir).files);
  // A new repository often has a .gitignore already.
  if (isTaken(join(dir, '.gitignore'))) starter.delete('.gitignore');
  const keepsStarter = autograder && !solution && found.length > 0;
  const added = autograder ? autograderFiles() : [];
  const files = new Map(keepsStarter ? added : [...starter, ...added]);
  await writeNewFiles(dir, files);
  if (!keepsStarter) await noteLocation(dir);
  const names = [...files.keys()];
  const path: string = resolve(dir);
  if (isJson) return printJson({ dir: path, files: names });
  print(`Wrote ${joinNames(names)} to ${path}.`);
  if (keepsStarter) showUnnamedVersion(dir, found);
  else showMissingIgnores(dir, lang);
  if (autograder) return print(autograderAdvice);
  const steps = checkSteps(dir, script, solution ? '' : ' --stage election');
  print(`Read README.md, then run:\n\n${steps}`);
}

function checkSteps(dir: string, script: string, flags = ''): string {
  const enter = resolve(dir) === process.cwd() ? '' : `  cd ${folderWord(dir)}\n`;
  return `${enter}  node ${script} check${flags}`;
}

/** The README of an existing starter is not overwritten, so it may name another version than the new autograder's. */
function showUnnamedVersion(dir: string, found: readonly StarterLanguage[]): void {
  let readme: string;
  try {
    readme = readFileSync(join(dir, 'README.md'), 'utf8');
  } catch {
    return;
  }
  const versions = found.map((language) => gradingVersion(language, dir));
  if (versions.some((version) => readme.includes(version))) return;
  const upgrade = `${ownCommand()} lab init ${folderWord(dir)} --upgrade`;
  print(
    `README.md does not say that the autograder uses ${joinNames(versions)}. To renew it, run:\n\n  ${upgrade}\n`,
  );
}

/** Lists the starter's patterns that the user's own .gitignore lacks, because we never edit that file. */
function showMissingIgnores(dir: string, language: StarterLanguage): void {
  const patternsIn = (text = '') => text.split(/\r?\n/).filter((line) => /^[^#]/.test(line));
  let own: string[];
  try {
    own = patternsIn(readFileSync(join(dir, '.gitignore'), 'utf8'));
  } catch {
    return;
  }
  const wanted = patternsIn(starterOf(language, false).files.get('.gitignore'));
  const missing = wanted.filter((pattern) => !own.includes(pattern)).map((line) => `  ${line}\n`);
  if (missing.length > 0)
    print(`Your .gitignore was not changed. Add these lines to it:\n\n${missing.join('')}`);
}

/** Quotes a folder for `cd`, adding `./` if its leading dash would be read as an option. */
function folderWord(dir: string): string {
  return shellWord(!isAbsolute(dir) && dir.startsWith('-') ? `./${dir}` : dir);
}
