/** The earlier lines of the command line, which the arrow keys recall. */

const linesMax = 100;

export class LineHistory {
  #lines: readonly string[];
  /** How many lines back the user has gone. 0 is the draft, the line that was being typed. */
  #offset = 0;
  #draft = '';

  constructor(lines: readonly string[]) {
    this.#lines = lines;
  }

  get lines(): readonly string[] {
    return this.#lines;
  }

  /** Ends the browsing. Null stands for a line that must not be kept. */
  add(line: string | null): void {
    this.#offset = 0;
    if (line !== null)
      this.#lines = [...this.#lines.filter((one) => one !== line), line].slice(-linesMax);
  }

  /** Returns the line that takes the place of `shown`. Step 1 goes back, -1 forward. */
  recall(step: 1 | -1, shown: string): string {
    const offset = this.#offset + step;
    if (offset < 0 || offset > this.#lines.length) return shown;
    if (this.#offset === 0) this.#draft = shown;
    this.#offset = offset;
    return this.#lines[this.#lines.length - offset] ?? this.#draft;
  }
}
