/**
 * Finds lessons: those of this package, which are the files of the folder lessons, in the order of
 * their numbers, and those that a teacher has written.
 */

import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LetoError } from '../../../../core/base/index.js';
import { readTextFile, typedFileBytesMax } from '../../../../node/platform/index.js';
import { type Lesson, needsRedis, parseLesson } from '../../../../screens/lesson/index.js';
import { lessonsFolder } from '../../own-files.js';

/** Returns the lessons of this package, in teaching order. */
export function readLessons(): readonly Lesson[] {
  return filesOfLessons().map((file) => readLesson(pathOf(file)));
}

/** Returns the files of the lessons of this package, by their names, in teaching order. */
export function readLessonTexts(): Readonly<Record<string, string>> {
  const files = filesOfLessons();
  return Object.fromEntries(files.map((file) => [nameOf(file), textOf(pathOf(file))]));
}

/** Returns those of `readLessonTexts` that a simulated cluster can give. */
export function readWorldLessonTexts(): Readonly<Record<string, string>> {
  const isSimulated = ([name, text]: [string, string]) =>
    !needsRedis(parseLesson(text, name, name));
  return Object.fromEntries(Object.entries(readLessonTexts()).filter(isSimulated));
}

/**
 * Returns the lesson of that name, or the one in that file. What has a dot or a slash is a file.
 * @throws {LetoError} LETO_BAD_OPTION when there is no such lesson, or its file has mistakes;
 * LETO_FILE_UNREADABLE
 */
export function findLesson(nameOrFile: string): Lesson {
  if (/[./\\]/.test(nameOrFile)) return readLesson(nameOrFile);
  const files = filesOfLessons();
  const file = files.find((known) => nameOf(known) === nameOrFile);
  if (file !== undefined) return readLesson(pathOf(file));
  const names = files.map(nameOf).join(', ');
  const message = `there is no lesson ${nameOrFile}; choose one of ${names}, or name a file, as in ./my-lesson.md`;
  throw new LetoError('LETO_BAD_OPTION', message);
}

function filesOfLessons(): readonly string[] {
  return readdirSync(lessonsFolder)
    .filter((file) => file.endsWith('.md'))
    .sort();
}

/** The name of a lesson is that of its file, without the number that orders it. */
function nameOf(file: string): string {
  return basename(file)
    .replace(/\.\w+$/, '')
    .replace(/^\d+-/, '');
}

function pathOf(ownFile: string): string {
  return fileURLToPath(new URL(ownFile, lessonsFolder));
}

function readLesson(path: string): Lesson {
  return parseLesson(textOf(path), path, nameOf(path));
}

function textOf(path: string): string {
  const label = 'the lesson';
  return readTextFile(path, { label, bytesMax: typedFileBytesMax, code: 'LETO_FILE_UNREADABLE' });
}
