/**
 * The folder of saved failures. Each grading stage has at most one HTML file, which replays the failure and embeds its
 * trace. File errors only produce warnings, and never change a grade.
 */

import { mkdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeText, LetoError, notTextProblem } from '../../core/base/index.ts';
import { codeOrMessageOf, deleteFile, isMissing, writeWhole } from '../../node/platform/index.ts';
import type { LabFailure, LabStage, LabTrace, ReportContext } from '../harness/index.ts';

const fileBytesMax = 64 * 2 ** 20;

export class SavedFailures {
  readonly #folder: string;
  readonly #warn: (message: string) => void;
  /** Grading stages whose unreadable failure file must be kept, as it may be the user's or a newer release's. */
  readonly #foreign = new Set<LabStage>();

  constructor(folder: string, warn: (message: string) => void) {
    this.#folder = folder;
    this.#warn = warn;
  }

  fileOf(stage: LabStage): string {
    return join(this.#folder, `${stage}.html`);
  }

  async read(stage: LabStage): Promise<LabTrace | null> {
    const file = this.fileOf(stage);
    try {
      const stats = await stat(file);
      const html =
        stats.isFile() && stats.size <= fileBytesMax ? decodeText(await readFile(file)) : '';
      const { traceOfFailureDocument } = await import('../page/index.ts');
      const trace = html === null ? null : traceOfFailureDocument(html, file);
      if (html === null) this.#refuse(stage, `${file} ${notTextProblem}, or delete it`);
      else if (!trace)
        this.#refuse(
          stage,
          `${file} is damaged or not a saved failure, and was not replayed; move or delete it`,
        );
      return trace;
    } catch (error) {
      if (error instanceof LetoError) {
        this.#refuse(stage, error.message);
      } else if (!isMissing(error)) {
        this.#refuse(
          stage,
          `can't read ${file} (${codeOrMessageOf(error)}), so it was not replayed`,
        );
      }
      return null;
    }
  }

  #refuse(stage: LabStage, message: string): void {
    this.#foreign.add(stage);
    this.#warn(message);
  }

  /** Saves a stage's failure as an HTML file. Returns its path, or null after warning that it was not saved. */
  async save(stage: LabStage, failure: LabFailure, context: ReportContext): Promise<string | null> {
    const file = this.fileOf(stage);
    if (this.#foreign.has(stage)) {
      this.#warn(`the failure was not saved; move or delete ${file}`);
      return null;
    }
    const { failureDocument } = await import('../page/index.ts');
    const html = failureDocument(failure, `A failure in the stage ${stage}`, context);
    try {
      await mkdir(this.#folder, { recursive: true });
      await writeWhole(file, html, { isPublic: true });
      return file;
    } catch (error) {
      this.#warn(
        `can't save the failure as ${file} (${codeOrMessageOf(error)}); make its folder writable`,
      );
      return null;
    }
  }

  async remove(stage: LabStage): Promise<void> {
    const file = this.fileOf(stage);
    await deleteFile(file).catch((error: unknown) =>
      this.#warn(`can't delete ${file} (${codeOrMessageOf(error)}), so it will be replayed again`),
    );
  }
}
