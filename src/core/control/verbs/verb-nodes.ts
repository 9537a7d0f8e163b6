/** Finds and replaces node names in a user action (`Intent`). Lessons resolve aliases such as `follower` this way. */

import type { Intent } from '../intents/intents.ts';
import type { VerbField } from './fields.ts';
import type { VerbValues } from './verb-forms.ts';
import { verbOfIntent } from './verb-table.ts';

/** Returns the node names that appear in an intent, including `leader` but not `all` or `any`. */
export function nodeNamesOf(intent: Intent): string[] {
  const verb = verbOfIntent(intent);
  const values = verb.toValues(intent);
  return Object.entries(verb.fields).flatMap(([key, { kind }]) => {
    if (kind.nodes !== 'one' && kind.nodes !== 'list') return [];
    const names = [values[key] ?? []].flat(2) as string[];
    return names.filter((name) => name === 'leader' || !kind.choices?.includes(name));
  });
}

/**
 * Expands each node name with `nodesOf`, except words such as `leader` where the verb accepts them. If the verb takes one
 * node and a name expands to several, the result has one intent per node.
 * @throws {LetoError} LETO_BAD_OPTION, for example when both ends of a link are the same node
 */
export function withNodesReplaced(
  intent: Intent,
  nodesOf: (name: string) => readonly string[],
): Intent[] {
  const verb = verbOfIntent(intent);
  const given = verb.toValues(intent);
  let combinations: VerbValues[] = [{}];
  for (const [key, field] of Object.entries(verb.fields)) {
    const choices = replacementsOf(field, given[key], nodesOf);
    combinations = combinations.flatMap((values) =>
      choices.map((choice) => ({ ...values, [key]: choice })),
    );
  }
  return combinations.map((values) => verb.toIntent(values));
}

function replacementsOf(
  { form, kind }: VerbField,
  value: unknown,
  nodesOf: (name: string) => readonly string[],
): readonly unknown[] {
  if (kind.nodes === 'one' && typeof value === 'string') {
    return kind.choices?.includes(value) ? [value] : nodesOf(value);
  }
  if (kind.nodes !== 'list' || !Array.isArray(value)) return [value];
  const replace = (names: readonly string[]) => names.flatMap((name) => nodesOf(name));
  return [form === 'repeated' ? value.map(replace) : replace(value)];
}
