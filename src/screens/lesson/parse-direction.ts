/** Parses the items with which a lesson step directs the eye: `reveal`, `hide` and `point`. */

import { badOption } from '../../core/base/index.ts';
import { type Layer, layers, messageKinds, type Target } from '../picture/index.ts';
import type { StepPointer } from './lesson.ts';
import { lessonLimits } from './lesson-limits.ts';

const examples =
  'n1, n2 | entry 3 | entries 1 to 5 of n1 | last entry of n1 | heartbeat to n2 | check of n2 | vote for n3 | majority for n3 | majority with entry 2 | client';

/** Each pattern's group `nodes` lists the nodes. Without it, a pointer is about all of them. */
const forms: readonly (readonly [string, (words: readonly string[]) => Target])[] = [
  ['client', () => ({ type: 'client' })],
  ['check of (?<nodes>.+)', () => ({ type: 'check' })],
  ['vote for (?<nodes>.+)', () => ({ type: 'vote' })],
  ['majority for (?<nodes>\\w+)', () => ({ type: 'majority', of: 'voters' })],
  [
    'majority with entry (\\d+)',
    ([index]) => ({ type: 'majority', of: 'holders', index: Number(index) }),
  ],
  [
    '(no )?majority of (?<nodes>.+)',
    ([no]) => ({ type: 'majority', of: 'supposition', isImpossible: Boolean(no) }),
  ],
  ['last entry(?: of (?<nodes>.+))?', () => ({ type: 'last entry' })],
  ['entr(?:y|ies) (\\d+)(?: to (\\d+))?(?: of (?<nodes>.+))?', entriesTarget],
  ...messageKinds.map((kind): (typeof forms)[number] => [
    `${kind}(?: (?:(from)|to) (?<nodes>.+))?`,
    ([from]) => ({ type: 'messages', kind, end: from ? 'from' : 'to' }),
  ]),
  ['(?<nodes>\\w+(?:, ?\\w+)*)', () => ({ type: 'nodes' })],
];

function entriesTarget([first, last = first]: readonly string[]): Target {
  const [from, to] = [Number(first), Number(last)];
  if (from >= 1 && from <= to) return { type: 'entries', from, to };
  throw badOption('entries count from 1, and the lower index comes first');
}

/**
 * Parses a target and an optional label, as in `entry 3 of n1: never committed`. Only a step that `supposes`
 * something may name the nodes of a majority, so that the picture never passes one off as real.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parsePointer(
  value: string,
  checkNode: (name: string) => void,
  supposes = false,
): StepPointer {
  const [what = '', ...rest] = value.split(':');
  const label = rest.join(':').trim();
  if (label.length > lessonLimits.labelLengthMax)
    throw badOption(`a label has at most ${lessonLimits.labelLengthMax} characters; shorten it`);
  for (const [pattern, targetOf] of forms) {
    const match = new RegExp(`^${pattern}$`, 'i').exec(what.trim().replace(/ +/g, ' '));
    if (!match) continue;
    const names = listed(match.groups?.nodes ?? 'nodes');
    names.forEach(checkNode);
    const target = targetOf(match.slice(1));
    if (target.type === 'majority' && target.of === 'supposition' && !supposes)
      throw badOption(
        'a majority of named nodes needs an item suppose, which says what is supposed',
      );
    return { target, names, label };
  }
  throw badOption(`can't point at ${what}; write it like one of: ${examples}`);
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function parseLayers(value: string): Layer[] {
  return listed(value).map((word) => {
    const layer = layers.find((one) => one.toLowerCase() === word.toLowerCase());
    if (layer) return layer;
    throw badOption(`there is no "${word}" to reveal or hide; use ${layers.join(', ')}`);
  });
}

function listed(text: string): string[] {
  return text.split(',').map((word) => word.trim());
}
