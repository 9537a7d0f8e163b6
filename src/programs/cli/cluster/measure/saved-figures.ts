/**
 * Reads and appends to the file of `bench --save`, so that a benchmark can be compared with the previous one. The file
 * holds one JSON report (bench-report.ts) per line, oldest first.
 */

import { type FileHandle, open, rm } from 'node:fs/promises';
import {
  checkFormatVersion,
  encodingOf,
  jsonFields,
  LetoError,
} from '../../../../core/base/index.ts';
import { readUserFile, textOfFile } from '../../../../node/platform/index.ts';
import type { BenchReport } from './bench-report.ts';

/** The format version of the `bench --save` file. A line with no version field is in version 1. */
const formatVersion = 1;

/** The size limit of the `--save` file. Each report takes a few kilobytes. */
export const figuresBytesMax = 64 * 1024 ** 2;
const kind = { label: '--save', bytesMax: figuresBytesMax, code: 'LETO_FILE_UNREADABLE' } as const;

export class SavedFigures {
  readonly #file: string;
  readonly #handle: FileHandle;
  /** Appended lines must use the file's encoding, which may be UTF-16 if PowerShell wrote it. */
  readonly #encoding: ReturnType<typeof encodingOf>;
  #lacksLineEnd: boolean;
  /** The last benchmark report in the file when it was opened. Null if the file was new. */
  readonly latest: BenchReport | null;

  private constructor(file: string, handle: FileHandle) {
    const { bytes } = readUserFile(file, kind);
    const text = textOfFile(bytes, file, kind);
    this.#file = file;
    this.#handle = handle;
    this.#encoding = encodingOf(bytes);
    this.#lacksLineEnd = text !== '' && !text.endsWith('\n');
    this.latest = readLatest(file, text);
  }

  /**
   * Opens or creates the file up front, so that a bad path fails before minutes of measuring.
   * @throws {LetoError} LETO_DATA_UNWRITABLE, LETO_FILE_UNREADABLE (it holds something else), LETO_DATA_FOREIGN (a
   * newer build wrote it)
   */
  static async open(file: string): Promise<SavedFigures> {
    const handle = await open(file, 'a+').catch((error: NodeJS.ErrnoException) => {
      const message = `can't write the figures to ${file} (${error.code}); choose another --save`;
      throw new LetoError('LETO_DATA_UNWRITABLE', message);
    });
    try {
      return new SavedFigures(file, handle);
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  async append(report: BenchReport): Promise<void> {
    const line = `${this.#lacksLineEnd ? '\n' : ''}${JSON.stringify(report)}\n`;
    const bytes = Buffer.from(line, this.#encoding === 'utf-8' ? 'utf8' : 'utf16le');
    await this.#handle.write(this.#encoding === 'utf-16be' ? bytes.swap16() : bytes);
    this.#lacksLineEnd = false;
  }

  /** Closes the file, and deletes it if it is still empty because no run was saved. */
  async close(): Promise<void> {
    const stats = await this.#handle.stat();
    await this.#handle.close();
    if (stats.isFile() && stats.size === 0) await rm(this.#file);
  }
}

function readLatest(file: string, text: string): BenchReport | null {
  const line = text.trimEnd().split('\n').at(-1)?.trim();
  if (!line) return null;
  const { formatVersion: version, ...report } = jsonFields(line);
  checkFormatVersion(
    file,
    version,
    formatVersion,
    'upgrade leto-cluster, or choose another --save',
  );
  if (Array.isArray(report.throughput)) return report as unknown as BenchReport;
  const message = `${file} holds something else than the figures of bench; choose another --save`;
  throw new LetoError('LETO_FILE_UNREADABLE', message);
}
