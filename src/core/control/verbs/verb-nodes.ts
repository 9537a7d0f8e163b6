/** Finds and replaces the names of nodes in an intent, for lessons, which have names such as `follower`. */

import type { Intent } from '../intents/intents.js';
import type { VerbField } from './fields.js';
import type { VerbValues } from './verb-forms.js';
import { verbOfIntent } from './verb-table.js';

/** Returns the names that an intent gives for nodes, including `leader` but not `all`. */
export function nodeNamesOf(intent: Intent): string[] {
  const verb = verbOfIntent(intent);
  const values = verb.toValues(intent);
  return Object.entries(verb.fields).flatMap(([key, { kind }]) => {
    if (kind.nodes !== 'one' && kind.nodes !== 'list') return [];
    const names = [values[key] ?? []].flat(2) as string[];
    return names.filter((name) => name !== 'all' || !kind.choices?.includes(name));
  });
}

/**
 * Replaces each name with the nodes that it stands for, except where the verb itself takes `leader`
 * or `all`. Where the verb takes one node and the name stands for several, each gets an intent.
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
