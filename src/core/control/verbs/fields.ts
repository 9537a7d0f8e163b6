/** Builders for the arguments and options of subcommands (verb-table.ts). Parsers for quantities are in ../values. */

import { matchName } from '../values/names.ts';
import type { ValueKind } from '../values/value-kind.ts';

/** An argument or option whose value has the type `T`. */
export interface VerbField<T = unknown> {
  readonly form: 'required' | 'optional' | 'repeated' | 'option' | 'flag';
  /** The name of an argument, such as `node`, or of an option with its dashes, such as `--drop`. */
  readonly name: string;
  /** As in the help: `<node>`, `[count]`, `<groups...>`, `--drop <share>` or `--one-way`. */
  readonly syntax: string;
  readonly help: string;
  readonly kind: ValueKind<unknown>;
  /** The value when the field is not given. */
  readonly fallback?: T;
}

export function isOption({ form }: VerbField): boolean {
  return form === 'option' || form === 'flag';
}

export function required<T>(name: string, help: string, kind: ValueKind<T>): VerbField<T> {
  return { form: 'required', name, syntax: `<${name}>`, help, kind };
}

export function optional<T, F = undefined>(
  name: string,
  help: string,
  kind: ValueKind<T>,
  fallback?: F,
): VerbField<T | F> {
  const field = { form: 'optional', name, syntax: `[${name}]`, help, kind } as const;
  return fallback === undefined ? field : { ...field, fallback };
}

/** Declares a subcommand's last argument, which takes one or more values. */
export function repeated<T>(
  name: string,
  help: string,
  kind: ValueKind<T>,
): VerbField<readonly T[]> {
  return { form: 'repeated', name, syntax: `<${name}...>`, help, kind };
}

/** An option with a value, such as `--drop <share>`. */
export function option<T>(
  syntax: string,
  help: string,
  kind: ValueKind<T>,
  fallback: T,
): VerbField<T> {
  const [name = ''] = syntax.split(' ', 1);
  return { form: 'option', name, syntax, help, kind, fallback };
}

/** An option without a value. */
export function flag(name: string, help: string): VerbField<boolean> {
  return { form: 'flag', name, syntax: name, help, kind: anyWord, fallback: false };
}

export const anyWord: ValueKind<string> = { read: (word) => word, mustBe: 'a word' };

export const fileName: ValueKind<string> = {
  read: (word) => (word === '' ? null : word),
  mustBe: 'the name of a file',
};

export function oneOf<T extends string>(choices: readonly T[]): ValueKind<T> {
  const read = (word: string) => choices.find((choice) => choice === word) ?? null;
  return { read, mustBe: `one of ${choices.join(', ')}`, choices };
}

/** A node name or one of `choices`. Whether the node exists is checked later, by the running cluster. */
export function nodeOr(...choices: readonly ('leader' | 'all' | 'any')[]): ValueKind<string> {
  return { ...anyWord, read: (word) => matchName(word, choices), choices, nodes: 'one' };
}

export const nodeName = nodeOr();

export const nodeList: ValueKind<readonly string[]> = {
  read: (word) => word.split(','),
  mustBe: 'nodes separated by commas',
  nodes: 'list',
};
