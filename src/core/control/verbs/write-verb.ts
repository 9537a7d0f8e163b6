/** Formats cluster actions as command lines, the reverse of read-verb.ts, and builds subcommands' usage text. */

import { defaultClusterName, type Intent } from '../intents/intents.ts';
import { isSupported } from '../view/support.ts';
import type { ClusterView } from '../view/view.ts';
import { isOption, type VerbField } from './fields.ts';
import { quoteWord } from './quoting.ts';
import type { IntentVerb } from './verb-forms.ts';
import { verbOfIntent } from './verb-table.ts';

/** True for `--drop` and `-x`. A negative number and a lone `-` are values. */
export function isOptionWord(word: string): boolean {
  return /^-(?!\.?\d|$)/.test(word);
}

/** Formats a cluster action as a subcommand with its arguments, as in `cut n1 n2 --one-way`. */
export function verbLineOf(intent: Intent): string {
  const verb = verbOfIntent(intent);
  const values = verb.toValues(intent);
  const args: string[] = [];
  const options: string[] = [];
  for (const [key, field] of Object.entries(verb.fields)) {
    (isOption(field) ? options : args).push(...wordsOf(field, values[key]));
  }
  const words = args.some(isOptionWord) ? [...options, '--', ...args] : [...args, ...options];
  return [verb.name, ...words].map(quoteWord).join(' ');
}

function wordsOf({ form, name, fallback }: VerbField, value: unknown): string[] {
  if (value === undefined || value === fallback) return [];
  if (form === 'flag') return value ? [name] : [];
  // `String` joins a list of nodes with commas.
  if (form === 'repeated') return (value as readonly unknown[]).map(String);
  return form === 'option' ? [name, String(value)] : [String(value)];
}

/** Returns the shell command that performs a cluster action. The UIs show it afterwards, to teach the CLI. */
export function commandLineOf(intent: Intent, cluster: string): string {
  return commandLineFor(cluster, verbLineOf(intent));
}

/**
 * Returns the command line that runs a verb on a cluster, for a message that says what to do.
 * @example commandLineFor('demo', 'down') // 'leto-cluster --name demo down'
 */
export function commandLineFor(cluster: string, verbLine: string): string {
  const name = cluster === defaultClusterName ? '' : ` --name ${cluster}`;
  return `leto-cluster${name} ${verbLine}`;
}

/** Returns a verb as the UIs echo it: as a whole command line, if a shell can reach the cluster. */
export function shownCommand(view: ClusterView, verbLine: string): string {
  return isSupported(view, 'shell') ? commandLineFor(view.cluster, verbLine) : verbLine;
}

/** Returns a subcommand's usage text, as in `kill <node|leader|all>` or `cut <a> <b> [--one-way]`. */
export function usageOfVerb({ name, fields }: IntentVerb): string {
  return [name, ...Object.values(fields).map(usageOfField)].join(' ');
}

function usageOfField(field: VerbField): string {
  const { name, syntax, kind } = field;
  if (isOption(field)) return `[${syntax}]`;
  const { choices = [], nodes } = kind;
  if (choices.length === 0) return syntax;
  return syntax.replace(name, [...(nodes ? [name] : []), ...choices].join('|'));
}
