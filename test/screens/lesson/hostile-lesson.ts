/**
 * A built-in lesson with escape sequences and HTML appended to every line that accepts free text.
 */

import { readLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { hostile } from '../../helpers/hostile-text.ts';

/**
 * An extra step that puts the escape sequences and HTML into commands and replies. Appending them to the existing
 * steps' commands would change how the lesson runs.
 */
const valueStep = `
## A value

Write it.

- do: leader> set k ${hostile}; get k
- until: there is a leader
- show: the key \`${hostile.replace('`', '')}\` is missing on leader
- show: the key \`k\` is missing on leader
- answer: It is there.
`;

export function hostileLesson(): string {
  const lines = (readLessonTexts()['first-write'] ?? '').split('\n');
  for (const [at, line] of lines.entries()) {
    if (line === '' || /^- (do|repeat|reply|late reply):/.test(line)) continue;
    if (isValid(lines.with(at, `${line} ${hostile}`))) lines[at] = `${line} ${hostile}`;
  }
  return lines.join('\n') + valueStep;
}

function isValid(lines: readonly string[]): boolean {
  try {
    return parseLesson(lines.join('\n'), 'l.md', 'l').steps.length > 0;
  } catch {
    return false;
  }
}
