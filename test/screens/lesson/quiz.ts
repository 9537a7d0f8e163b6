/** A lesson with one question and one poll. It does not use its cluster. */

import { parseLesson } from '../../../src/screens/lesson/index.ts';

const quizText = `# A quiz

It asks.

- track: core

## Count

Think of *three* nodes.

- question: How many are a majority of 3?
- choice: One
- right choice: Two
- answer: More than half of them.

## Say

There is no wrong answer.

- question: Do you like it?
- choice: Yes
- choice: No
- answer: Thank you.
`;

export const quiz = parseLesson(quizText, 'quiz', 'quiz');
