/**
 * Splits a line of a settings file into a name and a value, in the styles that people know from redis.conf, INI files,
 * YAML and the command line. config-file.ts says what the names and values mean.
 */

export interface SettingLine {
  /** The setting's name as written, without leading dashes, quotes or a trailing `=` or `:`. */
  readonly name: string;
  readonly value: string;
  /** The quotes around the value. As in a shell, single quotes take `$` literally. */
  readonly quotes: 'none' | 'single' | 'double';
  /** What is wrong with the line; null when nothing is. */
  readonly mistake: string | null;
}

/** Any of these quotes may open or close a value, because editors often insert smart quotes the wrong way round. */
const quoteMarks = { single: "'‘’‚‹›`", double: '"“”„«»' } as const;

/** Zero-width and control characters, which creep in when text is pasted from a web page or a terminal. */
const invisible = /[\u200b\u2060\ufeff]|[^\P{Cc}\s]/gu;
const commentLine = /^(?:#|;|\/\/|-{3}$)/;
/** Matches a setting's name and any `=` or `:` after it. The colon in `listen :5379` belongs to the value. */
const nameForm =
  /^[-–—]{0,2}(["']?)([a-z][\w-]*)\1(?:\s*(?::=|=[=>]?)|:(?!\d+(?:\s|$))|\s+:(?=\s|$)|(?=[\s:]|$))/i;
const afterQuote = /^(?:[,;]?$|,?\s*(?:#|;|\/\/|\\$))/;
const comment = /(?:^|\s)(?:#|\/\/(?=\s|$))|\s(?:\/\/|\\$)/;
const semicolonComment = /(?:^|\s);|;\s/;

/** Returns null for a blank line or a comment. */
export function parseSettingLine(written: string): SettingLine | null {
  const line = written.replace(invisible, '').trim();
  if (line === '' || commentLine.test(line)) return null;
  const [start, , name] = nameForm.exec(line) ?? [];
  if (start === undefined || name === undefined) {
    const mistake = 'this is not a setting; write a name and its value, as in: listen :5379';
    return { name: '', value: '', quotes: 'none', mistake };
  }
  // In the value of `cluster`, semicolons separate members instead of starting a comment.
  const isList = name.toLowerCase() === 'cluster';
  return { name, ...parseValue(line.slice(start.length).trim(), isList) };
}

function parseValue(text: string, isList: boolean): Omit<SettingLine, 'name'> {
  const quotes = (['single', 'double'] as const).find(
    (kind) => text !== '' && quoteMarks[kind].includes(text.charAt(0)),
  );
  if (quotes === undefined) {
    const [before = ''] = text.split(comment, 1);
    const [value = ''] = isList ? [before] : before.split(semicolonComment, 1);
    return { value: value.trim().replace(/[,;]$/, '').trim(), quotes: 'none', mistake: null };
  }
  for (let end = 1; end < text.length; end += 1) {
    if (quoteMarks[quotes].includes(text.charAt(end)) && afterQuote.test(text.slice(end + 1)))
      return { value: text.slice(1, end), quotes, mistake: null };
  }
  const mistake = 'the value begins with a quote but does not end with one; quote the whole value';
  return { value: text, quotes, mistake };
}
