/** A stdin and a stdout that behave like those of a terminal. */

import { PassThrough } from 'node:stream';
import { attributesQuery } from '../../../src/screens/tui/terminal/input-parser.ts';

export class FakeTerminal {
  readonly stdin: NodeJS.ReadStream;
  readonly stdout: NodeJS.WriteStream;
  isRaw = false;
  /** Everything written since the last `take`. */
  written = '';
  #lines: string[] = [];

  /** `forward` is called synchronously with everything that is written. */
  constructor(forward: (text: string) => void = () => {}) {
    const stdin = new PassThrough();
    const stdout = new PassThrough();
    this.stdin = Object.assign(stdin, {
      isTTY: true,
      ref: () => stdin,
      unref: () => stdin,
      setRawMode: (isRaw: boolean) => {
        this.isRaw = isRaw;
        return stdin;
      },
    }) as unknown as NodeJS.ReadStream;
    this.stdout = Object.assign(stdout, {
      isTTY: true,
      columns: 80,
      rows: 24,
      getColorDepth: () => 8,
      write: (text: string) => {
        this.written += text;
        this.#draw(text);
        forward(text);
        if (text.endsWith(attributesQuery)) this.press('\x1b[?6c');
        return true;
      },
    }) as unknown as NodeJS.WriteStream;
  }

  press(keys: string): void {
    (this.stdin as unknown as PassThrough).write(keys);
  }

  resize(columns: number, rows: number): void {
    Object.assign(this.stdout, { columns, rows });
    this.stdout.emit('resize');
  }

  /** Returns what the user sees, with its colours. */
  screen(): string {
    return Array.from({ length: this.stdout.rows }, (_, row) => this.#lines[row] ?? '').join('\n');
  }

  /** Interprets the escape sequences that the UI uses to clear the screen and replace a row. */
  #draw(text: string): void {
    const [start = '', ...rows] = text
      .replaceAll('\x1b', '␛')
      .replace(/␛\[\?2026[hl]/g, '')
      .split(/␛\[(\d+);1H␛\[2K/);
    if (start.includes('␛[2J')) this.#lines = [];
    for (let at = 0; at < rows.length; at += 2) {
      this.#lines[Number(rows[at]) - 1] = (rows[at + 1] ?? '').replaceAll('␛', '\x1b');
    }
  }

  /** Returns what was written since the last call. */
  take(): string {
    const { written } = this;
    this.written = '';
    return written;
  }
}
