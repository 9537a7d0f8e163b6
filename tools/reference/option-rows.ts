/** Turns the options in the help of `leto-cluster` into table cells. */

import type { Command, Option } from 'commander';
import { sentence } from './markdown.ts';

/** Returns the options that the help of a verb lists, except those that every verb takes. */
export function ownOptionsOf(verb: Command): Option[] {
  const shared = verb.parent?.createHelp().visibleOptions(verb.parent) ?? [];
  return verb
    .createHelp()
    .visibleOptions(verb)
    .filter((option) => !shared.some(({ long }) => long === option.long));
}

/** Returns the cells `option`, `default` and `description`. */
export function optionCells(option: Option): string[] {
  const { flags, description, defaultValue, argChoices } = option;
  const [text, stated] = withoutDefault(description);
  const choices = argChoices?.map((choice) => `\`${choice}\``).join(', ');
  return [
    `\`${flags}\``,
    stated ?? (defaultValue === undefined ? '' : defaultText(String(defaultValue))),
    choices === undefined ? sentence(text) : `${sentence(text)} One of ${choices}.`,
  ];
}

/** Splits "what it does (default: 3)" into its text and its default. */
export function withoutDefault(help: string): readonly [text: string, fallback: string | null] {
  const [, text = help, stated] = /^(.*) \(default: "?(.*?)"?\)$/.exec(help) ?? [];
  return [text, stated === undefined ? null : defaultText(stated)];
}

/** Formats a literal value as code, and leaves a description such as "a temporary folder" as text. */
function defaultText(value: string): string {
  return / |^(off|random)$/.test(value) ? value : `\`${value}\``;
}
