/** Text with injection payloads, and a helper that puts it into every field of a data structure. */

import assert from 'node:assert/strict';

/**
 * Contains terminal escapes (OSC, both forms of CSI), DEL, bidirectional controls, HTML and
 * Markdown. It has no spaces, so it can be used as a single word.
 */
export const hostile =
  '\x1b]0;MARK\x07\x1b[2J\x9b2J\x7f\u202e\u2066"><img/src=x/onerror=alert(1)>![a](javascript:b)|`';

export function assertNoControls(output: string): void {
  assert.doesNotMatch(output, /(?![\n\t])[\p{Cc}\u2028-\u202e\u2066-\u2069]/u);
}

/**
 * Asserts that no text outside code blocks and code spans has unescaped Markdown or HTML. It only recognizes code spans
 * with single backticks, because the generated reports use no others.
 */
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
 * Returns a copy of JSON data in which `change` has replaced each value, from the leaves up.
 * `place` is the path to the value, built from field names and `type` fields; all items of a list
 * have the same path.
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
