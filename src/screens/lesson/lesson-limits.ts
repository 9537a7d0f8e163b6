/** Size limits for lesson files, which are untrusted input. The limits are far above what teaching needs. */

import type { Mistake, Section } from './lesson-document.ts';

export const lessonLimits = {
  stepsMax: 200,
  /** The maximum number of `- key: value` items under one heading. */
  itemsMax: 100,
  choicesMin: 2,
  choicesMax: 5,
  labelLengthMax: 40,
  /** The maximum length in characters of a heading, the text under it, or one item. */
  textLengthMax: 10_000,
  /** The maximum number of `remember` items in a lesson, and the maximum length of the name that each defines. */
  namesMax: 200,
  nameLengthMax: 64,
} as const;

/** Returns the line and error message for the first size limit that a lesson file exceeds, or null. */
export function firstExcess(head: Section, steps: readonly Section[]): Mistake | null {
  const { stepsMax, itemsMax, textLengthMax, namesMax } = lessonLimits;
  const extraStep = steps[stepsMax];
  if (extraStep) {
    return { line: extraStep.line, message: `a lesson has at most ${stepsMax} steps; split it` };
  }
  for (const { title, text, line, items } of [head, ...steps]) {
    const extraItem = items[itemsMax];
    if (extraItem) {
      return { line: extraItem.line, message: `a step has at most ${itemsMax} items; split it` };
    }
    const texts = [{ value: title, line }, { value: text, line }, ...items];
    const long = texts.find(({ value }) => value.length > textLengthMax);
    if (long) {
      const message = `a heading, its text and each item have at most ${textLengthMax} characters; shorten this one`;
      return { line: long.line, message };
    }
  }
  const extraName = steps.flatMap(({ items }) => items).filter(({ key }) => key === 'remember')[
    namesMax
  ];
  if (!extraName) return null;
  return {
    line: extraName.line,
    message: `a lesson remembers at most ${namesMax} names; split it`,
  };
}
