/** Tests how a player's attempts are set aside and brought back. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepsAsText, stepsOfText } from '../../../src/lab/harness/index.ts';
import {
  type Attempts,
  earlierAttemptsMax,
  noAttempts,
  turnedTo,
  undone,
} from '../../../src/lab/page/attempts.ts';

const after = (texts: readonly string[]) => texts.map(stepsOfText).reduce(turnedTo, noAttempts);

/** Returns the steps after each press of Undo, until it does nothing more. */
function undoAll(attempts: Attempts): string[] {
  if (attempts.steps.length + attempts.earlier.length === 0) return [];
  const next = undone(attempts);
  return [stepsAsText(next.steps), ...undoAll(next)];
}

test('Undo goes back through the steps of each attempt, newest first', () => {
  assert.deepEqual(undoAll(after(['t1-t2', '', 'k3', '', ''])), ['k3', '', 't1-t2', 't1', '']);
});

test('a link with the steps of the current attempt sets nothing aside', () => {
  assert.deepEqual(after(['t1', 't1']).earlier, []);
});

test('only the latest attempts are kept', () => {
  const texts = Array.from({ length: earlierAttemptsMax + 1 }, (_, at) => `s1_x_${at}`);
  assert.deepEqual(after([...texts, '']).earlier.map(stepsAsText), texts.slice(1));
});
