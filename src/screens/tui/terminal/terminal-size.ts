/** Tracks the size of the terminal. */

import type { ExternalStore } from '../external-store.ts';
import type { Size } from '../layout/layout.ts';

/** The size to assume when a terminal does not report its own. */
const defaultSize: Size = { columns: 80, rows: 24 };

export function terminalSizeOf({ columns, rows }: NodeJS.WriteStream): Size {
  return { columns: columns || defaultSize.columns, rows: rows || defaultSize.rows };
}

export class TerminalSize implements ExternalStore<Size> {
  readonly #stdout: NodeJS.WriteStream;
  #size = defaultSize;

  constructor(stdout: NodeJS.WriteStream) {
    this.#stdout = stdout;
  }

  current(): Size {
    const { columns, rows } = terminalSizeOf(this.#stdout);
    const { columns: columnsBefore, rows: rowsBefore } = this.#size;
    if (columns !== columnsBefore || rows !== rowsBefore) this.#size = { columns, rows };
    return this.#size;
  }

  subscribe(listener: () => void): () => void {
    this.#stdout.on('resize', listener);
    return () => this.#stdout.off('resize', listener);
  }
}
