/** Collects the lessons for the `world` subcommand: the built-in ones, and a teacher's files from `--lesson`. */

import { readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { badOption, LetoError } from '../../../../core/base/index.ts';
import { codeOrMessageOf } from '../../../../node/platform/index.ts';
import { type Lesson, needsRedis } from '../../../../screens/lesson/index.ts';
import { printError } from '../../shell/output.ts';
import { findLesson, readLessonText, readWorldLessonTexts } from '../lesson/lesson-files.ts';
import { reportOwnError } from '../own-command.ts';

/** The maximum number of `--lesson` files. Every visitor to the web page must download and parse all of them. */
export const ownLessonsMax = 200;

interface OwnLesson {
  readonly file: string;
  readonly name: string;
  readonly text: string;
}

/**
 * Returns the source of every lesson, keyed by name. Lessons from `paths` (files or folders) come first, except that a
 * lesson named like a built-in one replaces it in place. Errors are reported for all files.
 * @throws {LetoError} LETO_BAD_OPTION, LETO_FILE_UNREADABLE
 */
export async function worldLessons(paths: readonly string[]): Promise<Record<string, string>> {
  const named = paths.flatMap(filesAt).map((file) => [resolve(file), file] as const);
  const files = [...new Map(named).values()];
  if (files.length > ownLessonsMax) {
    throw badOption(`--lesson names ${files.length} files; a page takes up to ${ownLessonsMax}`);
  }
  const own = await readAll(files);
  checkNames(own);
  const builtIn = readWorldLessonTexts();
  const isNew = ({ name }: OwnLesson) => !Object.hasOwn(builtIn, name);
  const replacing = own.filter((lesson) => !isNew(lesson));
  for (const { file, name } of replacing) {
    printError(`${file} replaces the built-in lesson ${name}; rename the file to keep both`);
  }
  return { ...textsOf(own.filter(isNew)), ...builtIn, ...textsOf(replacing) };
}

function filesAt(path: string): readonly string[] {
  let names: readonly string[];
  try {
    if (!statSync(path).isDirectory()) return [path];
    names = readdirSync(path);
  } catch (error) {
    const message = `can't read ${path} (${codeOrMessageOf(error)}); give --lesson a lesson's file, or a folder of them`;
    throw new LetoError('LETO_FILE_UNREADABLE', message);
  }
  const files = names.filter((name) => /^(?!\.|readme\.).*\.md$/i.test(name));
  if (files.length === 0) throw badOption(`${path} has no lesson; name each file *.md`);
  const { compare } = new Intl.Collator('en', { numeric: true });
  return files.sort(compare).map((name) => join(path, name));
}

async function readAll(files: readonly string[]): Promise<readonly OwnLesson[]> {
  const errors: LetoError[] = [];
  const lessons: OwnLesson[] = [];
  for (const file of files) {
    try {
      lessons.push(await readOwnLesson(file));
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      errors.push(error);
    }
  }
  const last = errors.pop();
  for (const error of errors) reportOwnError(error);
  if (last) throw last;
  return lessons;
}

async function readOwnLesson(file: string): Promise<OwnLesson> {
  const text = readLessonText(file);
  // Make a bare file name absolute, or `findLesson` would take it for the name of a built-in lesson.
  const lesson = findLesson(file.includes('.') ? file : resolve(file));
  await checkRuns(lesson, file);
  // Turn the name into a slug: it appears in links, which break in email if they have spaces or punctuation.
  const words = lesson.name
    .normalize()
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  if (!words) throw badOption(`the name of ${file} needs a letter or a digit; rename the file`);
  return { file, name: words.join('-'), text };
}

async function checkRuns(lesson: Lesson, file: string): Promise<void> {
  if (needsRedis(lesson)) {
    throw badOption(
      `${file} needs a real Redis, which a page does not have; give it with leto-cluster lesson`,
    );
  }
  // Loaded on demand: most subcommands do not need the web UI.
  const { rehearse } = await import('../../../../screens/web/index.ts');
  const stall = await rehearse(lesson);
  if (!stall) return;
  if (!stall.mayNeedStudent) throw badOption(`${file} cannot run on a page: ${stall.why}`);
  printError(`warning: ${file} does not finish unless the student acts: ${stall.why}`);
}

function checkNames(lessons: readonly OwnLesson[]): void {
  for (const { file, name } of lessons) {
    const first = lessons.find((other) => other.name === name)?.file;
    if (first === file) continue;
    throw badOption(`${first} and ${file} would both be the lesson ${name}; rename one of them`);
  }
}

function textsOf(lessons: readonly OwnLesson[]): Record<string, string> {
  return Object.fromEntries(lessons.map(({ name, text }) => [name, text]));
}
