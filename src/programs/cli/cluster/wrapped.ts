/** Breaks sentences into lines that every terminal has room for. */

const commonColumns = 80;

/** Returns lines that begin with the indent. A longer word has a line of its own. */
export function wrapped(text: string, indent: string, columns = commonColumns): string[] {
  const lines: string[] = [];
  let line = indent;
  for (const word of text.split(' ')) {
    if (line.length + word.length + 1 > columns && line.trim() !== '') {
      lines.push(line);
      line = indent;
    }
    line += line === indent ? word : ` ${word}`;
  }
  return [...lines, line];
}
