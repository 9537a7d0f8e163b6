/** What a presenter asks and says at a step, and what helps. docs/teaching/workshop.md prints the same. */

import type { Step } from './lesson.js';

export interface PresenterNote {
  readonly label: 'Ask' | 'Say' | 'If it goes wrong';
  readonly text: string;
}

/** Returns a step's non-empty presenter notes in speaking order. docs/teaching/workshop.md prints the same notes. */
export function presenterNotes({ question, answer, hint }: Step): readonly PresenterNote[] {
  const notes: readonly PresenterNote[] = [
    { label: 'Ask', text: question },
    { label: 'Say', text: answer },
    { label: 'If it goes wrong', text: hint },
  ];
  return notes.filter(({ text }) => text !== '');
}
