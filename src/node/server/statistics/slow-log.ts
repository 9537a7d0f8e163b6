/** The most recent slow commands, for SLOWLOG. */

import type { ByteString } from '../../../core/base/index.ts';
import { shownWords } from './shown-words.ts';

interface AnsweredCommand {
  /** The command's name, followed by its arguments. */
  readonly words: readonly ByteString[];
  readonly origin: { readonly address: string; readonly client: { readonly name: string } };
}

export interface SlowCommand {
  readonly id: number;
  /** When the command was answered, as Unix time in ms. */
  readonly atMs: number;
  readonly tookMs: number;
  readonly words: readonly ByteString[];
  readonly address: string;
  readonly clientName: string;
}

/**
 * The log behind SLOWLOG. Under load every command is slow, so recording must be cheap: `add` only stores a reference
 * in a ring buffer, and `settle` later builds entries for the commands that have not been overwritten.
 */
export class SlowLog {
  /** The duration from which a command counts as slow. A negative value disables the slow log. */
  thresholdUs = 10_000;
  #lengthMax = 128;
  #nextId = 0;
  /** The slow log's entries, newest first. */
  #commands: SlowCommand[] = [];
  /** A ring buffer, of size `#lengthMax`, of slow commands that have not been turned into SLOWLOG entries yet. */
  #noted: AnsweredCommand[] = [];
  #notedTookMs: number[] = [];
  #notedCount = 0;
  readonly #hidesValues: boolean;

  constructor(hidesValues: boolean) {
    this.#hidesValues = hidesValues;
  }

  get lengthMax(): number {
    return this.#lengthMax;
  }

  set lengthMax(length: number) {
    this.settle();
    this.#lengthMax = length;
    this.#commands.length = Math.min(this.#commands.length, length);
  }

  isSlow(tookMs: number): boolean {
    return this.thresholdUs >= 0 && tookMs * 1000 >= this.thresholdUs;
  }

  /** Buffers a slow command. Call `settle` soon, which turns it into a SLOWLOG entry and frees its arguments. */
  add(command: AnsweredCommand, tookMs: number): void {
    const at = this.#notedCount % Math.max(1, this.#lengthMax);
    this.#noted[at] = command;
    this.#notedTookMs[at] = tookMs;
    this.#notedCount += 1;
  }

  /** Turns the slow commands that `add` has buffered into SLOWLOG entries, so that their arguments can be freed. */
  settle(): void {
    if (this.#notedCount === 0) return;
    const keptCount = Math.min(this.#notedCount, this.#lengthMax);
    const atMs = Date.now();
    const latest = Array.from({ length: keptCount }, (_, age) => {
      const number = this.#notedCount - 1 - age;
      const at = number % this.#lengthMax;
      const { words, origin } = this.#noted[at] as AnsweredCommand;
      return {
        id: this.#nextId + number,
        atMs,
        tookMs: this.#notedTookMs[at] as number,
        words: shownWords(words, this.#hidesValues),
        address: origin.address,
        clientName: origin.client.name,
      };
    });
    this.#commands = [...latest, ...this.#commands].slice(0, this.#lengthMax);
    this.#nextId += this.#notedCount;
    this.#noted = [];
    this.#notedTookMs = [];
    this.#notedCount = 0;
  }

  get commands(): readonly SlowCommand[] {
    this.settle();
    return this.#commands;
  }

  clear(): void {
    this.settle();
    this.#commands = [];
  }
}
