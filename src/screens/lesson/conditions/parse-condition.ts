/** Parses a sentence of a lesson file into a condition. */

import { LetoError } from '../../../core/base/index.ts';
import type { Condition, Need } from '../lesson.ts';
import { type ConditionForms, patternOf, wordsIn } from './condition-form.ts';
import { entryForms } from './entries.ts';
import { leadershipForms } from './leadership.ts';
import { logForms } from './logs.ts';
import { messageForms } from './messages.ts';
import { stateForms } from './states.ts';

const allForms: ConditionForms = {
  ...leadershipForms,
  ...stateForms,
  ...entryForms,
  ...logForms,
  ...messageForms,
};

/** All sentence templates for conditions, as listed in docs/teaching/writing-lessons.md. */
export const conditionForms: readonly string[] = Object.keys(allForms);

const readers = Object.entries(allForms).map(([form, read]) => ({
  form,
  pattern: patternOf(form),
  read,
}));

const nodePlaces = new Map([
  ['all nodes', 'nodes'],
  ['any node', 'any'],
]);

/** What a condition needs if a placeholder has one of these values: a node, count, state, role, event or message. */
const needsOfValues = new Map(
  Object.entries({
    allNodes: ['nodes', 'all'],
    majority: ['vote'],
    election: ['leader', 'leaders', 'becameLeader'],
    replication: ['AppendEntries', 'acknowledgement', 'rejection'],
    fault: ['dead', 'paused', 'cut off', 'killed', 'crashed'],
  } satisfies Record<Need, string[]>).flatMap(([need, words]) =>
    words.map((word) => [word, need as Need]),
  ),
);

/**
 * Parses a sentence such as `n1 is not the leader`; ` not` negates any condition. `checkNode` is called with each node
 * name in the sentence, and should throw if the name is unknown.
 * @throws {LetoError} LETO_BAD_OPTION when the sentence matches no template
 */
export function parseCondition(sentence: string, checkNode: (name: string) => void): Condition {
  const outsideQuotes = /^((?:[^`]|`[^`]*`)*?) not\b/i;
  const isNegated = outsideQuotes.test(sentence);
  const plain = isNegated ? sentence.replace(outsideQuotes, '$1') : sentence;
  for (const { form, pattern, read } of readers) {
    const match = pattern.exec(plain);
    if (!match) continue;
    const words = wordsIn(form, match).map((word) => nodePlaces.get(word) ?? word);
    const places = form.match(/`?<[^>]+>/g) ?? [];
    const names = words.filter((word, at) => places[at] === '<node>' && word !== 'any');
    for (const name of names) checkNode(name);
    const chosen = words.filter((_, at) => !places[at]?.startsWith('`'));
    const implied = chosen.flatMap((word) => needsOfValues.get(word) ?? []);
    return (scene) => {
      const { holds, text, needs = [] } = read(scene, ...words);
      if (isNegated) return { holds: !holds, text, wanted: sentence };
      return { holds, text, wanted: sentence, needs: [...needs, ...implied], names };
    };
  }
  const message = `there is no condition "${sentence}"; the nearest is: ${nearestForm(plain)}`;
  throw new LetoError('LETO_BAD_OPTION', message);
}

function nearestForm(sentence: string): string {
  const words = new Set(
    sentence
      .toLowerCase()
      .replace(/`[^`]*`/g, '`')
      .split(' '),
  );
  const score = (form: string) => {
    const own = form
      .toLowerCase()
      .replace(/`[^`]*`/g, '`')
      .split(' ');
    return own.filter((word) => words.has(word)).length / (own.length + words.size);
  };
  return conditionForms.reduce((best, form) => (score(form) > score(best) ? form : best));
}
