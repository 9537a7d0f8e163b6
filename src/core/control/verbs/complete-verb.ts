/** Autocompletes commands such as `kill leader` at the prompt of the terminal UI and of the web page. */

import { inEngineWords, isSupported } from '../view/support.ts';
import type { ClusterView } from '../view/view.ts';
import { isOption, type VerbField } from './fields.ts';
import type { IntentVerb } from './verb-forms.ts';
import { intentVerbs } from './verb-table.ts';
import { isOptionWord } from './write-verb.ts';

/**
 * Returns the completions for the last word of `text`: verbs, nodes, options or fixed values. `moreVerbs` are extra
 * verbs that the caller handles itself, such as `quit`.
 */
export function verbCompletions(
  text: string,
  view: ClusterView,
  moreVerbs: readonly string[] = [],
): string[] {
  const [name = '', ...words] = text.trimStart().split(/\s+/);
  if (name === '') return [];
  const offered = intentVerbs.filter((one) => isSupported(view, one.name));
  const verb = offered.find((one) => one.name === name);
  const begun = begunWordOf(text);
  const isFit = (word: string) => word.startsWith(begun) && word !== begun;
  if (words.length > 0) return verb ? candidatesOf(verb, words, view).filter(isFit) : [];
  return [...offered.map((one) => one.name), ...moreVerbs].sort().filter(isFit);
}

/** Returns the text with its last word completed as far as all candidates agree. */
export function completeWith(text: string, candidates: readonly string[]): string {
  const [first] = candidates;
  if (first === undefined) return text;
  const common = candidates.reduce(commonStart, first);
  const end = candidates.length === 1 ? ' ' : '';
  return text + common.slice(begunWordOf(text).length) + end;
}

/** Returns the partly typed last word of `text`. In a list such as `n1,n2`, that is the name after the comma. */
function begunWordOf(text: string): string {
  return text.split(/[\s,]/).at(-1) ?? '';
}

function commonStart(one: string, other: string): string {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length += 1;
  return one.slice(0, length);
}

/** Returns completions for the last of a subcommand's `words`: argument values, and options not yet given. */
function candidatesOf(verb: IntentVerb, words: readonly string[], view: ClusterView): string[] {
  const fields = Object.values(verb.fields);
  const before = words.slice(0, -1);
  const valuedBy = (word: string | undefined) =>
    fields.find(({ form, name }) => form === 'option' && name === word);
  const awaiting = valuedBy(before.at(-1));
  if (awaiting) return valuesOf(awaiting, view);
  const place = before.filter(
    (word, at) => !isOptionWord(word) && !valuedBy(before[at - 1]),
  ).length;
  const args = fields.filter((field) => !isOption(field));
  const argument = args[place] ?? args.find(({ form }) => form === 'repeated');
  const options = fields
    .filter(isOption)
    .map(({ name }) => name)
    .filter((name) => !before.some((word) => word.split('=', 1)[0] === name));
  return [...(argument ? valuesOf(argument, view) : []), ...options];
}

function valuesOf({ kind }: VerbField, view: ClusterView): string[] {
  const choices = (kind.choices ?? []).map((choice) => inEngineWords(view, choice));
  return [...(kind.nodes ? view.nodes.map(({ id }) => id) : []), ...choices];
}
