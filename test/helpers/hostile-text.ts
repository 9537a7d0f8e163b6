/** Text that tries to be more than text, and a walk that puts it into every field of a structure. */

import assert from 'node:assert/strict';

/** OSC, CSI in both forms, DEL, an override, an isolate, HTML and Markdown. It has no blank, so it can be a word. */
export const hostile =
  '\x1b]0;MARK\x07\x1b[2J\x9b2J\x7f\u202e\u2066"><img/src=x/onerror=alert(1)>![a](javascript:b)|`';

export function assertNoControls(output: string): void {
  assert.doesNotMatch(output, /(?![\n\t])[\p{Cc}\u2028-\u202e\u2066-\u2069]/u);
}

/** Checks each line that is not code. `` `a` `` is the only form of a code span that reports have. */
export function assertInertMarkdown(markdown: string): void {
  assertNoControls(markdown);
  let isCode = false;
  let previous = '';
  for (const line of markdown.split('\n')) {
    isCode = line.startsWith('    ') && (isCode || previous === '');
    previous = line;
    if (!isCode) assert.doesNotMatch(line.replace(/\\.|`[^`]+`/g, ''), /[<[\]|`]/);
  }
}

/**
 * Returns a copy of JSON data in which `change` has replaced each value, from the leaves up. A place names a value by
 * the fields that lead to it and by their `type`; the items of a list share one.
 */
export function mapValues<T>(
  data: T,
  change: (value: unknown, place: string) => unknown,
  place = '',
): T {
  if (typeof data !== 'object' || data === null) return change(data, place) as T;
  const own = 'type' in data ? `${place}(${data.type})` : place;
  const copy = Array.isArray(data)
    ? data.map((item) => mapValues(item, change, `${own}[]`))
    : Object.fromEntries(
        Object.entries(data).map(([key, item]) => [key, mapValues(item, change, `${own}.${key}`)]),
      );
  return change(copy, place) as T;
}
