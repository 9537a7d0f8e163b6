/** Copies Redis data from a source to a target in three passes: a dry run, the copy, and a check of the key counts. */

import { LetoError } from '../../core/base/index.ts';
import {
  bytesOfWords,
  type CommandWords,
  type CopySource,
  type CopyStep,
  type CopyTarget,
  copyError,
  isCommandStep,
  type Omission,
  pieceBytesMax,
  quotedName,
} from './steps.ts';

interface CopyProgress {
  readonly step: 'checking' | 'copying';
  readonly done: number;
  readonly total: number;
}

export interface CopyResult {
  readonly keys: number;
  /** How many of the keys had expired when the copy ended. */
  readonly expired: number;
  /** The number of databases that have keys. */
  readonly databases: number;
  readonly libraries: number;
  readonly warnings: readonly string[];
}

interface CopyOptions {
  /** If true, data that cannot be copied is skipped with a warning. Otherwise it makes the copy fail. */
  readonly skipsUnsupported: boolean;
  readonly onProgress: (progress: CopyProgress) => void;
}

/** The maximum pipeline length. A node stops reading from a connection with more unanswered commands than this. */
const pipelineCommandsMax = 1024;

export class DataCopy {
  readonly #source: CopySource;
  readonly #target: CopyTarget;
  readonly #options: CopyOptions;
  /** For each kind of data that cannot be copied: its first occurrence, and how many there are. */
  readonly #omissions = new Map<string, Omission & { count: number }>();
  #counts = { keys: 0, databases: 0, libraries: 0 };

  constructor(source: CopySource, target: CopyTarget, options: CopyOptions) {
    this.#source = source;
    this.#target = target;
    this.#options = options;
  }

  /** Runs the copy. @throws {LetoError} with a message that ends by describing the state of the target */
  async run(): Promise<CopyResult> {
    try {
      return await this.#run();
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      const reason = error.message.replace(/\.$/, '');
      throw new LetoError(error.code, `${reason}; ${this.#target.describeRemains()}`);
    }
  }

  async #run(): Promise<CopyResult> {
    const [source, target] = [this.#source, this.#target];
    const total = await source.countKeys();
    if (target.dryRun) {
      for await (const commands of this.#pipelines('checking', total))
        await target.dryRun(commands);
      this.#checkOmissions();
      await source.confirm?.();
    }
    await target.begin(source);
    for await (const commands of this.#pipelines('copying', total)) {
      this.#checkOmissions();
      await target.write(commands);
    }
    const expired = await target.finish();
    await source.confirm?.();
    const omitted = this.#omissionTexts().map((text) => `left out ${text}`);
    const warnings = [...omitted, ...source.warnings, ...target.warnings];
    return { ...this.#counts, expired, warnings };
  }

  /** Yields the commands that recreate the source's data, in batches of bounded size. The last may be empty. */
  async *#pipelines(step: CopyProgress['step'], total: number): AsyncGenerator<CommandWords[]> {
    this.#omissions.clear();
    this.#counts = { keys: 0, databases: 0, libraries: 0 };
    let [commands, bytes]: [CommandWords[], number] = [[], 0];
    for await (const steps of this.#source.read()) {
      for (const given of steps) {
        const command = this.#accept(given);
        if (command === null) continue;
        commands.push(command);
        bytes += bytesOfWords(command);
        if (commands.length < pipelineCommandsMax && bytes < pieceBytesMax) continue;
        this.#options.onProgress({ step, done: Math.min(this.#counts.keys, total), total });
        yield commands;
        [commands, bytes] = [[], 0];
      }
    }
    yield commands;
  }

  /** Returns a command adapted to the target server, and counts it. Returns null for data that is left out. */
  #accept(given: CopyStep): CommandWords | null {
    const step = isCommandStep(given) ? this.#target.adapt(given) : given;
    if (step === null) return null;
    if (!isCommandStep(step)) {
      const known = this.#omissions.get(step.what) ?? { ...step, count: 0 };
      this.#omissions.set(step.what, { ...known, count: known.count + 1 });
      return null;
    }
    if (step[0] === 'DEL') this.#counts.keys += 1;
    if (step[0] === 'SELECT') this.#counts.databases += 1;
    if (step[0] === 'FUNCTION') this.#counts.libraries += 1;
    return step;
  }

  #omissionTexts(): string[] {
    return [...this.#omissions.values()].map(({ what, name, count }) => {
      if (name === undefined) return what;
      return `${what} (${quotedName(name)}${count > 1 ? ` and ${count - 1} more` : ''})`;
    });
  }

  #checkOmissions(): void {
    if (this.#omissions.size === 0 || this.#options.skipsUnsupported) return;
    throw copyError(
      `can't move ${this.#omissionTexts().join(', nor ')}; add --skip-unsupported to move the rest`,
    );
  }
}
