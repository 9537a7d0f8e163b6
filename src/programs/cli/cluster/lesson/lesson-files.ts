/** Finds and reads lessons: the numbered built-in ones in the `lessons` folder, and files written by teachers. */

import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LetoError } from '../../../../core/base/index.ts';
import { shownWord } from '../../../../core/control/index.ts';
import { readTextFile, typedFileBytesMax } from '../../../../node/platform/index.ts';
import { type Lesson, needsRedis, parseLesson } from '../../../../screens/lesson/index.ts';
import { lessonsFolder } from '../../own-files.ts';
import { printError } from '../../shell/output.ts';

/** Returns the lessons of this package, in teaching order. */
export function readLessons(): readonly Lesson[] {
  return filesOfLessons().map((file) => readLesson(pathOf(file)));
}

/** Returns the source text of each built-in lesson, keyed by lesson name, in teaching order. */
export function readLessonTexts(): Readonly<Record<string, string>> {
  const files = filesOfLessons();
  return Object.fromEntries(files.map((file) => [nameOf(file), readLessonText(pathOf(file))]));
}

/** Returns the source text, by name, of each built-in lesson that can be simulated, as it needs no real Redis. */
export function readWorldLessonTexts(): Readonly<Record<string, string>> {
  const isSimulated = ([name, text]: [string, string]) =>
    !needsRedis(parseLesson(text, name, name));
  return Object.fromEntries(Object.entries(readLessonTexts()).filter(isSimulated));
}

/**
 * Returns a built-in lesson by name, or reads a lesson file if the argument contains a dot or a slash. Prints the
 * file's warnings.
 * @throws {LetoError} LETO_BAD_OPTION when there is no such lesson, or its file has mistakes; LETO_FILE_UNREADABLE
 */
export function findLesson(nameOrFile: string): Lesson {
  if (/[./\\]/.test(nameOrFile)) {
    const lesson = readLesson(nameOrFile);
    for (const warning of lesson.warnings) printError(`warning: ${warning}`);
    return lesson;
  }
  const files = filesOfLessons();
  const file = files.find((known) => nameOf(known) === nameOrFile);
  if (file !== undefined) return readLesson(pathOf(file));
  const names = files.map(nameOf);
  const message = `there is no lesson ${shownWord(nameOrFile, names)}; choose one of ${names.join(', ')}, or name a file, as in ./my-lesson.md`;
  throw new LetoError('LETO_BAD_OPTION', message);
}

function filesOfLessons(): readonly string[] {
  return readdirSync(lessonsFolder)
    .filter((file) => file.endsWith('.md'))
    .sort();
}

/** Returns the lesson's name: its file name without the extension and the leading number. */
function nameOf(file: string): string {
  return basename(file)
    .replace(/\.\w+$/, '')
    .replace(/^\d+-/, '');
}

function pathOf(ownFile: string): string {
  return fileURLToPath(new URL(ownFile, lessonsFolder));
}

function readLesson(path: string): Lesson {
  return parseLesson(readLessonText(path), path, nameOf(path));
}

export function readLessonText(path: string): string {
  const label = 'the lesson';
  return readTextFile(path, { label, bytesMax: typedFileBytesMax, code: 'LETO_FILE_UNREADABLE' });
}
