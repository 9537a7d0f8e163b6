/** Reads an export file. The whole file is validated on opening, so a bad file never changes the target. */

import { type FileHandle, open, stat } from 'node:fs/promises';
import {
  checkFormatVersion,
  conversionAdvice,
  crc32cOfString,
  jsonFields,
  LetoError,
} from '../../core/base/index.ts';
import { orUnreadable, readPart } from '../../node/platform/index.ts';
import { encodeRequest, RequestDecoder, requestLimits } from '../../node/resp/index.ts';
import {
  type ExportTotals,
  exportFormatName,
  exportFormatVersion,
  exportTrailer,
  isExportCommand,
} from './export-format.ts';
import { describeDataFile } from './file-kinds.ts';
import { type CommandWords, type CopySource, pieceBytesMax } from './steps.ts';

const headerBytesMax = 4096;

export class ExportReader implements CopySource {
  readonly label: string;
  readonly isLive = false;
  readonly clockAheadMs = null;
  readonly warnings = [];
  readonly #file: FileHandle;
  #keys = 0;

  private constructor(path: string, file: FileHandle) {
    this.label = path;
    this.#file = file;
  }

  /** @throws {LetoError} LETO_FILE_UNREADABLE, LETO_DATA_FOREIGN or LETO_DATA_DAMAGED */
  static async open(path: string): Promise<ExportReader> {
    // Check the file type first, because opening a pipe would block until it has a writer.
    if (!(await orUnreadable(path, stat(path))).isFile()) {
      const message = `${path} is not a regular file; an import checks all of a file before it writes, so save it first`;
      throw new LetoError('LETO_FILE_UNREADABLE', message);
    }
    const reader = new ExportReader(path, await orUnreadable(path, open(path, 'r')));
    try {
      await reader.#checkHeader();
      for await (const commands of reader.read())
        reader.#keys += commands.filter(([name]) => name === 'DEL').length;
      return reader;
    } catch (error) {
      await reader.close();
      throw error;
    }
  }

  async countKeys(): Promise<number> {
    return this.#keys;
  }

  async *read(): AsyncGenerator<readonly CommandWords[]> {
    const decoder = new RequestDecoder(requestLimits);
    const read = { keys: 0, bytes: 0, checksum: 0, hasEnded: false };
    let position = 0;
    for (;;) {
      const chunk = await readPart(this.label, this.#file, position, pieceBytesMax);
      if (chunk.length === 0) break;
      position += chunk.length;
      const { requests, error } = decoder.decode(chunk);
      for (const command of requests) this.#check(command, read);
      if (error !== null) throw this.#damaged(`no command begins at byte ${read.bytes}`);
      yield requests.filter(isExportCommand);
    }
    if (!read.hasEnded) throw this.#damaged('its end is missing');
    if (position !== read.bytes) throw this.#damaged('it has bytes that belong to no command');
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  /** Validates one command of an export file, and adds it to the key count, byte count and checksum in `read`. */
  #check(command: CommandWords, read: ExportTotals & { hasEnded: boolean }): void {
    if (read.hasEnded) throw this.#damaged('bytes follow its end');
    const text = encodeRequest(command);
    if (read.bytes > 0 && !isExportCommand(command)) {
      read.hasEnded = text === encodeRequest(exportTrailer(read));
      if (!read.hasEnded) throw this.#damaged('it was changed after it was written');
    }
    if (command[0] === 'DEL') read.keys += 1;
    read.bytes += text.length;
    read.checksum = crc32cOfString(text, read.checksum);
  }

  async #checkHeader(): Promise<void> {
    const start = await readPart(this.label, this.#file, 0, headerBytesMax);
    const [[name, json = ''] = []] = new RequestDecoder(requestLimits).decode(start).requests;
    const { format, formatVersion } = jsonFields(json);
    if (name === 'ECHO' && format === exportFormatName)
      return checkFormatVersion(this.label, formatVersion, exportFormatVersion);
    if (start.includes(`{"format":"${exportFormatName}"`))
      throw this.#damaged('its start is broken');
    const what =
      (await describeDataFile(this.label)) ??
      `not an export; give a file that leto-cluster export wrote; ${conversionAdvice}`;
    throw new LetoError('LETO_DATA_FOREIGN', `${this.label} is ${what}`);
  }

  #damaged(what: string): LetoError {
    const message = `${this.label} is damaged: ${what}; use another copy, or export again; ${conversionAdvice}`;
    return new LetoError('LETO_DATA_DAMAGED', message);
  }
}
