/**
 * Reads the text of a lesson file: Markdown with one heading for the lesson, one for each step, and
 * list items of the form `- key: value`. parse-lesson.ts says what the keys mean.
 */

import { keyResembledBy } from './near-items.ts';

/** A mistake in a lesson file. Lines count from 1. */
export interface Mistake {
  readonly line: number;
  readonly message: string;
}

export interface Item {
  readonly key: string;
  readonly value: string;
  readonly line: number;
}

export interface Section {
  readonly title: string;
  readonly line: number;
  readonly text: string;
  readonly items: readonly Item[];
}

interface LessonDocument {
  readonly head: Section;
  readonly steps: readonly Section[];
  readonly mistakes: readonly Mistake[];
  /** The lines that look like items, but are not written as such. */
  readonly warnings: readonly Mistake[];
}

interface ItemKeys {
  readonly all: readonly string[];
  /** A bullet that begins with one of these, and is no item, is a mistake. */
  readonly reserved: readonly string[];
  /** These make an item even without a space after the colon. */
  readonly mended: readonly string[];
}

interface OpenSection {
  readonly title: string;
  readonly line: number;
  readonly text: string[];
  readonly items: { key: string; lines: string[]; line: number }[];
}

// Without the `s` flag, a stray carriage return would cause quadratic backtracking in these patterns.
const heading = /^(#+)\s*(.*)$/s;
const item = /^[-*]\s+(?:([A-Za-z][A-Za-z ]*):(?:\s+(.*))?|.*)$/s;
const continuation = /^\s+(\S.*)$/s;

/** Splits a file into sections. Never throws: errors are returned in `mistakes`. */
export function readLessonDocument(text: string, keys: ItemKeys): LessonDocument {
  const reader = new DocumentReader(keys);
  for (const [at, line] of withoutComments(text).split(/\r?\n/).entries()) {
    // Normalize whitespace: text copied from a web page has no-break spaces, and some editors keep tabs.
    reader.read(line.replace(/[\t\u00a0\u202f]/g, ' ').trimEnd(), at + 1);
  }
  return reader.end();
}

/** Blanks comments out, and keeps their line breaks, so that later lines keep their numbers. */
function withoutComments(text: string): string {
  // An unclosed comment is kept as text. The pattern still consumes it, to avoid a rescan for each later `<!--`.
  return text.replace(/<!--.*?(-->|$)/gs, (comment, end) =>
    end === '' ? comment : comment.replace(/[^\n]+/g, ''),
  );
}

class DocumentReader {
  readonly #sections: OpenSection[] = [];
  readonly #mistakes: Mistake[] = [];
  readonly #warnings: Mistake[] = [];
  readonly #keys: ItemKeys;

  constructor(keys: ItemKeys) {
    this.#keys = keys;
  }

  read(text: string, line: number): void {
    if (text === '') {
      const section = this.#sections.at(-1);
      (section?.items.at(-1)?.lines ?? section?.text)?.push('');
      return;
    }
    const [, marks, title = ''] = heading.exec(text) ?? [];
    if (marks !== undefined) this.#open(marks.length, title.trim(), line);
    else this.#add(this.#mended(text, line), line);
  }

  end(): LessonDocument {
    const [head = { title: '', line: 1, text: [], items: [] }, ...steps] = this.#sections;
    return {
      head: closed(head),
      steps: steps.map(closed),
      mistakes: this.#mistakes,
      warnings: this.#warnings,
    };
  }

  #open(level: number, title: string, line: number): void {
    const isFirst = this.#sections.length === 0;
    if (title === '') this.#addMistake(line, 'the heading has no words');
    else if (isFirst && level !== 1) {
      this.#addMistake(line, 'the first heading is the title of the lesson, with a single #');
    } else if (!isFirst && level !== 2) {
      this.#addMistake(
        line,
        'a step begins with ##; the lesson has one title, and no other headings',
      );
    }
    this.#sections.push({ title, line, text: [], items: [] });
  }

  #add(text: string, line: number): void {
    const section = this.#sections.at(-1);
    const last = section?.items.at(-1);
    const words = item.exec(text);
    const [, more] = continuation.exec(text) ?? [];
    // Ignore text before the first heading. parse-lesson.ts reports a missing title once for the whole file.
    if (!section) return;
    if (words && (last || words[1] !== undefined || this.#beginsWithKey(text))) {
      const [, key, value = ''] = words;
      if (key === undefined) this.#addMistake(line, 'write an item as: - key: value');
      else section.items.push({ key: key.trim().toLowerCase(), lines: [value.trim()], line });
    } else if (last && more !== undefined) last.lines.push(this.#asText(more, line));
    else if (last) {
      this.#addMistake(line, 'text comes before the items; indent the second line of an item');
    } else section.text.push(this.#asText(text.trim(), line));
  }

  #mended(text: string, line: number): string {
    const [start = '', key = ''] = /^[-*] +([A-Za-z ]+):(?=\S)/.exec(text) ?? [];
    if (!this.#keys.mended.includes(key.toLowerCase())) return text;
    this.#warnings.push({ line, message: `put a space after "${key}:"` });
    return `${start} ${text.slice(start.length)}`;
  }

  #asText(text: string, line: number): string {
    const key = keyResembledBy(text, this.#keys.all);
    const message = `this line is read as text; to make it an item, begin it with "- ${key}: "`;
    if (key !== null) this.#warnings.push({ line, message });
    return text;
  }

  /** True if a bullet starts with an item key, which makes it a malformed `- key: value` item rather than prose. */
  #beginsWithKey(text: string): boolean {
    const words = `${text.replace(/^[-*]\s+/, '')} `;
    return this.#keys.reserved.some(
      (key) => words.startsWith(`${key} `) || words.startsWith(`${key}:`),
    );
  }

  #addMistake(line: number, message: string): void {
    this.#mistakes.push({ line, message });
  }
}

function closed({ title, line, text, items }: OpenSection): Section {
  const joined = items.map(({ lines, ...rest }) => {
    const value = rest.key === 'answer' ? asProse(lines) : lines.filter(Boolean).join(' ');
    return { ...rest, value };
  });
  return { title, line, text: asProse(text), items: joined };
}

/** Joins wrapped lines. A blank line stays between paragraphs, and each item of a list gets a line of its own. */
function asProse(lines: readonly string[]): string {
  const paragraphs = lines
    .join('\n')
    .split(/\n{2,}/)
    .map((paragraph) => paragraph.trim());
  return paragraphs.filter(Boolean).map(withWrappedLinesJoined).join('\n\n');
}

function withWrappedLinesJoined(paragraph: string): string {
  // As in Markdown, only `1.` starts a numbered list mid-paragraph: other numbers may just end a wrapped sentence.
  const listAt = paragraph.search(/^\d+\. |(?<=^|\n)(?:[-*]|1\.) /);
  if (listAt < 0) return paragraph.replaceAll('\n', ' ');
  const text = paragraph.slice(0, listAt).trim().replaceAll('\n', ' ');
  const list = paragraph
    .slice(listAt)
    .replace(/\n(?![-*] |\d+\. )/g, ' ')
    .replace(/^\* /gm, '- ');
  return text === '' ? list : `${text}\n\n${list}`;
}
