/** The interface for reading a recording line by line, implemented here for strings and in the CLI for files. */

/** A line without its newline. Offsets count bytes when reading a file, and characters when reading a string. */
export interface TextLine {
  readonly text: string;
  readonly offset: number;
  /** The offset of the next line. */
  readonly end: number;
}

export interface LineSource {
  /** The path or name, for errors. */
  readonly name: string;
  /** The offset of the end of the recording. */
  readonly end: number;
  /**
   * Yields the lines between two offsets, of which `from` must be the start of a line. A last line without
   * a newline is skipped unless it is complete. A line that is too long is yielded as
   * null and ends the iteration.
   */
  lines(from: number, to: number): Generator<TextLine | null, void>;
  close(): void;
}

/** The maximum size of a recording that must be loaded whole, as from a pipe or a browser's drag and drop. */
export const recordingInMemoryBytesMax = 256 * 1024 ** 2;

/** True if `text` is complete JSON. A recording's last line may be cut short if the recorder was killed. */
export function isCompleteLine(text: string): boolean {
  return text.trimEnd().endsWith('}') && jsonValueOf(text) !== null;
}

export function jsonValueOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

export function linesOfText(name: string, text: string): LineSource {
  return {
    name,
    end: text.length,
    *lines(from, to) {
      for (let offset = from; offset < to;) {
        const end = text.indexOf('\n', offset);
        if (end < 0) {
          const last = text.slice(offset);
          if (isCompleteLine(last)) yield { text: last, offset, end: text.length };
          return;
        }
        yield { text: text.slice(offset, end), offset, end: end + 1 };
        offset = end + 1;
      }
    },
    close: () => {},
  };
}
