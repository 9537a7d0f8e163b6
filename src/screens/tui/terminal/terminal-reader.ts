/** Reads stdin, parses it with input-parser.ts, and passes the inputs to listeners. */

import { Listeners } from '../../../core/base/index.ts';
import { InputParser, type TerminalInput } from './input-parser.ts';

/** How long to wait after Esc for the rest of an escape sequence, allowing for slow connections. */
const escMs = 50;

/** Reads stdin from construction until `close`. The terminal must be in raw mode. */
export class TerminalReader {
  readonly #stdin: NodeJS.ReadStream;
  readonly #parser = new InputParser();
  readonly #listeners = new Listeners<[input: TerminalInput]>();
  #escTimer: NodeJS.Timeout | null = null;

  constructor(stdin: NodeJS.ReadStream) {
    this.#stdin = stdin;
    stdin.setEncoding('utf8');
    stdin.ref();
    stdin.on('data', this.#onData);
  }

  /** Passes terminal input to `listener` until the returned function is called. With no listener, input is lost. */
  readonly subscribe = this.#listeners.subscribe;

  close(): void {
    if (this.#escTimer) clearTimeout(this.#escTimer);
    this.#stdin.off('data', this.#onData);
    this.#stdin.pause();
    this.#stdin.unref();
  }

  readonly #onData = (text: string) => {
    if (this.#escTimer) clearTimeout(this.#escTimer);
    this.#emit(this.#parser.push(text));
    if (!this.#parser.mayBeEsc) return;
    this.#escTimer = setTimeout(() => this.#emit(this.#parser.finish()), escMs);
  };

  #emit(inputs: readonly TerminalInput[]): void {
    for (const input of inputs) this.#listeners.emit(input);
  }
}
