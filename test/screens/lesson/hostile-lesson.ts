/** A built-in lesson with hostile text in every line that may have it. */

import { readLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.js';
import { parseLesson } from '../../../src/screens/lesson/index.js';
import { hostile } from '../../helpers/hostile-text.js';

/** Commands and replies decide how a lesson goes, so they get their text in a step of their own. */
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
