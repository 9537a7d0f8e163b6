/** Defines the options of the `lesson` subcommand, which lesson.ts implements. */

import type { Command } from 'commander';
import { readNumber, readTime } from '../option-values.ts';
import { addWebOptions } from '../show/web-page.ts';
import { globalOptionsOf } from '../verbs/verb.ts';
import { giveLesson, type LessonFlags, listLessons } from './lesson.ts';

/** The default cluster name. It differs from the default of `up`, so that both clusters can run side by side. */
const clusterName = 'lesson';

export function defineLesson(verb: Command): void {
  verb
    .argument('<lesson>', '`list`, `workshop`, the name of a lesson, or a lesson file')
    .option('--auto', 'perform every step without waiting for Enter')
    .option(
      '--pace <time>',
      'with --auto: how long to wait before each step and each answer (default: 20s in the terminal UI, 0 in plain text)',
      readTime,
    )
    .option(
      '-p, --port <port>',
      'RESP port of n1; n2 gets the next port, and 0 takes free ports (default: those of `up` if they are free)',
      readNumber,
    )
    .option(
      '--step <step>',
      'begin at this step: a number, or in the workshop a lesson and a number, as in election:5',
    )
    .option('--plain', 'print plain text instead of showing the terminal UI')
    .option('--report <file>', 'write the steps and their evidence to this file, as Markdown');
  addWebOptions(verb).action(
    async (lesson: string, flags: Partial<LessonFlags>, command: Command) => {
      const { json, color } = globalOptionsOf(command);
      const { name = clusterName } = command.optsWithGlobals<{ name?: string }>();
      const { auto = false, plain = false } = flags;
      if (lesson === 'list') listLessons(json);
      else
        process.exitCode = await giveLesson(lesson, { ...flags, name, json, color, auto, plain });
    },
  );
}
