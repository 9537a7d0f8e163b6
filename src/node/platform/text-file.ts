/**
 * Reads user-supplied text files, up to a size limit. They may be pipes or devices, whose size is unknown. The decoding
 * is in src/core/base.
 */

import { closeSync, existsSync, fstatSync, openSync, readSync, type Stats } from 'node:fs';
import { decodeText, type ErrorCode, LetoError, notTextProblem } from '../../core/base/index.ts';
import { codeOf } from './system.ts';

/** The size limit for a kind of file, and how to report errors about it. */
export interface FileKind {
  /** What error messages call the file before giving its path, such as `-config`. */
  readonly label: string;
  readonly bytesMax: number;
  /** The LetoError code to use when the file is unreadable or invalid. */
  readonly code: ErrorCode;
  /** True if a crash of the program that wrote the file may have cut its end. */
  readonly mayBeCut?: boolean;
  /** True if the file holds a secret, which a user may have given in place of its name. */
  readonly isSecret?: boolean;
}

/** The size limit for hand-written files: settings, passwords, secrets, tutorial lessons and cluster.json. */
export const typedFileBytesMax = 1024 ** 2;

const chunkBytes = 64 * 1024;

/**
 * Returns the text of a file, with line endings normalized to `\n`.
 * @throws {LetoError} when the file cannot be read, is too large, or is not plain text
 */
export function readTextFile(path: string, kind: FileKind): string {
  return textOfFile(readUserFile(path, kind).bytes, path, kind);
}

/** @throws {LetoError} when the bytes are not plain text */
export function textOfFile(bytes: Uint8Array, path: string, kind: FileKind): string {
  const text = decodeText(bytes, kind);
  if (text === null) throw fileError(path, kind, notTextProblem);
  return text;
}

/** @throws {LetoError} when the file cannot be read, or is too large */
export function readUserFile(path: string, kind: FileKind): { bytes: Buffer; stats: Stats } {
  const { descriptor, stats } = openUserFile(path, kind);
  try {
    if (stats.size > kind.bytesMax) throw tooLargeError(path, kind);
    return { bytes: readToEnd(descriptor, path, kind), stats };
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Opens a file for reading; the caller closes it.
 * @throws {LetoError} when it cannot be opened, or is a folder
 */
export function openUserFile(path: string, kind: FileKind): { descriptor: number; stats: Stats } {
  let descriptor: number;
  try {
    descriptor = openSync(path, 'r');
  } catch (error) {
    throw unreadableError(path, kind, error);
  }
  const stats = fstatSync(descriptor);
  if (!stats.isDirectory()) return { descriptor, stats };
  closeSync(descriptor);
  throw unreadableError(path, kind, { code: 'EISDIR' });
}

/** @throws {LetoError} when the file cannot be read, or is too large */
export function readToEnd(descriptor: number, path: string, kind: FileKind): Buffer {
  const chunks: Buffer[] = [];
  const chunk = Buffer.alloc(chunkBytes);
  for (let total = 0; total <= kind.bytesMax;) {
    let count = 0;
    try {
      count = readSync(descriptor, chunk);
    } catch (error) {
      // Windows reports the end of a pipe as an error.
      if (codeOf(error) !== 'EOF') throw unreadableError(path, kind, error);
    }
    if (count === 0) return Buffer.concat(chunks);
    chunks.push(Buffer.from(chunk.subarray(0, count)));
    total += count;
  }
  throw tooLargeError(path, kind);
}

/** Returns an error with the message "<label> <path> <problem>". */
export function fileError(path: string, { label, code }: FileKind, problem: string): LetoError {
  return new LetoError(code, `${label} ${path} ${problem}`);
}

export function unreadableError(path: string, kind: FileKind, error: unknown): LetoError {
  const code = codeOf(error);
  const problem = `can't be read (${code})${adviceFor(path, code)}`;
  if (!kind.isSecret || isEvidentPath(path)) return fileError(path, kind, problem);
  return fileError('(hidden)', kind, `${problem}; give the name of a file, not its content`);
}

/** A full path in lower case, or a name with a usual ending. A secret in base64 may begin with a slash too. */
const pathForm = /^(?:\/[a-z_./-]+|.*\.(?:pem|crt|key|txt))$/;

/** True if the text looks like a path, names a file that exists, or begins with a folder that does. */
function isEvidentPath(text: string): boolean {
  const [folder] = /^(?:[a-z]:)?[\\/]*[^\\/]+(?=[\\/])/i.exec(text) ?? [];
  return pathForm.test(text) || existsSync(folder ?? text) || savedAs(text) !== undefined;
}

/** Notepad and TextEdit may have added .txt or .rtf unnoticed, because Explorer and Finder hide extensions. */
function savedAs(path: string): string | undefined {
  return [`${path}.txt`, `${path}.rtf`].find((name) => existsSync(name));
}

function adviceFor(path: string, code: string): string {
  if (code === 'EISDIR') return ': it is a folder; give a file';
  if (code !== 'ENOENT') return '';
  const saved = savedAs(path);
  return `: no such file${saved === undefined ? '' : `, but there is ${saved}`}`;
}

function tooLargeError(path: string, kind: FileKind): LetoError {
  const problem = `is larger than ${kind.bytesMax / 1024 ** 2} MiB; check that it is the right file`;
  return fileError(path, kind, problem);
}
